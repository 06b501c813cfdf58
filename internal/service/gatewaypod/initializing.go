// SPDX-License-Identifier: Apache-2.0

package gatewaypod

import (
	"fmt"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/utils/ptr"
)

// Initializing describes the running init container or sidecar for which the gateway waits. It returns "" if there is
// no such container.
func Initializing(pod *corev1.Pod) string {
	for _, c := range pod.Status.InitContainerStatuses {
		switch {
		case c.State.Running == nil || c.Ready:
		case ptr.Deref(c.Started, true):
			return fmt.Sprintf("init container %q still runs", c.Name)
		default:
			return fmt.Sprintf("init container %q has not passed its startup probe", c.Name)
		}
	}
	return ""
}
