// SPDX-License-Identifier: Apache-2.0

package plugin

import (
	"context"
	"encoding/json"
	"fmt"
	"maps"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	networkingv1 "k8s.io/api/networking/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/client/interceptor"
	"sigs.k8s.io/yaml"

	"github.com/datapower-operator/datapower-operator/api/datapower"
	"github.com/datapower-operator/datapower-operator/api/datapower/v1beta3"
	"github.com/datapower-operator/datapower-operator/internal/revision"
	"github.com/datapower-operator/datapower-operator/internal/rolloutstate"
)

const (
	shopSpec = `{version: channel-of-the-site, license: {accept: true, use: nonproduction, license: L-A}, replicas: 2,
 rolloutGate: {timeoutSeconds: 120}, domains: [{name: shop, dpApp: {config: [shop]}}],
 storage: [{type: persistent, path: /data, size: 1Gi, deleteClaim: true}]}`
	exposed     = "expose: {ports: [{name: web, port: 8080}]}"
	withIngress = "expose: {ports: [{name: web, port: 8080, ingress: {host: shop.example}}]}"
	badImage    = "image: bad"
)

// specWith returns shopSpec after edits. Each edit replaces top-level fields.
func specWith(t *testing.T, edits ...string) (spec v1beta3.DataPowerServiceSpec) {
	fields := map[string]any{}
	for _, edit := range append([]string{shopSpec}, edits...) {
		var edited map[string]any
		require.NoError(t, yaml.Unmarshal([]byte(edit), &edited))
		maps.Copy(fields, edited)
	}
	require.NoError(t, yaml.UnmarshalStrict(mustJSON(t, fields), &spec))
	return spec
}

func mustJSON(t *testing.T, value any) []byte {
	text, err := json.Marshal(value)
	require.NoError(t, err)
	return text
}

func ownedByService(name string) metav1.ObjectMeta {
	owner := metav1.NewControllerRef(service(), v1beta3.GroupVersion.WithKind("DataPowerService"))
	return metav1.ObjectMeta{Namespace: "prod", Name: name, OwnerReferences: []metav1.OwnerReference{*owner}}
}

// recordedShop builds a service with a record. The ConfigMap shop of revision N has port N.
type recordedShop struct {
	t       *testing.T
	service *v1beta3.DataPowerService
	record  rolloutstate.Record
	port    int
	objects []client.Object
}

// newShop returns a service whose revision 1 is stable.
func newShop(t *testing.T, edits ...string) *recordedShop {
	s := &recordedShop{t: t, service: running(1, "True")}
	return s.deploy(edits...).promote()
}

// deploy makes the next revision the desired one.
func (s *recordedShop) deploy(edits ...string) *recordedShop {
	s.port++
	parts, err := revision.Packer{Service: "gw"}.Snapshot(revision.Snapshot{
		ConfigMaps: map[string]map[string][]byte{"shop": {"shop.cfg": []byte(shopCommands(s.port))}},
	})
	require.NoError(s.t, err)
	projected := &corev1.ProjectedVolumeSource{}
	for _, part := range parts {
		s.objects = append(s.objects, &corev1.ConfigMap{ObjectMeta: ownedByService(part.Name), BinaryData: part.Data})
		projected.Sources = append(projected.Sources, corev1.VolumeProjection{
			ConfigMap: &corev1.ConfigMapProjection{LocalObjectReference: corev1.LocalObjectReference{Name: part.Name}},
		})
	}
	volume := corev1.Volume{Name: revision.Volume, VolumeSource: corev1.VolumeSource{Projected: projected}}
	s.service.Spec = specWith(s.t, edits...)
	s.record.Desired = rolloutstate.Revision{
		Name: fmt.Sprint("gw-", s.port), Hash: fmt.Sprint(s.port), Spec: mustJSON(s.t, s.service.Spec),
		Template: mustJSON(s.t, corev1.PodTemplateSpec{Spec: corev1.PodSpec{Volumes: []corev1.Volume{volume}}}),
	}
	return s
}

func (s *recordedShop) promote() *recordedShop {
	s.record.Previous, s.record.Stable = s.record.Stable, new(s.record.Desired)
	return s
}

func (s *recordedShop) reject() *recordedShop {
	s.record.Rejection = rolloutstate.Reject(s.service.Spec.RolloutGate, "ObjectsDown", "why")
	return s
}

// refuse stores a spec that the operator does not deploy.
func (s *recordedShop) refuse(reason, message string, edits ...string) *recordedShop {
	s.service.Spec = specWith(s.t, edits...)
	s.service.Status.Conditions = append(s.service.Status.Conditions,
		metav1.Condition{Type: datapower.ConditionReleaseFailed, Status: "True", Reason: reason, Message: message})
	return s
}

func (s *recordedShop) editConfigMap() *recordedShop {
	s.port += 100
	return s
}

// terminal returns a cluster whose StatefulSet has the stable template.
func (s *recordedShop) terminal(more ...client.Object) *terminal {
	data, err := s.record.Encode()
	require.NoError(s.t, err)
	set := statefulSet("gw-1", appsv1.OnDeleteStatefulSetStrategyType)
	require.NoError(s.t, json.Unmarshal(s.record.Stable.Template, &set.Spec.Template))
	record := &corev1.ConfigMap{
		ObjectMeta: ownedByService(rolloutstate.RecordName("gw")),
		BinaryData: map[string][]byte{rolloutstate.RecordKey: data},
	}
	shop := &corev1.ConfigMap{
		ObjectMeta: ownedByService("shop"), Data: map[string]string{"shop.cfg": shopCommands(s.port)},
	}
	return newTerminal(s.t, append(append(more, s.service, set, record, shop), s.objects...)...)
}

// assertUndone runs rollout undo, and checks that the spec is shopSpec with these edits afterwards.
func assertUndone(t *testing.T, u *terminal, edits ...string) {
	t.Helper()
	require.NoError(t, u.run("rollout", "undo", "gw", "--yes"))
	assert.JSONEq(t, string(mustJSON(t, specWith(t, edits...))), string(mustJSON(t, serviceOf(t, u).Spec)))
}

func TestUndoRefusesARecordThatTheOperatorDidNotSeal(t *testing.T) {
	key := &corev1.Secret{ObjectMeta: ownedByService("gw-hash-key"), Data: map[string][]byte{"key": []byte("secret")}}
	u := newShop(t).editConfigMap().terminal(key)
	require.ErrorIs(t, u.run("rollout", "undo", "gw", "--yes"), rolloutstate.ErrNotSealed)
}

func TestUndoChoosesTheRevisionAndSaysWhetherGatewaysAreReplaced(t *testing.T) {
	const two, three = "image: two", "image: three"
	second := func() *recordedShop { return newShop(t).deploy(two).promote() }
	for name, c := range map[string]struct {
		shop        *recordedShop
		port        int
		edit        string
		consequence string
	}{
		"promoted":         {second(), 1, "", replacesGateways},
		"rolling out":      {second().deploy(three), 2, two, mayReplace},
		"rejected":         {second().deploy(three).reject(), 2, two, replacesNone},
		"edited ConfigMap": {second().editConfigMap(), 2, two, replacesNone},
		"refused":          {second().refuse("UpgradeError", "no", three), 2, two, replacesNone},
		"refused after a rejection": {
			second().deploy(three).reject().refuse("UpgradeError", "no", badImage), 2, two, replacesNone,
		},
	} {
		t.Run(name, func(t *testing.T) {
			u := c.shop.terminal()
			require.ErrorIs(t, u.run("rollout", "undo", "gw"), ErrNotConfirmed)
			assert.Contains(t, u.problem.String(), ", and "+c.consequence+". Continue?")
			assertUndone(t, u, c.edit)
			assert.Equal(t, shopCommands(c.port), shopOf(t, u))
		})
	}
	assert.ErrorIs(t, newShop(t).terminal().run("rollout", "undo", "gw", "--yes"), ErrNoRevision)
}

func TestUndoKeepsSettingsThatRestartNoGateway(t *testing.T) {
	const missing = "extraExe: [missing]"
	settings := strings.Join([]string{
		withIngress, "replicas: 5", "rolloutGate: {timeoutSeconds: 30}", "readinessTimeoutSeconds: 99",
		"podAutoScaling: {method: HPA, hpa: {minReplicas: 2, maxReplicas: 4}}",
		"updateStrategy: {mode: manual, partition: 1}", "storage: [{type: persistent, path: /data, size: 5Gi}]",
	}, "\n")
	for when, shop := range map[string]*recordedShop{
		"before":           newShop(t, settings).deploy(settings, badImage).reject(),
		"after":            newShop(t).deploy(badImage, settings).reject(),
		"after promotion":  newShop(t).deploy(badImage, settings).promote(),
		"input is missing": newShop(t).refuse(datapower.ReasonReferenceNotFound, "no", missing, settings),
		"pods are refused": newShop(t).refuse("UpgradeError", "apply StatefulSet gw: no", badImage, settings),
	} {
		t.Run(when, func(t *testing.T) {
			u := shop.terminal(&corev1.Service{ObjectMeta: ownedByService("gw")})
			assertUndone(t, u, settings)
			assert.NotContains(t, u.problem.String(), "will delete")
		})
	}
}

func TestUndoSendsClientsBackToThePortOfTheEarlierRevision(t *testing.T) {
	const moved = "expose: {ports: [{name: web, port: 8080, targetPort: 8008}]}"
	assertUndone(t, newShop(t, exposed).deploy(moved, badImage).reject().terminal(), exposed)
}

func TestUndoTakesBackEverySettingThatReachesTheGateway(t *testing.T) {
	const peering = "peering: [{name: a, domain: shop, port: 16380, monitorPort: 26380"
	for _, c := range [][2]string{
		{"", "version: 10.5.0.1"}, {"", "license: {accept: true, use: nonproduction, license: L-B}"},
		{"", "initCmds: [top]"}, {"", "debug: true"}, {"", "cryptoMode: fips-140-2-l1"}, {"", "extraExe: [more]"},
		{"", "env: [{name: A, value: b}]"}, {"", "labels: {a: b}"}, {"", "rolloutGate: null"}, {"", "domains: null"},
		{"", "users: [{name: eve, accessLevel: privileged, passwordSecret: eve}]"}, {"", "runAsRoot: true"},
		{"", "resources: {limits: {memory: 9Gi}}"}, {"", peering + "}]"},
		{"", "rbm: {passwordHashAlgorithm: sha256crypt}"}, {"", "healthCheck: {logLevel: debug}"},
		{"", "snmp: {config: {port: 1161}}"},
		{peering + ", passwordSecret: a}]", peering + ", passwordSecret: b}]"},
		{"storage: [{type: ephemeral, path: /t, size: 1Gi}]", "storage: [{type: ephemeral, path: /t, size: 2Gi}]"},
	} {
		t.Run(c[1], func(t *testing.T) {
			assertUndone(t, newShop(t, c[0]).deploy(c[1], exposed).terminal(), c[0], exposed)
		})
	}
}

func TestUndoTakesBackOnlyTheSettingThatWasRefused(t *testing.T) {
	const scaled, invalidScaling = "replicas: 5", "podAutoScaling: {method: HPA, hpa: {minReplicas: 3, maxReplicas: 2}}"
	const noIngress = "apply Ingress gw-web: denied"
	for name, c := range map[string]struct {
		shop *recordedShop
		want []string
	}{
		"by the API server": {
			newShop(t, exposed).refuse("UpgradeError", noIngress, withIngress, scaled), []string{exposed, scaled},
		},
		"by the chart": {
			newShop(t).refuse("ReconcileError", "no", invalidScaling, exposed), []string{exposed},
		},
		"without a name in the message": {newShop(t).refuse("UpgradeError", "no", exposed), nil},
		"on top of a rejected change": {
			newShop(t).deploy(badImage, exposed).reject().refuse("UpgradeError", noIngress, badImage, withIngress),
			[]string{exposed},
		},
	} {
		t.Run(name, func(t *testing.T) { assertUndone(t, c.shop.terminal(), c.want...) })
	}
}

// refusingExpose makes the API server answer with an error to a spec that has expose, but not the bad image.
func refusingExpose(u *terminal, answer error) *terminal {
	objects, ok := u.objects.(client.WithWatch)
	require.True(u.t, ok)
	u.objects = interceptor.NewClient(objects, interceptor.Funcs{Patch: func(
		ctx context.Context, c client.WithWatch, o client.Object, patch client.Patch, options ...client.PatchOption,
	) error {
		if s, ok := o.(*v1beta3.DataPowerService); ok && s.Spec.Expose != nil && s.Spec.Image == "" {
			return answer
		}
		return c.Patch(ctx, o, patch, options...)
	}})
	return u
}

func TestUndoNamesTheObjectsThatWillBeDeleted(t *testing.T) {
	const want = "The operator will delete these objects: Ingress gw-web, Service gw.\n"
	invalid := apierrors.NewInvalid(v1beta3.GroupVersion.WithKind("DataPowerService").GroupKind(), "gw", nil)
	for flags, err := range map[string]error{"": ErrNotConfirmed, "--yes": nil, "--yes --to-revision 1": nil} {
		u := refusingExpose(newShop(t).deploy(badImage, withIngress, "replicas: 5").terminal(rollout(1, true),
			&corev1.Service{ObjectMeta: ownedByService("gw")},
			&networkingv1.Ingress{ObjectMeta: ownedByService("gw-web")}), invalid)
		require.ErrorIs(t, u.run(strings.Fields("rollout undo gw "+flags)...), err)
		untilQuestion, _, _ := strings.Cut(u.problem.String(), "Continue?")
		assert.Contains(t, untilQuestion, want, flags)
		assert.EqualValues(t, 5, *serviceOf(t, u).Spec.Replicas)
	}
}

func TestUndoNamesNoObjectThatWasNeverCreated(t *testing.T) {
	u := newShop(t).refuse("UpgradeError", "apply Ingress gw-web: denied", withIngress).
		terminal(&corev1.Service{ObjectMeta: ownedByService("gw")})
	assertUndone(t, u)
	assert.Contains(t, u.problem.String(), "The operator will delete these objects: Service gw.\n")
}

func TestUndoDropsNoSettingBecauseARequestFailed(t *testing.T) {
	u := refusingExpose(newShop(t).deploy(badImage, exposed).terminal(), assert.AnError)
	require.ErrorIs(t, u.run("rollout", "undo", "gw", "--yes"), assert.AnError)
	assert.Equal(t, specWith(t, badImage, exposed), serviceOf(t, u).Spec)
}

func TestUndoToARevisionPrefersTheSpecOfTheRecord(t *testing.T) {
	u := newShop(t, "image: recorded").deploy(badImage, exposed).promote().terminal(rollout(1, true))
	require.NoError(t, u.run("rollout", "undo", "gw", "--yes", "--to-revision", "1"))
	assert.Equal(t, specWith(t, "image: recorded", exposed), serviceOf(t, u).Spec)
	assert.Equal(t, shopCommands(1), shopOf(t, u))
	assert.Contains(t, u.problem.String(), "These settings stay, because they restart no gateway: expose.")
}

func TestUndoRestoresConfigMapsOfARevisionWithoutASpec(t *testing.T) {
	shop := newShop(t).deploy(badImage).reject()
	shop.record.Stable.Spec = nil
	u := shop.terminal()
	u.input = "y"
	require.NoError(t, u.run("rollout", "undo", "gw"))
	assert.Equal(t, shopCommands(1), shopOf(t, u))
	assert.Equal(t, "bad", serviceOf(t, u).Spec.Image)
	assert.Contains(t, u.problem.String(), "The spec stays as it is")
	assert.Contains(t, u.problem.String(), mayReplace)
}

func TestRolloutStatusComparesConfigMapsWithTheDesiredRevision(t *testing.T) {
	for shop, waits := range map[*recordedShop]bool{newShop(t).deploy(): false, newShop(t).editConfigMap(): true} {
		u := shop.terminal()
		c := Clients{Objects: u.objects, Namespace: "prod"}
		r, err := readRevisions(t.Context(), c, "gw")
		require.NoError(t, err)
		plan := rolloutstate.Plan{
			Stage: rolloutstate.UseStable, Hash: "1", Stable: "gw-1", Desired: shop.record.Desired.Name,
		}
		r.set.Annotations = map[string]string{datapower.RolloutPlanAnnotation: string(mustJSON(t, plan))}
		edited, err := r.edited(t.Context(), c)
		require.NoError(t, err)
		assert.Equal(t, waits, edited)
	}
}

// The operator writes the record before the StatefulSet, and it may write both between two requests of the plugin.
func TestARolloutIsNotCompleteWhileOnlyTheRecordHasAnEditedConfigMap(t *testing.T) {
	for state, shop := range map[string]*recordedShop{stateComplete: newShop(t), stateInProgress: newShop(t).deploy()} {
		u := shop.terminal()
		require.NoError(t, u.run("rollout", "status", "gw"))
		assert.Contains(t, u.out.String(), "prod/gw: "+state+"\n")
	}
}
