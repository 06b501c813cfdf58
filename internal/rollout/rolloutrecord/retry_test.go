// SPDX-License-Identifier: Apache-2.0

package rolloutrecord

import (
	"encoding/json"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/datapower-operator/datapower-operator/api/datapower"
	"github.com/datapower-operator/datapower-operator/api/datapower/v1beta3"
	"github.com/datapower-operator/datapower-operator/internal/rollout/rolloutstate"
)

func retrying(value string) metav1.Object {
	return &metav1.ObjectMeta{Annotations: map[string]string{datapower.RetryRolloutAnnotation: value}}
}

func asking(service metav1.Object, o Observation) Observation {
	o.Retry = rolloutstate.RequestedRetry(service)
	return o
}

// rejected returns a service whose change was rejected without a retry, as by a release that had no retries.
func rejected() (Record, Observation) {
	policy := Policy{Gate: &v1beta3.RolloutGate{}, Operated: true}
	o := Observation{Replicas: 2, Pods: ready("a", "a"), VerdictFor: "b"}
	o.Verdict = rolloutstate.Reject(policy.Gate, "ObjectsDown", "why")
	return observe(Record{Stable: new(named("a")), Desired: named("b"), Policy: policy}, o), o
}

func TestEachNewValueOfTheAnnotationRepeatsTheCheckOnce(t *testing.T) {
	record, o := rejected()
	state := func(value string) State {
		stored, err := record.Encode() // Each step is made by a new process, which renders the chart again.
		require.NoError(t, err)
		record, err = DecodeRecord(stored)
		require.NoError(t, err)
		record = desire(record, named("b"), Policy{Gate: record.Policy.Gate, Operated: true})
		record = retry(observe(record, o), asking(retrying(value), o))
		return Decide(record, o).State
	}
	assert.Equal(t, Rejected, state(""))
	for _, value := range []string{"first", "second", "first"} {
		assert.True(t, Decide(record, o).AwaitsRetry(retrying(value)))
		assert.Equal(t, Verifying, state(value))
		assert.Equal(t, Verifying, state(""), "removing the annotation does not bring the rejection back")
		o.Verdict.Retry = record.Policy.Retry // The gate rejects the change again.
		assert.Equal(t, []State{Rejected, Rejected, Rejected}, []State{state(value), state(""), state(value)})
		assert.False(t, Decide(record, o).AwaitsRetry(retrying(value)))
	}
	record.Policy.Retry, record.Rejection = "", Verdict{}
	assert.Equal(t, Rejected, state("first"), "a lost record repeats no check")
}

func TestARetryWaitsUntilTheRejectedCanaryIsDiscarded(t *testing.T) {
	record, o := rejected()
	o.Pods[1] = Pod{Revision: "b", GateClosed: true}
	assert.Equal(t, Rejected, Decide(retry(record, asking(retrying("now"), o)), o).State)
	o.Pods[1].Terminating = true
	assert.Equal(t, Verifying, Decide(retry(record, asking(retrying("now"), o)), o).State)
}

func TestAnUpgradeChangesNoPlanOfAServiceWithoutRetries(t *testing.T) {
	record, o := rejected()
	plan, err := json.Marshal(Decide(retry(record, asking(retrying(""), o)), o))
	require.NoError(t, err)
	assert.NotContains(t, string(plan), "retry")
}
