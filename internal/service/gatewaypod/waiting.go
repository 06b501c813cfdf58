// SPDX-License-Identifier: Apache-2.0

package gatewaypod

import (
	"cmp"
	"math"
	"strings"
	"time"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/utils/ptr"

	"github.com/datapower-operator/datapower-operator/api/datapower/v1beta3"
)

// WaitingFor returns what keeps a pod or one of its containers from running, or "".
func WaitingFor(pod *corev1.Pod) string {
	problems := Problems(pod)
	if len(problems) > 0 {
		why := strings.TrimSuffix(problems[0].Reason+": "+problems[0].Message, ": ")
		if problems[0].Container != nil {
			return "container " + problems[0].Container.Name + ": " + why
		}
		return why
	}
	if pod.Status.Phase == corev1.PodFailed {
		return "the pod failed: " + cmp.Or(pod.Status.Reason, pod.Status.Message)
	}
	return ""
}

// ReadinessTimeout returns spec.readinessTimeoutSeconds, or 0.
func ReadinessTimeout(service *v1beta3.DataPowerService) time.Duration {
	seconds := ptr.Deref(service.Spec.ReadinessTimeoutSeconds, 0)
	return time.Duration(max(0, min(seconds, math.MaxInt32))) * time.Second
}
