package status

import (
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/client/fake"

	"github.com/datapower-operator/datapower-operator/internal/service/gatewaypod"
)

func TestAStuckPodIsNamedWithinTwoMinutes(t *testing.T) {
	const unready = `status: {phase: Running, conditions: [{type: ContainersReady, status: "True"}, {type: Ready, status: "False"`
	events := fake.NewClientBuilder().WithIndex(&corev1.Event{}, "involvedObject.uid", func(o client.Object) []string {
		return []string{o.GetName()}
	}).WithObjects(&corev1.Event{
		ObjectMeta: metav1.ObjectMeta{Name: "unmounted"}, Type: "Warning", Message: "Multi-Attach error", LastTimestamp: metav1.Now(),
	}).Build()
	for want, fields := range map[string]string{
		"does not terminate: its node has not confirmed": `metadata: {deletionTimestamp: "2026-01-02T03:05:05Z"}`,
		"does not start: Multi-Attach error":             `{metadata: {uid: unmounted}, status: {phase: Pending}}`,
		"does not start: its node has not created":       `status: {phase: Pending}`,
		"does not start: it has no node yet":             `status: {phase: Pending, conditions: []}`,
		"does not start: it has scheduling gates":        `status: {conditions: [{status: "False", reason: SchedulingGated}]}`,
		"does not start: Evicted: low on disk":           `status: {phase: Failed, reason: Evicted, message: low on disk}`,
		`does not start: init container "a" still runs`:  `status: {initContainerStatuses: [{name: a, state: {running: {}}}]}`,
		"waits for a readiness gate: x does not exist":   unready + `, reason: ReadinessGatesNotReady, message: x does not exist}]}`,
		"is not ready, because its node does not report": unready + `}]}`,

		`container "datapower" fails its readiness`: `status: {phase: Running, containerStatuses: [{ready: false}]}`,
		`init container "a" has not passed its startup probe`: `status: {
  initContainerStatuses: [{name: a, started: false, state: {running: {}}}]}`,
		`container "shipper" has not passed its startup probe`: `status: {phase: Running,
  initContainerStatuses: [{name: shipper, started: false}]}`,
	} {
		in := healthy(t, pod(1, fields))
		in.Now, in.Pods[1].CreationTimestamp = epoch, metav1.NewTime(epoch)
		got := Compute(in)
		assert.NotContains(t, summaryOf(t, got), "gw-1", "every pod takes a moment")
		assert.Less(t, got.RequeueAfter, 2*time.Minute)

		var err error
		in.Now = in.Now.Add(got.RequeueAfter)
		in.PodEvents, err = (&Reporter{Live: events}).podEvents(t.Context(), in)
		require.NoError(t, err)
		assert.Regexp(t, want+`.* \(pod "gw-1"\): `, summaryOf(t, Compute(in)))
		in.Now = epoch.Add(gatewaypod.DefaultStartTimeout)
		assert.Contains(t, computed(Compute(in), "Error"), want)
		if in.Pods[1].DeletionTimestamp == nil {
			in.StartTimeout = time.Hour
			assert.NotContains(t, computed(Compute(in), "Error"), want, "the chart values allow a slower start")
			in.Now = epoch.Add(time.Hour)
			assert.Contains(t, computed(Compute(in), "Error"), want)
		}
	}
}

func TestAGateThatStopsDecidingIsNamed(t *testing.T) {
	in := healthy(t, pod(1, `status: {phase: Running, conditions: [
		{type: Ready, status: "False", reason: ReadinessGatesNotReady, lastTransitionTime: "2026-01-01T00:00:00Z"},
		{type: ContainersReady, status: "True", lastTransitionTime: "2026-01-01T00:05:00Z"},
		{type: datapower.ibm.com/rollout-gate, status: "False", reason: GatewayStarting}]}`))
	in.Now = time.Date(2026, 1, 1, 0, 5, 5, 0, time.UTC)
	got := Compute(in)
	assert.NotContains(t, summaryOf(t, got), "gw-1", "the gate needs two readings after a slow start")
	in.Now = in.Now.Add(got.RequeueAfter)
	assert.Contains(t, summaryOf(t, Compute(in)), "a pod waits for a readiness gate")
}

func TestACrashLoopShowsTheTerminationMessage(t *testing.T) {
	got := Compute(healthy(t, containerIs(0, waits("CrashLoopBackOff", "")),
		containerIs(0, `lastState: {terminated: {exitCode: 1, message: "the image lacks tar\n"}}`)))
	assert.Contains(t, summaryOf(t, got), "last exit code 1: the image lacks tar")
}
