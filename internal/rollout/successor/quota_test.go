package successor

import (
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	"sigs.k8s.io/yaml"
)

func TestGrowthCountsOnlyWhatTheUpdateChanges(t *testing.T) {
	const (
		small    = "{name: gateway, resources: {limits: {memory: 4Gi}}},"
		large    = "{name: gateway, resources: {limits: {memory: 6Gi}}},"
		exporter = "{name: exporter, resources: {limits: {memory: 1Gi}}},"
	)
	spec := func(containers string) (pod corev1.PodSpec) {
		require.NoError(t, yaml.Unmarshal([]byte("containers: ["+containers+"]"), &pod))
		return pod
	}
	for name, c := range map[string]struct{ set, previous, running, desired, want string }{
		"both pods grow":                 {"", small, small, large, "4Gi"},
		"the template is applied":        {"", large, small, large, "4Gi"},
		"a container is added":           {"", small, small, small + exporter, "2Gi"},
		"the first smaller pod must fit": {"", small + exporter, small + exporter, small, "-1Gi"},
		"a scale-up needs room, too":     {"replicas: 3", small, small, large, "10Gi"},
		"before the others shrink":       {"replicas: 3", large, large, small, "4Gi"},
		"an injected container stays":    {"", small, small + exporter, small, "0"},
		"a default limit stays":          {"", "{name: gateway}", small, "{name: gateway}", "0"},
		"a scale-down makes room":        {"replicas: 1", small, small, large, "-2Gi"},
		"a partition keeps one of them":  {"updateStrategy: {rollingUpdate: {partition: 1}}", small, small, large, "2Gi"},
	} {
		set := &appsv1.StatefulSet{Spec: appsv1.StatefulSetSpec{Replicas: new(int32(2))}}
		require.NoError(t, yaml.Unmarshal([]byte(c.set), &set.Spec))
		set.Name, set.Spec.Template.Spec = "gw", spec(c.running)
		pods := []corev1.Pod{*PodOf(set, 0), *PodOf(set, 0)}
		pods[1].Name, set.Spec.Template.Spec = "gw-1", spec(c.desired)
		growth := growthOf(set, new(spec(c.previous)), pods, &corev1.ResourceQuota{})[corev1.ResourceLimitsMemory]
		assert.Equal(t, c.want, growth.String(), name)
	}
}

func TestAQuotaCountsSidecarsAndTheLargestInitStep(t *testing.T) {
	const (
		sidecar = "{name: shipper, restartPolicy: Always, resources: {limits: {memory: 1Gi}}},"
		step    = "{name: step, resources: {limits: {memory: 6Gi}}},"
	)
	spec := func(inits string) (pod *corev1.PodSpec) {
		const gateway = "containers: [{name: gateway, resources: {limits: {memory: 4Gi}}}]\n"
		require.NoError(t, yaml.Unmarshal([]byte(gateway+"initContainers: ["+inits+"]"), &pod))
		return pod
	}
	for name, c := range map[string]struct{ running, previous, desired, want string }{
		"a sidecar":                             {"", "", sidecar, "5Gi"},
		"a step before the sidecar":             {"", "", step + sidecar, "6Gi"},
		"a step beside the sidecar":             {"", "", sidecar + step, "7Gi"},
		"an injected sidecar stays":             {sidecar, "", "", "5Gi"},
		"a default limit goes with its sidecar": {sidecar, "{name: shipper}", "", "4Gi"},
	} {
		containers := successorOf(spec(c.running), spec(c.previous), spec(c.desired))
		used := usageOfPod(containers)[corev1.ResourceLimitsMemory]
		assert.Equal(t, c.want, used.String(), name)
	}
}
