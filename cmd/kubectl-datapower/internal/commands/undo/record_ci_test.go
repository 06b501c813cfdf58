// SPDX-License-Identifier: Apache-2.0

//go:build slow

package undo

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	corev1 "k8s.io/api/core/v1"

	"github.com/datapower-operator/datapower-operator/api/datapower"
	"github.com/datapower-operator/datapower-operator/cmd/kubectl-datapower/internal/cli"
	"github.com/datapower-operator/datapower-operator/internal/rollout/rolloutstate"
	. "github.com/datapower-operator/datapower-operator/test/lib/plugintest"
)

func TestUndoChoosesTheRevisionAndSaysWhetherGatewaysAreReplaced(t *testing.T) {
	const two, three = "image: two", "image: three"
	second := func() *RecordedShop { return NewShop(t).Deploy(two).Promote() }
	for name, c := range map[string]struct {
		shop        *RecordedShop
		port        int
		edit        string
		consequence string
	}{
		"promoted":         {second(), 1, "", replacesGateways},
		"rolling out":      {second().Deploy(three), 2, two, replacesUpdated},
		"rejected":         {second().Deploy(three).Reject(), 2, two, replacesNone},
		"edited ConfigMap": {second().EditConfigMap(), 2, two, replacesNone},
		"refused":          {second().Refuse("UpgradeError", "no", three), 2, two, replacesNone},
		"a site change waits": {
			withSitePart(second().Deploy(three).Reject(), ""), 2, two, replacesNone + butSiteChange,
		},
		"rolling out with a site change": {
			withSitePart(second().Deploy(three), ""), 2, two, replacesUpdated + butSiteChange,
		},
		"a site change has a place": {
			withSitePart(second().Deploy(three).Reject(), rolloutstate.PlaceHeld), 2, two, mayReplace,
		},
		"refused after a rejection": {
			second().Deploy(three).Reject().Refuse("UpgradeError", "no", badImage), 2, two, replacesNone,
		},
	} {
		t.Run(name, func(t *testing.T) {
			u := c.shop.Terminal(newTerminal)
			require.ErrorIs(t, u.Run("rollout", "undo", "gw", rolloutstate.ToPrevious), cli.ErrNotConfirmed)
			assert.Contains(t, u.Problem.String(), ", and "+c.consequence+". Continue?")
			assertUndone(t, u, c.edit)
			assert.Equal(t, ShopCommands(c.port), shopOf(t, u))
		})
	}
	assert.ErrorIs(t, NewShop(t).Terminal(newTerminal).Run("rollout", "undo", "gw", "--yes"), ErrNoRevision)
}

func withSitePart(shop *RecordedShop, place rolloutstate.Place) *RecordedShop {
	shop.Record.Desired.Site, shop.Record.Place = "new", place
	return shop
}

func TestUndoKeepsSettingsThatRestartNoGateway(t *testing.T) {
	const missing = "extraExe: [missing]"
	settings := strings.Join([]string{
		withIngress, "replicas: 5", "rolloutGate: {timeoutSeconds: 30}", "readinessTimeoutSeconds: 99",
		"podAutoScaling: {method: HPA, hpa: {minReplicas: 2, maxReplicas: 4}}",
		"updateStrategy: {mode: manual, partition: 1}", "storage: [{type: persistent, path: /data, size: 5Gi}]",
	}, "\n")
	for when, shop := range map[string]*RecordedShop{
		"before":           NewShop(t, settings).Deploy(settings, badImage).Reject(),
		"after":            NewShop(t).Deploy(badImage, settings).Reject(),
		"after promotion":  NewShop(t).Deploy(badImage, settings).Promote(),
		"input is missing": NewShop(t).Refuse(datapower.ReasonReferenceNotFound, "no", missing, settings),
		"pods are refused": NewShop(t).Refuse("UpgradeError", "apply StatefulSet gw: no", badImage, settings).
			RefusedObject("StatefulSet", "gw"),
	} {
		t.Run(when, func(t *testing.T) {
			u := shop.Terminal(newTerminal, &corev1.Service{ObjectMeta: OwnedByService("gw")})
			assertUndone(t, u, settings)
			assert.NotContains(t, u.Problem.String(), "will delete")
		})
	}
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
			password := &corev1.Secret{ObjectMeta: OwnedByService("a")}
			assertUndone(t, NewShop(t, c[0]).Deploy(c[1], exposed).Terminal(newTerminal, password), c[0], exposed)
		})
	}
}

func TestUndoIgnoresTheWordingOfARefusal(t *testing.T) {
	const scaled = "replicas: 5"
	for _, message := range []string{"apply Ingress gw-web: denied", "the route was denied", "Service gw is fine"} {
		t.Run(message, func(t *testing.T) {
			refused := func() *RecordedShop {
				return NewShop(t, exposed).Refuse("UpgradeError", message, withIngress, scaled)
			}
			assertUndone(t, refused().RefusedObject("Ingress", "gw-web").Terminal(newTerminal), exposed, scaled)
			// Without a known object, the undo takes back every setting that is not deployed.
			assertUndone(t, refused().Terminal(newTerminal), exposed)
			assertUndone(t, refused().RefusedObject("Service", "gw-web").Terminal(newTerminal), exposed)
		})
	}
}
