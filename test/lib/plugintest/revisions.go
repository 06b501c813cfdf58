// SPDX-License-Identifier: Apache-2.0

package plugintest

import (
	"encoding/json"
	"fmt"
	"maps"
	"testing"

	"github.com/stretchr/testify/require"
	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/yaml"

	"github.com/datapower-operator/datapower-operator/api/datapower"
	"github.com/datapower-operator/datapower-operator/api/datapower/v1beta3"
	"github.com/datapower-operator/datapower-operator/internal/rollout/rolloutrecord"
	"github.com/datapower-operator/datapower-operator/internal/rollout/rolloutstate"
	"github.com/datapower-operator/datapower-operator/internal/service/revision"
)

func ShopCommands(port int) string { return fmt.Sprintf("port %d\npassword hush\n", port) }

// TwoRevisions returns a service whose ConfigMap had port 1, then port 2, and now has this port. Port 0 means that the
// ConfigMap was deleted. The Secret of the service has changed too.
func TwoRevisions(t *testing.T, newTerminal Factory, port int) *Terminal {
	s, set := Running(2, "True"), StatefulSet("gw-2", appsv1.RollingUpdateStatefulSetStrategyType)
	s.Spec.Domains = []v1beta3.Domain{{Name: "shop", DPApp: &v1beta3.DPApp{Config: []string{"shop"}}}}
	set.UID, set.Status.CurrentRevision = "set", "gw-2"
	spec, err := json.Marshal(s.Spec)
	require.NoError(t, err)
	named := func(name string) metav1.ObjectMeta { return metav1.ObjectMeta{Namespace: "prod", Name: name} }
	objects := []client.Object{s, set}
	for number := 1; number <= 2; number++ {
		parts, err := revision.Packer{Service: "gw"}.Snapshot(revision.Snapshot{
			ConfigMaps: map[string]map[string][]byte{
				"shop": {"shop.cfg": []byte(ShopCommands(number))}, "foreign": {"a": nil},
			},
			Secrets: map[string]string{"tls": fmt.Sprint(number), "admin": "same"},
		})
		require.NoError(t, err)
		projected := &corev1.ProjectedVolumeSource{}
		for _, part := range parts {
			objects = append(objects, &corev1.ConfigMap{ObjectMeta: named(part.Name), BinaryData: part.Data})
			projected.Sources = append(projected.Sources, corev1.VolumeProjection{
				ConfigMap: &corev1.ConfigMapProjection{
					LocalObjectReference: corev1.LocalObjectReference{Name: part.Name},
				},
			})
		}
		set.Spec.Template.Spec.Volumes = []corev1.Volume{
			{Name: revision.Volume, VolumeSource: corev1.VolumeSource{Projected: projected}},
		}
		stored := &appsv1.ControllerRevision{ObjectMeta: named(fmt.Sprint("gw-", number)), Revision: int64(number)}
		stored.Labels = map[string]string{datapower.ServiceLabel: "gw"}
		stored.OwnerReferences = []metav1.OwnerReference{
			*metav1.NewControllerRef(set, appsv1.SchemeGroupVersion.WithKind("StatefulSet")),
		}
		stored.Data.Raw, err = json.Marshal(set)
		require.NoError(t, err)
		r := Rollout(number, true)
		r.Annotations[datapower.ServiceSpecAnnotation] = string(spec)
		objects = append(objects, stored, r)
	}
	if port != 0 {
		objects = append(objects,
			&corev1.ConfigMap{ObjectMeta: named("shop"), Data: map[string]string{"shop.cfg": ShopCommands(port)}})
	}
	return newTerminal(t, objects...)
}

const shopSpec = `{version: channel-of-the-site, license: {accept: true, use: nonproduction, license: L-A}, replicas: 2,
 rolloutGate: {timeoutSeconds: 120}, domains: [{name: shop, dpApp: {config: [shop]}}],
 storage: [{type: persistent, path: /data, size: 1Gi, deleteClaim: true}]}`

// SpecWith returns shopSpec after edits. Each edit replaces top-level fields.
func SpecWith(t *testing.T, edits ...string) (spec v1beta3.DataPowerServiceSpec) {
	fields := map[string]any{}
	for _, edit := range append([]string{shopSpec}, edits...) {
		var edited map[string]any
		require.NoError(t, yaml.Unmarshal([]byte(edit), &edited))
		maps.Copy(fields, edited)
	}
	require.NoError(t, yaml.UnmarshalStrict(MustJSON(t, fields), &spec))
	return spec
}

func MustJSON(t *testing.T, value any) []byte {
	text, err := json.Marshal(value)
	require.NoError(t, err)
	return text
}

func OwnedByService(name string) metav1.ObjectMeta {
	owner := metav1.NewControllerRef(Service(), v1beta3.GroupVersion.WithKind("DataPowerService"))
	return metav1.ObjectMeta{Namespace: "prod", Name: name, OwnerReferences: []metav1.OwnerReference{*owner}}
}

// RecordedShop builds a service with a record. The ConfigMap shop of revision N has port N.
type RecordedShop struct {
	t       *testing.T
	service *v1beta3.DataPowerService
	Record  rolloutrecord.Record
	port    int
	objects []client.Object
}

// NewShop returns a service whose revision 1 is stable.
func NewShop(t *testing.T, edits ...string) *RecordedShop {
	s := &RecordedShop{t: t, service: Running(1, "True")}
	return s.Deploy(edits...).Promote()
}

// Deploy makes the next revision the desired one.
func (s *RecordedShop) Deploy(edits ...string) *RecordedShop {
	s.port++
	parts, err := revision.Packer{Service: "gw"}.Snapshot(revision.Snapshot{
		ConfigMaps: map[string]map[string][]byte{"shop": {"shop.cfg": []byte(ShopCommands(s.port))}},
	})
	require.NoError(s.t, err)
	projected := &corev1.ProjectedVolumeSource{}
	for _, part := range parts {
		s.objects = append(s.objects, &corev1.ConfigMap{ObjectMeta: OwnedByService(part.Name), BinaryData: part.Data})
		projected.Sources = append(projected.Sources, corev1.VolumeProjection{
			ConfigMap: &corev1.ConfigMapProjection{LocalObjectReference: corev1.LocalObjectReference{Name: part.Name}},
		})
	}
	volume := corev1.Volume{Name: revision.Volume, VolumeSource: corev1.VolumeSource{Projected: projected}}
	s.service.Spec = SpecWith(s.t, edits...)
	s.Record.Desired = rolloutrecord.Revision{
		Name: fmt.Sprint("gw-", s.port), Hash: fmt.Sprint(s.port), Spec: MustJSON(s.t, s.service.Spec),
		Template: MustJSON(s.t, corev1.PodTemplateSpec{Spec: corev1.PodSpec{Volumes: []corev1.Volume{volume}}}),
	}
	return s
}

func (s *RecordedShop) Promote() *RecordedShop {
	s.Record.Previous, s.Record.Stable = s.Record.Stable, new(s.Record.Desired)
	return s
}

func (s *RecordedShop) Reject() *RecordedShop {
	s.Record.Rejection = rolloutstate.Reject(s.service.Spec.RolloutGate, "ObjectsDown", "why")
	return s
}

// Refuse stores a spec that the operator does not deploy.
func (s *RecordedShop) Refuse(reason, message string, edits ...string) *RecordedShop {
	s.service.Spec = SpecWith(s.t, edits...)
	s.service.Status.Conditions = append(s.service.Status.Conditions,
		metav1.Condition{Type: datapower.ConditionReleaseFailed, Status: "True", Reason: reason, Message: message})
	return s
}

// RefusedObject adds an object to those that the API server has refused.
func (s *RecordedShop) RefusedObject(kind, name string) *RecordedShop {
	status := &s.service.Status
	status.RefusedObjects = append(status.RefusedObjects, v1beta3.RefusedObject{Kind: kind, Name: name})
	return s
}

func (s *RecordedShop) EditConfigMap() *RecordedShop {
	s.port += 100
	return s
}

// Terminal returns a cluster whose StatefulSet has the stable template.
func (s *RecordedShop) Terminal(newTerminal Factory, more ...client.Object) *Terminal {
	data, err := s.Record.Encode()
	require.NoError(s.t, err)
	set := StatefulSet("gw-1", appsv1.OnDeleteStatefulSetStrategyType)
	require.NoError(s.t, json.Unmarshal(s.Record.Stable.Template, &set.Spec.Template))
	record := &corev1.ConfigMap{
		ObjectMeta: OwnedByService(revision.RecordName("gw")),
		BinaryData: map[string][]byte{rolloutrecord.RecordKey: data},
	}
	shop := &corev1.ConfigMap{
		ObjectMeta: OwnedByService("shop"), Data: map[string]string{"shop.cfg": ShopCommands(s.port)},
	}
	return newTerminal(s.t, append(append(more, s.service, set, record, shop), s.objects...)...)
}
