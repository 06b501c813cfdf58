package status

import (
	"slices"
	"testing"
	"time"

	"github.com/stretchr/testify/require"
	appsv1 "k8s.io/api/apps/v1"
	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/utils/ptr"
	"pgregory.net/rapid"
)

// TestComputeKeepsItsPromises checks, for any cluster state, what users and autoscalers rely on.
func TestComputeKeepsItsPromises(t *testing.T) {
	rapid.Check(t, func(t *rapid.T) {
		in := drawInput(t)
		before := in.Service.DeepCopy()
		got := Compute(in)
		checkReadiness(t, in, got)
		for _, c := range got.Conditions {
			require.LessOrEqual(t, len(c.Message), 32768)
			require.Regexp(t, `^[A-Za-z]([A-Za-z0-9_,:]*[A-Za-z0-9_])?$`, c.Reason, "the API refuses other reasons")
			require.Contains(t, conditionTypes, c.Type)
		}
		require.Equal(t, before, in.Service, "the service is only read")
		shuffled := in
		shuffled.Pods, shuffled.Rollouts = slices.Clone(in.Pods), slices.Clone(in.Rollouts)
		slices.Reverse(shuffled.Rollouts)
		slices.Reverse(shuffled.Pods)
		require.Equal(t, got, Compute(shuffled), "the order of objects in the cache does not matter")

		again := in
		again.Service = in.Service.DeepCopy()
		for _, conditionType := range conditionTypes { // as the reconciler does
			meta.RemoveStatusCondition(&again.Service.Status.Conditions, conditionType)
		}
		for _, c := range got.Conditions {
			meta.SetStatusCondition(&again.Service.Status.Conditions, c)
		}
		require.Equal(t, got, Compute(again), "a fixed point: computing from the own result changes nothing")
		require.Empty(t, transitions(again.Service.Status.Conditions, got.Conditions, true), "and is worth no event")
		if got.RequeueAfter == 0 {
			again.Now = in.Now.Add(time.Duration(rapid.IntRange(0, 1e6).Draw(t, "later")) * time.Second)
			require.Equal(t, got, Compute(again), "nothing changes without an event")
		}
	})
}

func checkReadiness(t *rapid.T, in Input, got Status) {
	is := func(conditionType string) bool { return meta.IsStatusConditionTrue(got.Conditions, conditionType) }
	phase := "Pending"
	switch {
	case is("Error"):
		phase = "Failed"
	case !is("Pending"):
		phase = "Running"
	}
	require.EqualValues(t, phase, got.Phase)
	require.True(t, is("Ready") || is("Pending"), "what is not ready is awaited")
	require.LessOrEqual(t, find(got.Conditions, "Ready").ObservedGeneration, in.Service.Generation)
	if !is("Ready") {
		return
	}
	set := in.StatefulSet
	require.NotNil(t, set, "ready without a StatefulSet")
	require.Equal(t, ptr.Deref(set.Spec.Replicas, 1), set.Status.ReadyReplicas, "ready with another number of ready pods than desired")
	require.GreaterOrEqual(t, set.Status.ObservedGeneration, set.Generation, "ready on stale numbers")
	if set.Spec.UpdateStrategy.RollingUpdate == nil {
		require.GreaterOrEqual(t, set.Status.UpdatedReplicas, ptr.Deref(set.Spec.Replicas, 1), "ready amid an update")
	}
}

func drawInput(t *rapid.T) Input {
	oneOf := func(label string, from ...string) string { return rapid.SampledFrom(from).Draw(t, label) }
	in := healthy(t, service("spec: {version: "+oneOf("version", "10.6-lts", "10.5.0.0", "1.2.3.4", "no-such")+"}"),
		service(oneOf("mode", "{}", "spec: {cryptoMode: fips-140-3-l1}")), service(oneOf("annotations", "{}", `metadata: {annotations: {datapower.ibm.com/pause-rollout: "true"}}`)))
	in.Outdated = rapid.Bool().Draw(t, "outdated")
	in.Now = epoch.Add(time.Duration(rapid.Int64Range(0, 1e15).Draw(t, "now")))
	in.Service.Generation = rapid.Int64Range(3, 6).Draw(t, "generation")
	for _, conditionType := range []string{"Ready", "Pending", "Error", "Warning", "Deployed", "ReleaseFailed", "Irreconcilable", "Foreign"} {
		if status := oneOf(conditionType, "", "True", "False", "Unknown"); status != "" {
			reports(conditionType, metav1.ConditionStatus(status), oneOf("reason", "CrashLoopBackOff", "Unschedulable", "ReferenceNotFound", "Other"), oneOf("message", "", "a\nb"))(&in)
		}
	}
	for _, name := range []string{"gw-old", "gw-new"} {
		if progressing := oneOf(name, "", "True", "False"); progressing != "" {
			rollsOut(name, oneOf("revision", "1", "2", "x"), metav1.ConditionStatus(progressing), oneOf("why", "", "a\nb"))(&in)
		}
	}
	drawSet(t, in.StatefulSet)
	for i := range in.Pods {
		change := containerIs(i, oneOf("container", "{}", restarting, waits("CrashLoopBackOff", "1"), waits("ErrImagePull", ""), waits("ContainerCreating", ""), waits("Odd one!", "2")))
		if rapid.Bool().Draw(t, "unscheduled") {
			change = unscheduled(i, "Unschedulable", "full")
		}
		change(&in)
		says(i, oneOf("report", `"x":1`, `"asked":"1"`, `"asked":"1","cryptoMode":"permissive","firmware":{"version":"1"}`))(&in)
		pod(i, oneOf("deletion", "{}", `metadata: {deletionTimestamp: "2026-01-02T03:04:05Z"}`))(&in)
	}
	if rapid.Bool().Draw(t, "no StatefulSet") {
		withoutSet(&in)
	}
	return in
}

func drawSet(t *rapid.T, set *appsv1.StatefulSet) {
	count := func(label string) int32 { return rapid.Int32Range(0, 4).Draw(t, label) }
	set.Status.Replicas, set.Status.ReadyReplicas, set.Status.UpdatedReplicas = count("existing"), count("ready"), count("updated")
	set.Generation, set.Status.ObservedGeneration = rapid.Int64Range(1, 3).Draw(t, "generation"), rapid.Int64Range(0, 3).Draw(t, "observed")
	set.Status.UpdateRevision = rapid.SampledFrom([]string{"gw-old", "gw-new"}).Draw(t, "revision")
	set.Spec.Replicas = rapid.SampledFrom([]*int32{nil, ptr.To(count("desired"))}).Draw(t, "replicas")
	merge(set, rapid.SampledFrom([]string{
		"{}", "spec: {updateStrategy: {type: OnDelete}}", "spec: {updateStrategy: {rollingUpdate: {partition: 2}}}",
	}).Draw(t, "strategy"))
}
