// SPDX-License-Identifier: Apache-2.0

package rollouttest

import (
	"sync/atomic"

	"github.com/stretchr/testify/require"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/watch"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/datapower-operator/datapower-operator/internal/service/gatewaypod"
	"github.com/datapower-operator/datapower-operator/test/lib/env"
)

// WatchOutage returns a value that becomes true if a change of a pod leaves no gateway that serves.
func (s *Service) WatchOutage() *atomic.Bool {
	s.Helper()
	pods, err := env.Client(s, s.Config).Watch(s.Context(), &corev1.PodList{}, client.InNamespace(s.Namespace),
		&client.ListOptions{Raw: &metav1.ListOptions{ResourceVersion: "0"}})
	require.NoError(s, err)
	wasDown := &atomic.Bool{}
	go func() {
		serving := map[string]bool{}
		for event := range pods.ResultChan() {
			if pod, isPod := event.Object.(*corev1.Pod); isPod {
				if delete(serving, pod.Name); event.Type != watch.Deleted && gatewaypod.Serves(pod) {
					serving[pod.Name] = true
				}
				wasDown.CompareAndSwap(false, len(serving) == 0)
			}
		}
	}()
	return wasDown
}
