// SPDX-License-Identifier: Apache-2.0

package successor

import (
	"maps"
	"slices"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/api/resource"
	quotav1 "k8s.io/apiserver/pkg/quota/v1"
	"k8s.io/utils/ptr"
)

// container is what a quota counts of a container.
type container struct {
	name string
	used usage
	// isInitStep is true for an init container that finishes before the next container starts.
	isInitStep bool
}

// containersOf returns the containers of a pod in the order in which they start.
func containersOf(spec *corev1.PodSpec) (containers []container) {
	for _, c := range spec.InitContainers {
		isSidecar := ptr.Deref(c.RestartPolicy, "") == corev1.ContainerRestartPolicyAlways
		containers = append(containers, container{name: c.Name, used: usageOf(c), isInitStep: !isSidecar})
	}
	for _, c := range spec.Containers {
		containers = append(containers, container{name: c.Name, used: usageOf(c)})
	}
	return containers
}

func usageOf(c corev1.Container) usage {
	used := usage{}
	for name, limit := range c.Resources.Limits { // The request defaults to the limit.
		used["limits."+name] = limit
		used["requests."+name] = limit
		used[name] = limit
	}
	for name, request := range c.Resources.Requests {
		used["requests."+name] = request
		used[name] = request
	}
	return used
}

// usageOfPod returns what a pod counts in a quota, which is the most that its containers use at the same time.
func usageOfPod(containers []container) usage {
	one := resource.MustParse("1")
	peak := usage{corev1.ResourcePods: one, "count/pods": one.DeepCopy()}
	running := usage{}
	for _, c := range containers {
		total := quotav1.Add(running, c.used)
		peak = quotav1.Max(peak, total)
		if !c.isInitStep {
			running = total
		}
	}
	return peak
}

// successorOf returns the containers of a pod after the update. What admission added to the pod, such as a proxy or a
// default limit, is taken to stay.
func successorOf(pod, previous, desired *corev1.PodSpec) []container {
	before := containersOf(previous)
	after := containersOf(desired)
	var injectedSteps, injected []container
	for _, c := range containersOf(pod) {
		hasName := func(other container) bool { return other.name == c.name }
		old := slices.IndexFunc(before, hasName)
		if old >= 0 {
			for name := range before[old].used {
				delete(c.used, name)
			}
		}
		switch kept := slices.IndexFunc(after, hasName); {
		case kept >= 0:
			maps.Copy(c.used, after[kept].used)
			after[kept].used = c.used
		case old >= 0: // The update removes the container.
		case c.isInitStep:
			injectedSteps = append(injectedSteps, c)
		default:
			injected = append(injected, c)
		}
	}
	// The position of an injected container is unknown. This order needs the least, so it refuses no update in vain.
	return slices.Concat(injectedSteps, after, injected)
}
