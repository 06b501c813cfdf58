// SPDX-License-Identifier: Apache-2.0

package status

import (
	"testing"

	"github.com/stretchr/testify/assert"
)

const (
	saysNoMode     = `"asked":"1"`
	saysPermissive = `"asked":"1","cryptoMode":"permissive"`
	saysFIPS       = `"asked":"1","cryptoMode":"fips-140-3-l1"`
)

var wantsFIPS = service("spec: {cryptoMode: fips-140-3-l1}")

func TestAGatewayInAnotherModeThanFIPSStallsTheService(t *testing.T) {
	got := Compute(healthy(t, wantsFIPS, says(0, saysPermissive), says(1, saysFIPS), says(2, saysPermissive)))
	const message = `spec.cryptoMode fips-140-3-l1 is not in effect: the mode is permissive on pods "gw-0", "gw-2": ` +
		"remove spec.cryptoMode, or set spec.image to an image that starts in FIPS mode"
	assert.Equal(t, "True CryptoModeNotInEffect: "+message, computed(got, "Stalled"))
	assert.Equal(t, "True CryptoModeNotInEffect: "+message, computed(got, "Error"))
	assert.Equal(t, "False StatefulSetNotReady: StatefulSet replicas ready: 3/3: "+message, computed(got, "Ready"))
	assert.Contains(t, computed(got, "Available"), "True")
	assert.Contains(t, got.Summary, "spec.cryptoMode")
	assert.Equal(t, "Stable", got.RolloutState)
}

func TestOnlyAReportOfAnotherModeStallsTheService(t *testing.T) {
	const none, unconfirmed = "False NoWarning", `spec.cryptoMode fips-140-3-l1 could not be confirmed on pods "gw-0": `
	for name, c := range map[string]struct {
		changes []func(*Input)
		warning string
	}{
		"all confirm it": {[]func(*Input){wantsFIPS, says(0, saysFIPS), says(1, saysFIPS), says(2, saysFIPS)},
			none},
		"none was asked yet": {[]func(*Input){wantsFIPS, says(0, `"x":1`)}, none},
		"nobody wants it":    {[]func(*Input){says(0, saysPermissive)}, none},
		"a former run": {[]func(*Input){wantsFIPS, says(0, saysPermissive), containerIs(0, "restartCount: 1")},
			none},
		"an unknown mode": {[]func(*Input){wantsFIPS, says(0, saysNoMode)}, unconfirmed},
	} {
		got := Compute(healthy(t, c.changes...))
		assert.Contains(t, computed(got, "Ready"), "True", name)
		assert.Empty(t, computed(got, "Stalled"), name)
		assert.Contains(t, computed(got, "Warning"), c.warning, name)
	}
}

func TestTheCryptoModeNeitherStopsARolloutNorHidesItsStop(t *testing.T) {
	updating := set("status: {updatedReplicas: 1, updateRevision: gw-new}")
	updated := pod(2, "metadata: {labels: {controller-revision-hash: gw-new}}")
	correction := Compute(healthy(t, wantsFIPS, updating, updated, says(0, saysPermissive), says(2, saysFIPS)))
	assert.Empty(t, computed(correction, "Stalled"), "the rollout replaces the gateway")
	assert.Equal(t, "Progressing", correction.RolloutState)

	inVain := Compute(healthy(t, wantsFIPS, updating, updated, says(0, saysPermissive), says(2, saysPermissive)))
	assert.Contains(t, computed(inVain, "Stalled"), "True CryptoModeNotInEffect")
	assert.Equal(t, "Progressing", inVain.RolloutState)

	found := append(newStop("Rejected", "ObjectsDown", "an object is down"),
		cryptoErrors(healthy(t, wantsFIPS, says(0, saysPermissive)))...)
	situation, why := assess(healthy(t), rollout{changing: true, updating: true}, found, explanation{})
	assert.Equal(t, updateFailed, situation)
	assert.Equal(t, explanation{"ObjectsDown", "an object is down"}, why)
}
