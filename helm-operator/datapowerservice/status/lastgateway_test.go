// SPDX-License-Identifier: Apache-2.0

package status

import (
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
)

func TestALastingWaitForAnotherGatewayIsStalledAndNamesItsEnd(t *testing.T) {
	keepsLast := set(`
metadata: {annotations: {datapower.ibm.com/rollout-plan: '{"hash":"h","state":"Progressing","lastGateway":"gw-2"}'}}
spec: {updateStrategy: {type: OnDelete}}
status: {readyReplicas: 1, updatedReplicas: 0, updateRevision: gw-new}`)
	lost := func(ordinal int) func(*Input) {
		return pod(ordinal, `metadata: {deletionTimestamp: "2026-01-02T03:05:05Z"}`)
	}
	updated := pod(1, "metadata: {labels: {controller-revision-hash: gw-new}}")
	crashes := containerIs(1, waits("CrashLoopBackOff", ""))
	missing := func(in *Input) { in.Pods = slices.Delete(in.Pods, 1, 2) }
	for name, c := range map[string]struct {
		second    []func(*Input)
		isStalled bool
	}{
		"both pods are lost":        {[]func(*Input){lost(1)}, true},
		"the new pod fails":         {[]func(*Input){updated, crashes}, true},
		"a quota refuses the pod":   {[]func(*Input){missing, func(in *Input) { in.Refusal = "quota" }}, true},
		"the new pod is starting":   {[]func(*Input){updated}, false},
		"a failed pod is outdated":  {[]func(*Input){crashes}, false},
		"the pod is being replaced": {[]func(*Input){missing}, false},
	} {
		got := Compute(healthy(t, append([]func(*Input){keepsLast, lost(0)}, c.second...)...))
		const command = "run kubectl delete pod gw-2 -n gateways"
		if c.isStalled {
			assert.Equal(t, "Stalled", got.RolloutState, name)
			beforeDeletion, _, found := strings.Cut(computed(got, "Stalled"), command)
			assert.True(t, found, name)
			assert.Equal(t, name == "the new pod fails", strings.Contains(beforeDeletion, "rollout undo"), name)
			continue
		}
		assert.NotContains(t, computed(got, "Stalled")+computed(got, "Warning"), command, name)
		assert.Contains(t, got.Step.Message, "keeping pod gw-2 until another gateway is ready", name)
	}
}
