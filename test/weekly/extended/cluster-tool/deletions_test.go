// SPDX-License-Identifier: Apache-2.0

//go:build extended

package cluster_test

import (
	"testing"

	"github.com/stretchr/testify/require"
	corev1 "k8s.io/api/core/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/datapower-operator/datapower-operator/test/cluster"
	"github.com/datapower-operator/datapower-operator/test/lib/env"
)

func TestASimulatedNodeDeletesOnlyTerminatingPods(t *testing.T) {
	c, ctx := env.StartCluster(t, cluster.Options{Nodes: 1}), t.Context()
	config, err := c.RESTConfigFor("kwok", "system:masters")
	require.NoError(t, err)
	pods, asNode := client(t, c.RESTConfig()).CoreV1().Pods("default"), client(t, config).CoreV1().Pods("default")
	_, err = pods.Create(ctx, &corev1.Pod{
		ObjectMeta: metav1.ObjectMeta{Name: "web-0"},
		Spec:       corev1.PodSpec{NodeName: "node-1", Containers: []corev1.Container{{Name: "web", Image: "web"}}},
	}, metav1.CreateOptions{})
	require.NoError(t, err)
	dryRun := metav1.DeleteOptions{DryRun: []string{metav1.DryRunAll}}
	require.Eventually(t, func() bool {
		return apierrors.IsInvalid(asNode.Delete(ctx, "web-0", dryRun))
	}, eventually, tick)

	require.NoError(t, pods.Delete(ctx, "web-0", metav1.DeleteOptions{}))
	require.Eventually(t, func() bool {
		_, err := pods.Get(ctx, "web-0", metav1.GetOptions{})
		return apierrors.IsNotFound(err)
	}, eventually, tick)
}
