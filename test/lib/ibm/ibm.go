// SPDX-License-Identifier: Apache-2.0

// Package ibm imitates what IBM's operator leaves to a DataPowerService. Its gateways have no management interface.
//
// Public records give the names of the StatefulSet, of its pods and of the container, the labels, the subdomain and the
// form of status.generated. All other names are invented, and none of them equals a name of this operator.
package ibm

import (
	"cmp"
	"encoding/json"
	"fmt"
	"strings"

	"github.com/stretchr/testify/require"
	appsv1 "k8s.io/api/apps/v1"
	autoscalingv2 "k8s.io/api/autoscaling/v2"
	corev1 "k8s.io/api/core/v1"
	networkingv1 "k8s.io/api/networking/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/labels"
	"k8s.io/apimachinery/pkg/runtime"
	"k8s.io/utils/ptr"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/datapower-operator/datapower-operator/api/datapower"
	"github.com/datapower-operator/datapower-operator/api/datapower/v1beta3"
	"github.com/datapower-operator/datapower-operator/test/lib/env"
)

const (
	// Repository has the images of the edition nonproduction.
	Repository = "cp.icr.io/cp/datapower/datapower-nonprod"
	// Version is the firmware of the channel that [env.Service] names.
	Version = "10.6.0.11"
	// Metering is the value of the pods' annotation productName. It needs quotes in a shell.
	Metering = "IBM's $(gateway)"

	manager = client.FieldOwner("ibm-imitation")
)

// Traits say what the spec leaves open. The zero value runs [Version] from [Repository].
type Traits struct {
	Version, Image string
	// SecretKey is the key of the generated Secrets.
	SecretKey string
	// IsMetered gives the pods the annotation productName.
	IsMetered bool
	// IsNotPaused leaves out the pause that the guide asks for.
	IsNotPaused bool
}

// Deployment is a service with the objects of the imitation.
type Deployment struct {
	*env.Env
	// Service has the spec of the manifest.
	Service *v1beta3.DataPowerService
	// Image is that of the old gateways.
	Image string
	// Passwords has the generated values, by the names that this operator gives their Secrets.
	Passwords map[string]string

	traits Traits
}

// Subdomain returns the subdomain of the pods of a service.
func Subdomain(service string) string { return service + "-datapower-all" }

// VolumeName returns the name of the volume for a path.
func VolumeName(path string) string { return "vol-" + datapower.ShortHash(path) }

// Deploy starts the old gateways, and then creates the service of a manifest with the other objects.
func Deploy(e *env.Env, manifest *unstructured.Unstructured, traits Traits) *Deployment {
	e.Helper()
	traits.Version = cmp.Or(traits.Version, Version)
	d := &Deployment{Env: e, Service: &v1beta3.DataPowerService{}, Passwords: map[string]string{}, traits: traits}
	require.NoError(e, runtime.DefaultUnstructuredConverter.FromUnstructured(manifest.Object, d.Service))
	d.Image = cmp.Or(d.Service.Spec.Image, traits.Image, Repository+":"+traits.Version)
	set := d.statefulSet()
	require.NoError(e, e.Kube.Create(e.Context(), set, manager))
	if replicas := *set.Spec.Replicas; replicas > 0 {
		e.Becomes("statefulset/"+set.Name, ".status.readyReplicas", fmt.Sprint(replicas))
	}

	service := manifest.DeepCopy()
	service.SetNamespace(e.Namespace)
	pause := labels.Set{datapower.PauseAnnotation: fmt.Sprint(!traits.IsNotPaused)}
	service.SetAnnotations(labels.Merge(service.GetAnnotations(), pause))
	require.NoError(e, e.Kube.Create(e.Context(), service))
	d.Service.UID = service.GetUID()
	e.Says("dp/"+set.Name, "Pending", "True ForeignGateways")
	e.Patch("statefulset/"+set.Name, `{"metadata":{"ownerReferences":`+d.encode(d.owners())+`}}`)
	for _, object := range d.leftovers() {
		d.create(object)
	}
	status := map[string]any{"generated": d.generateSecrets(), "versions": v1beta3.Versions{Reconciled: traits.Version}}
	e.PatchStatus("dp/"+set.Name, d.encode(map[string]any{"status": status}))
	return d
}

func (d *Deployment) encode(value any) string {
	encoded, err := json.Marshal(value)
	require.NoError(d, err)
	return string(encoded)
}

func (d *Deployment) owners() []metav1.OwnerReference {
	kind := v1beta3.GroupVersion.WithKind("DataPowerService")
	return []metav1.OwnerReference{*metav1.NewControllerRef(d.Service, kind)}
}

func (d *Deployment) create(object client.Object) {
	object.SetNamespace(d.Namespace)
	object.SetOwnerReferences(d.owners())
	require.NoError(d, d.Kube.Create(d.Context(), object, manager))
}

func (d *Deployment) selector() labels.Set {
	instance := d.Namespace + "-" + d.Service.Name
	return labels.Set{datapower.ComponentLabel: "datapower", datapower.InstanceLabel: instance}
}

func (d *Deployment) statefulSet() *appsv1.StatefulSet {
	spec := d.Service.Spec
	set := &appsv1.StatefulSet{Namespace: d.Namespace, Name: d.Service.Name, Spec: appsv1.StatefulSetSpec{
		Replicas: new(ptr.Deref(spec.Replicas, 1)), ServiceName: Subdomain(d.Service.Name),
		Selector: &metav1.LabelSelector{MatchLabels: d.selector()}, PodManagementPolicy: appsv1.ParallelPodManagement,
	}}
	if d.Service.Annotations[datapower.StopAnnotation] == "true" {
		set.Spec.Replicas = new(int32(0))
	}
	pod := &set.Spec.Template
	pod.Labels = labels.Merge(d.selector(), labels.Set{datapower.VersionLabel: d.traits.Version})
	if d.traits.IsMetered {
		pod.Annotations = map[string]string{"productName": Metering}
	}
	gateway := corev1.Container{Name: datapower.ContainerName, Image: d.Image}
	if spec.Resources != nil && spec.Resources.Requests != nil && spec.Resources.Requests.CPU != nil {
		gateway.Resources.Requests = corev1.ResourceList{corev1.ResourceCPU: *spec.Resources.Requests.CPU}
	}
	for _, storage := range spec.Storage {
		gateway.VolumeMounts = append(gateway.VolumeMounts,
			corev1.VolumeMount{Name: VolumeName(storage.Path), MountPath: storage.Path})
		addVolume(set, storage)
	}
	pod.Spec.Containers = []corev1.Container{gateway}
	return set
}

func addVolume(set *appsv1.StatefulSet, storage v1beta3.Storage) {
	volume := corev1.Volume{Name: VolumeName(storage.Path)}
	claim := corev1.PersistentVolumeClaimSpec{AccessModes: []corev1.PersistentVolumeAccessMode{corev1.ReadWriteOnce}}
	if storage.Size != nil {
		claim.Resources.Requests = corev1.ResourceList{corev1.ResourceStorage: *storage.Size}
	}
	if storage.Class != "" {
		claim.StorageClassName = &storage.Class
	}
	switch {
	case storage.Type == v1beta3.StorageTypePersistent:
		set.Spec.VolumeClaimTemplates = append(set.Spec.VolumeClaimTemplates,
			corev1.PersistentVolumeClaim{Name: volume.Name, Spec: claim})
		return
	case storage.Class != "":
		template := &corev1.PersistentVolumeClaimTemplate{Spec: claim}
		volume.Ephemeral = &corev1.EphemeralVolumeSource{VolumeClaimTemplate: template}
	}
	set.Spec.Template.Spec.Volumes = append(set.Spec.Template.Spec.Volumes, volume)
}

// leftovers returns the headless Service, a NetworkPolicy, and the autoscaler that the spec asks for.
func (d *Deployment) leftovers() []client.Object {
	name := d.Service.Name
	all := []client.Object{
		&corev1.Service{Name: Subdomain(name), Spec: corev1.ServiceSpec{
			ClusterIP: corev1.ClusterIPNone, PublishNotReadyAddresses: true, Selector: d.selector(),
		}},
		&networkingv1.NetworkPolicy{Name: name + "-allow-all", Spec: networkingv1.NetworkPolicySpec{
			PodSelector: metav1.LabelSelector{MatchLabels: d.selector()},
			Ingress:     []networkingv1.NetworkPolicyIngressRule{{}},
		}},
	}
	scaling := d.Service.Spec.PodAutoScaling
	if scaling == nil || scaling.HPA == nil {
		return all
	}
	target := autoscalingv2.CrossVersionObjectReference{APIVersion: "apps/v1", Kind: "StatefulSet", Name: name}
	return append(all, &autoscalingv2.HorizontalPodAutoscaler{
		Name: name + "-scaler",
		Spec: autoscalingv2.HorizontalPodAutoscalerSpec{ScaleTargetRef: target, MaxReplicas: scaling.HPA.MaxReplicas},
	})
}

// generateSecrets creates the Secrets, and returns status.generated. The list has other indexes than the spec, as after
// the insertion of a domain.
func (d *Deployment) generateSecrets() []v1beta3.Generated {
	listed := []v1beta3.Generated{}
	for at, wanted := range v1beta3.GeneratedSecrets(d.Service) {
		name := fmt.Sprintf("%s-made-%d", d.Service.Name, at)
		d.Passwords[wanted.Name] = fmt.Sprint("of-ibm-", at)
		data := map[string]string{cmp.Or(d.traits.SecretKey, "value"): d.Passwords[wanted.Name]}
		d.create(&corev1.Secret{Name: name, StringData: data})
		wanted.Context.Path = strings.Replace(wanted.Path, "[", "[1", 1)
		listed = append(listed, v1beta3.Generated{Kind: v1beta3.KindSecret, Name: name, Context: wanted.Context})
	}
	return listed
}
