// SPDX-License-Identifier: Apache-2.0

package status

import (
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/client/fake"
	"sigs.k8s.io/controller-runtime/pkg/reconcile"

	"github.com/datapower-operator/datapower-operator/api/datapower"
	"github.com/datapower-operator/datapower-operator/internal/rollout/traffic"
)

func TestOrphansKeepAServiceAvailable(t *testing.T) {
	for name, change := range map[string]func(*Input){
		"the Service selects all gateways": func(*Input) {},
		"the Service selects their revision": func(in *Input) {
			in.Record.Arranged = &traffic.Arrangement{Selected: "gw-new"}
		},
		"the stop annotation has no effect yet": func(in *Input) {
			in.Service.Annotations = map[string]string{datapower.StopAnnotation: "true"}
		},
	} {
		in := healthy(t, serves(0, "gw-new"), change)
		in.StatefulSet, in.Pods, in.Orphans = nil, nil, in.Pods[:1]
		assert.Equal(t, "True GatewaysReady: 1 of 3 gateways are ready", computed(Compute(in), "Available"), name)
	}
}

func TestNeitherAStrangerNorThePodOfADeletedStatefulSetIsAnOrphan(t *testing.T) {
	in := healthy(t, serves(0, "gw-new"))
	orphan := in.Pods[0].DeepCopy()
	orphan.Namespace, orphan.Labels = in.Service.Namespace, map[string]string{datapower.ServiceLabel: "gw"}
	orphan.OwnerReferences = nil
	doomed := orphan.DeepCopy()
	doomed.Name = "gw-1"
	doomed.OwnerReferences = []metav1.OwnerReference{{Kind: "StatefulSet", UID: "deleted", Controller: new(true)}}
	stranger := orphan.DeepCopy()
	stranger.Name = "stranger-0"
	in.StatefulSet, in.Pods = nil, nil

	reporter := &Reporter{Cached: fake.NewClientBuilder().WithObjects(orphan, doomed, stranger).Build()}
	orphans, err := reporter.findOrphans(t.Context(), in)
	require.NoError(t, err)
	assert.Equal(t, []string{"gw-0"}, podNames(orphans))
}

// A request without a name would stand for all services of the namespace.
func TestOnlyAPodWithTheLabelOfAServiceCausesAReconcile(t *testing.T) {
	other := &corev1.Pod{Namespace: "shop"}
	orphan := &corev1.Pod{Namespace: "shop", Labels: map[string]string{datapower.ServiceLabel: "gw"}}
	service := []reconcile.Request{{NamespacedName: client.ObjectKey{Namespace: "shop", Name: "gw"}}}
	assert.Empty(t, podChanged(nil, other))
	assert.Equal(t, service, podChanged(orphan, orphan))
	assert.Equal(t, service, podChanged(orphan, other))
	assert.Equal(t, service, podChanged(orphan, nil))
}
