// SPDX-License-Identifier: Apache-2.0

package verifier

import (
	"testing"

	"github.com/stretchr/testify/assert"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/client/fake"
)

func TestARejectionNamesTheVolumeThatIsNotMounted(t *testing.T) {
	ofCanary := func(client.Object) []string { return []string{"canary"} }
	events := fake.NewClientBuilder().WithIndex(&corev1.Event{}, "involvedObject.uid", ofCanary).WithObjects(
		&corev1.Event{ObjectMeta: metav1.ObjectMeta{Name: "a"}, Reason: "FailedMount", Message: `volume "keys"`},
		&corev1.Event{ObjectMeta: metav1.ObjectMeta{Name: "b"}, Reason: "Scheduled", Message: "assigned"},
	).Build()
	pod := &corev1.Pod{ObjectMeta: metav1.ObjectMeta{UID: "canary"}}
	pod.Status.Conditions = []corev1.PodCondition{{Type: corev1.PodReadyToStartContainers, Status: "False"}}
	assert.Equal(t, `the gateway cannot start: volume "keys"`, volumeFailure(t.Context(), events, pod))
	pod.Status.Conditions[0].Status = "True"
	assert.Empty(t, volumeFailure(t.Context(), events, pod), "a later attempt has mounted the volume")
}
