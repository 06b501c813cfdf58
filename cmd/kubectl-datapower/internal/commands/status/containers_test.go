// SPDX-License-Identifier: Apache-2.0

package status

import (
	"regexp"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	corev1 "k8s.io/api/core/v1"

	. "github.com/datapower-operator/datapower-operator/test/lib/plugintest"
)

func TestTheTableAndTheAdviceNameTheContainerThatFails(t *testing.T) {
	running := corev1.ContainerState{Running: &corev1.ContainerStateRunning{}}
	exited := corev1.ContainerState{Terminated: &corev1.ContainerStateTerminated{Reason: "Error", ExitCode: 1}}
	backOff := corev1.ContainerState{Waiting: &corev1.ContainerStateWaiting{Reason: "CrashLoopBackOff"}}
	ready := corev1.ContainerStatus{State: running, Ready: true}
	unready := corev1.ContainerStatus{State: running}
	crashing := corev1.ContainerStatus{State: backOff, LastTerminationState: exited, RestartCount: 7}
	trying := corev1.ContainerStatus{State: running, LastTerminationState: exited, RestartCount: 7}
	for _, c := range []struct {
		gateway, shipper   corev1.ContainerStatus
		reason, row, flags string
	}{
		{ready, crashing, "CrashLoopBackOff", "shipper:CrashLoopBackOff +7", "--previous --container shipper "},
		{unready, crashing, "CrashLoopBackOff", "shipper:CrashLoopBackOff +7", "--previous --container shipper "},
		{ready, trying, "CrashLoopBackOff", "shipper:NotReady +7", "--previous --container shipper "},
		{crashing, unready, "CrashLoopBackOff", "CrashLoopBackOff +7", "--previous "},
		{ready, unready, "PodNotReady", "shipper:NotReady +0", "--container shipper "},
		{unready, unready, "PodNotReady", "Running +0", ""},
	} {
		c.gateway.Name, c.shipper.Name = "datapower", "shipper"
		pod := Pod("gw-0", "10.0.0.1", corev1.ConditionFalse)
		pod.Status.ContainerStatuses = []corev1.ContainerStatus{c.gateway}
		pod.Status.InitContainerStatuses = []corev1.ContainerStatus{c.shipper}
		screen := screenOf(t, serviceWith(condition("Error", c.reason, "why")), pod)
		assert.Regexp(t, "\ngw-0 +false +"+c.row+" ", screen)
		assert.Regexp(t, "\nNext step .*"+regexp.QuoteMeta("datapower logs "+c.flags+"gw -n prod\n"), screen)
		assert.Equal(t, 1, strings.Count(screen, "Next step"), screen)
	}
}
