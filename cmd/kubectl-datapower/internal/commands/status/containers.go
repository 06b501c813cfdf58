// SPDX-License-Identifier: Apache-2.0

package status

import (
	"cmp"
	"strings"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/util/sets"

	"github.com/datapower-operator/datapower-operator/api/datapower"
	"github.com/datapower-operator/datapower-operator/internal/service/gatewaypod"
	"github.com/datapower-operator/datapower-operator/internal/service/reasons"
)

// ContainerView is the summary of a container that keeps its pod from being ready.
type ContainerView struct {
	Name     string `json:"name"`
	State    string `json:"state"`
	Restarts int32  `json:"restarts"`

	hasCrashed bool
}

// failingContainer returns nil if the pod is ready or terminating, or if no container explains the pod's state.
func failingContainer(pod *corev1.Pod) *ContainerView {
	c := gatewaypod.FailingContainer(pod)
	explainsState := c.Name != "" && !c.Ready
	if !explainsState || gatewaypod.Serves(pod) || pod.DeletionTimestamp != nil {
		return nil
	}
	view := &ContainerView{Name: c.Name, State: "NotReady", Restarts: c.RestartCount}
	view.hasCrashed = gatewaypod.HasCrashed(c)
	switch {
	case c.State.Waiting != nil:
		view.State = cmp.Or(c.State.Waiting.Reason, "Waiting")
	case c.State.Terminated != nil:
		view.State = cmp.Or(c.State.Terminated.Reason, "Terminated")
	}
	return view
}

// shownState returns the state and the restarts of the gateway's container. If another container fails, it returns
// those of that container, with a state such as shipper:CrashLoopBackOff.
func (p PodView) shownState() (state string, restarts int32) {
	if p.Failing == nil || p.Failing.Name == datapower.ContainerName {
		return p.State, p.Restarts
	}
	return p.Failing.Name + ":" + p.Failing.State, p.Failing.Restarts
}

// forFailingContainers repeats a step that reads logs for each container that fails. onlyCrashed leaves out the
// containers that have no previous log.
func forFailingContainers(step string, pods []PodView, onlyCrashed bool) string {
	names := sets.New[string]()
	for _, pod := range pods {
		if pod.Failing != nil && (pod.Failing.hasCrashed || !onlyCrashed) {
			names.Insert(pod.Failing.Name)
		}
	}
	var steps []string
	for _, name := range sets.List(names) {
		if name == datapower.ContainerName {
			steps = append(steps, step)
		} else {
			steps = append(steps, strings.Replace(step, " NAME", " --container "+name+" NAME", 1))
		}
	}
	return cmp.Or(strings.Join(steps, reasons.Separator), step)
}
