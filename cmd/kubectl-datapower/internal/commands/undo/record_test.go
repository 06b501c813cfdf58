// SPDX-License-Identifier: Apache-2.0

package undo

import (
	"context"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	networkingv1 "k8s.io/api/networking/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/client/interceptor"

	"github.com/datapower-operator/datapower-operator/api/datapower"
	"github.com/datapower-operator/datapower-operator/api/datapower/v1beta3"
	"github.com/datapower-operator/datapower-operator/cmd/kubectl-datapower/internal/cli"
	"github.com/datapower-operator/datapower-operator/internal/rollout/rolloutrecord"
	"github.com/datapower-operator/datapower-operator/internal/rollout/rolloutstate"
	"github.com/datapower-operator/datapower-operator/internal/rollout/traffic"
	"github.com/datapower-operator/datapower-operator/internal/service/expose"
	. "github.com/datapower-operator/datapower-operator/test/lib/plugintest"
)

const (
	exposed     = "expose: {ports: [{name: web, port: 8080}]}"
	withIngress = "expose: {ports: [{name: web, port: 8080, ingress: {host: shop.example}}]}"
	badImage    = "image: bad"
)

// toPrevious takes back the last edit, whether or not that edit is stable.
var toPrevious = []string{"rollout", "undo", "gw", "--yes", rolloutstate.ToPrevious}

// assertUndone takes back the last edit, and checks that the spec is shopSpec with these edits afterwards.
func assertUndone(t *testing.T, u *Terminal, edits ...string) {
	t.Helper()
	require.NoError(t, u.Run(toPrevious...))
	assert.JSONEq(t, string(MustJSON(t, SpecWith(t, edits...))), string(MustJSON(t, ServiceOf(t, u).Spec)))
}

func TestUndoRefusesARecordThatTheOperatorDidNotSeal(t *testing.T) {
	key := &corev1.Secret{ObjectMeta: OwnedByService("gw-hash-key"), Data: map[string][]byte{"key": []byte("secret")}}
	u := NewShop(t).EditConfigMap().Terminal(newTerminal, key)
	require.ErrorIs(t, u.Run("rollout", "undo", "gw", "--yes"), rolloutrecord.ErrNotSealed)
}

// A channel can move by itself, and release 0.2.0 has recorded exact versions that were held back.
func TestUndoRestoresTheFirmwareThatAMissingLicenceHadKept(t *testing.T) {
	const old, upgraded = "license: {accept: true, use: nonproduction, license: L-EYGU-PVGRBC}",
		"license: {accept: true, use: nonproduction, license: L-MBWD-G64ATA}"
	shop := NewShop(t, old, "version: 11.0.0.3")
	template, err := shop.Record.Stable.PodTemplate()
	require.NoError(t, err)
	template.Labels = map[string]string{datapower.VersionLabel: "10.6.0.11"}
	shop.Record.Stable.Template = MustJSON(t, template)
	assertUndone(t, shop.Deploy(upgraded, "version: 11.0.0.3").Promote().Terminal(newTerminal),
		old, "version: 10.6.0.11")
}

func TestUndoSendsClientsBackToThePortOfTheEarlierRevision(t *testing.T) {
	const moved = "expose: {ports: [{name: web, port: 8080, targetPort: 8008}]}"
	assertUndone(t, NewShop(t, exposed).Deploy(moved, badImage).Reject().Terminal(newTerminal), exposed)
}

func TestUndoRestoresTheEntriesWithWhichTheRevisionHasServed(t *testing.T) {
	const (
		web    = "{name: web, port: 80, targetPort: 8080}"
		moved  = "{name: web, port: 80, targetPort: 8082}"
		secure = "{name: secure, port: 443, targetPort: 8443}"
		admin  = "{name: admin, port: 9090}"
	)
	with := func(ports string) string { return "expose: {ports: [" + ports + "]}" }
	for name, c := range map[string]struct{ recorded, served, live, want string }{
		"the spec came before its listener": {moved, web, moved, web},
		"another entry replaced the port":   {web, web, secure, web},
		"an old listener was exposed":       {web, web, web + "," + admin, web + "," + admin},
		"a dead entry stayed":               {web + "," + secure, web + "," + secure, secure, secure},
	} {
		t.Run(name, func(t *testing.T) {
			shop := NewShop(t, with(c.recorded))
			shop.Record.Stable.Support = &traffic.Needs{Listeners: expose.Listeners{
				Entries: expose.Entries(SpecWith(t, with(c.served)).Expose), Open: []int32{8080, 9090},
			}}
			assertUndone(t, shop.Deploy(with(c.live), badImage).Promote().Terminal(newTerminal), with(c.want))
		})
	}
}

func TestUndoRestoresTheListenerOfAPortAndKeepsNarrowerSourceRanges(t *testing.T) {
	with := func(cidr, port string) string {
		return "expose: {type: LoadBalancer, loadBalancerSourceRanges: [" + cidr + "], " +
			"ports: [{name: web, port: 8080, " + port + "}]}"
	}
	for port, want := range map[string]string{
		"targetPort: 8008": "", "appProtocol: https": "", "appProtocol: http": "appProtocol: http",
	} {
		shop := NewShop(t, with("10.0.0.0/8", "")).Deploy(with("10.1.0.0/16", port), badImage).Reject()
		assertUndone(t, shop.Terminal(newTerminal), with("10.1.0.0/16", want))
	}
}

func TestUndoTakesTheRequestsBackWithTheRevisionAndShowsNoHeaderValue(t *testing.T) {
	const (
		old   = "requests: [{name: a, port: 8080, path: /old, headers: [{name: X-Key, value: hush1}]}]"
		moved = "requests: [{name: a, port: 8080, path: /new, headers: [{name: X-Key, value: hush2}]}]"
	)
	gate := func(seconds, requests string) string {
		return "rolloutGate: {timeoutSeconds: " + seconds + ", " + requests + "}"
	}
	for name, earlier := range map[string]string{"edited requests": old, "new requests": ""} {
		t.Run(name, func(t *testing.T) {
			u := NewShop(t, gate("120", earlier)).Deploy(gate("30", moved), badImage).Promote().Terminal(newTerminal)
			assertUndone(t, u, gate("30", earlier))
			assert.Contains(t, u.Out.String(), "/new")
			assert.NotContains(t, u.Out.String(), "hush")
		})
	}
}

func TestUndoTakesBackOnlyTheSettingThatWasRefused(t *testing.T) {
	const scaled, invalidScaling = "replicas: 5", "podAutoScaling: {method: HPA, hpa: {minReplicas: 3, maxReplicas: 2}}"
	const noIngress = "apply Ingress gw-web: denied"
	for name, c := range map[string]struct {
		shop *RecordedShop
		want []string
	}{
		"by the API server": {
			NewShop(t, exposed).Refuse("UpgradeError", noIngress, withIngress, scaled).
				RefusedObject("Ingress", "gw-web"),
			[]string{exposed, scaled},
		},
		"by the chart": {
			NewShop(t).Refuse("ReconcileError", "no", invalidScaling, exposed), []string{exposed},
		},
		"without a refused object": {NewShop(t).Refuse("UpgradeError", "no", exposed), nil},
		"on top of a rejected change": {
			NewShop(t).Deploy(badImage, exposed).Reject().Refuse("UpgradeError", noIngress, badImage, withIngress).
				RefusedObject("Ingress", "gw-web"),
			[]string{exposed},
		},
	} {
		t.Run(name, func(t *testing.T) { assertUndone(t, c.shop.Terminal(newTerminal), c.want...) })
	}
}

// refusingExpose makes the API server answer with an error to a spec that has expose, but not the bad image.
func refusingExpose(u *Terminal, answer error) *Terminal {
	objects, ok := u.Objects.(client.WithWatch)
	require.True(u.T, ok)
	u.Objects = interceptor.NewClient(objects, interceptor.Funcs{Patch: func(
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
	for flags, err := range map[string]error{"": cli.ErrNotConfirmed, "--yes": nil, "--yes --to-revision 1": nil} {
		u := refusingExpose(NewShop(t).Deploy(badImage, withIngress, "replicas: 5").Terminal(newTerminal,
			Rollout(1, true),
			&corev1.Service{ObjectMeta: OwnedByService("gw")},
			&networkingv1.Ingress{ObjectMeta: OwnedByService("gw-web")}), invalid)
		require.ErrorIs(t, u.Run(strings.Fields("rollout undo gw "+flags)...), err)
		untilQuestion, _, _ := strings.Cut(u.Problem.String(), "Continue?")
		assert.Contains(t, untilQuestion, want, flags)
		assert.EqualValues(t, 5, *ServiceOf(t, u).Spec.Replicas)
	}
}

func TestUndoNamesNoObjectThatWasNeverCreated(t *testing.T) {
	u := NewShop(t).Refuse("UpgradeError", "apply Ingress gw-web: denied", withIngress).
		Terminal(newTerminal, &corev1.Service{ObjectMeta: OwnedByService("gw")})
	assertUndone(t, u)
	assert.Contains(t, u.Problem.String(), "The operator will delete these objects: Service gw.\n")
}

func TestUndoDropsNoSettingBecauseARequestFailed(t *testing.T) {
	u := refusingExpose(NewShop(t).Deploy(badImage, exposed).Terminal(newTerminal), assert.AnError)
	require.ErrorIs(t, u.Run("rollout", "undo", "gw", "--yes"), assert.AnError)
	assert.Equal(t, SpecWith(t, badImage, exposed), ServiceOf(t, u).Spec)
}

func TestUndoToARevisionPrefersTheSpecOfTheRecord(t *testing.T) {
	u := NewShop(t, "image: recorded").Deploy(badImage, exposed).Promote().Terminal(newTerminal, Rollout(1, true))
	require.NoError(t, u.Run("rollout", "undo", "gw", "--yes", "--to-revision", "1"))
	assert.Equal(t, SpecWith(t, "image: recorded", exposed), ServiceOf(t, u).Spec)
	assert.Equal(t, ShopCommands(1), shopOf(t, u))
	assert.Contains(t, u.Problem.String(), "These settings stay, because they restart no gateway: expose.")
}

func TestEachWriteAndDryRunOfAnUndoNamesTheFieldManagerThatTheWebhookKnows(t *testing.T) {
	u := NewShop(t).Deploy(badImage).Reject().Terminal(newTerminal)
	objects, ok := u.Objects.(client.WithWatch)
	require.True(t, ok)
	managers := map[string]bool{}
	u.Objects = interceptor.NewClient(objects, interceptor.Funcs{Patch: func(
		ctx context.Context, c client.WithWatch, o client.Object, patch client.Patch, options ...client.PatchOption,
	) error {
		managers[(&client.PatchOptions{}).ApplyOptions(options).FieldManager] = true
		return c.Patch(ctx, o, patch, options...)
	}})
	require.NoError(t, u.Run("rollout", "undo", "gw", "--yes"))
	assert.Equal(t, map[string]bool{datapower.UndoFieldManager: true}, managers)
}

// The operator writes the StatefulSet once more after a rollout, and Kubernetes needs a moment to observe that write.
func TestUndoGoesBackWhileKubernetesHasNotObservedTheStatefulSet(t *testing.T) {
	u := NewShop(t).Deploy("image: two").Promote().Terminal(newTerminal)
	set := &appsv1.StatefulSet{}
	require.NoError(t, u.Objects.Get(t.Context(), client.ObjectKeyFromObject(Service()), set))
	set.Status.ObservedGeneration = set.Generation - 1
	require.NoError(t, u.Objects.Status().Update(t.Context(), set))
	assertUndone(t, u, "")
}
