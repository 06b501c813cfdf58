//go:build slow

// Package node_test runs a pod on the real node of test/cluster. The test needs root. Run it with make test-node.
package node_test

import (
	"context"
	"fmt"
	"os"
	"path/filepath"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	"go.uber.org/goleak"
	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/api/resource"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/client-go/kubernetes"

	"github.com/datapower-operator/datapower-operator/test/cluster"
	"github.com/datapower-operator/datapower-operator/test/cluster/binaries"
	"github.com/datapower-operator/datapower-operator/test/cluster/node"
	"github.com/datapower-operator/datapower-operator/test/lib/env"
)

const (
	// eventually is how long the test waits for what must happen, and tick is how often the test looks.
	eventually = time.Minute
	tick       = 20 * time.Millisecond
)

// TestMain also runs the node's processes, for which the cluster starts this test binary again.
func TestMain(m *testing.M) {
	if node.Handles(os.Args[1:]) {
		fmt.Println(node.Run(os.Args[1:]))
		os.Exit(1)
	}
	goleak.VerifyTestMain(m)
}

// startRealNode starts a cluster with a real node in a short directory (sockets have short paths); this test binary is the node.
func startRealNode(t *testing.T) *cluster.Cluster {
	t.Helper()
	dir, err := os.MkdirTemp("", "node-")
	require.NoError(t, err)
	t.Cleanup(func() { assert.NoError(t, os.RemoveAll(dir)) })
	require.NoError(t, node.Check(cluster.NodeIn(dir)))
	programs, err := binaries.Find(binaries.RealNode()...)
	require.NoError(t, err)
	return env.StartCluster(t, cluster.Options{Dir: dir, BinDir: programs, RealNode: true})
}

// TestARealNodeRunsPods: the pod's only container does nothing, but it has an address, a volume with files, and the API server reaches
// the kubelet for its log.
func TestARealNodeRunsPods(t *testing.T) {
	c := startRealNode(t)
	client, err := kubernetes.NewForConfig(c.RESTConfig())
	require.NoError(t, err)
	ctx := context.Background()
	claim := &corev1.PersistentVolumeClaim{
		ObjectMeta: metav1.ObjectMeta{Name: "data"},
		Spec: corev1.PersistentVolumeClaimSpec{
			AccessModes: []corev1.PersistentVolumeAccessMode{corev1.ReadWriteOnce},
			Resources:   corev1.VolumeResourceRequirements{Requests: corev1.ResourceList{corev1.ResourceStorage: resource.MustParse("1Mi")}},
		},
	}
	_, err = client.CoreV1().PersistentVolumeClaims("default").Create(ctx, claim, metav1.CreateOptions{})
	require.NoError(t, err)
	pod := &corev1.Pod{
		ObjectMeta: metav1.ObjectMeta{Name: "idle"},
		Spec: corev1.PodSpec{
			Containers: []corev1.Container{{
				Name: "idle", Image: "localhost/pause:1", ImagePullPolicy: corev1.PullNever,
				VolumeMounts: []corev1.VolumeMount{{Name: "data", MountPath: "/data"}},
			}},
			Volumes: []corev1.Volume{{Name: "data", VolumeSource: corev1.VolumeSource{
				PersistentVolumeClaim: &corev1.PersistentVolumeClaimVolumeSource{ClaimName: "data"},
			}}},
		},
	}
	_, err = client.CoreV1().Pods("default").Create(ctx, pod, metav1.CreateOptions{})
	require.NoError(t, err)
	require.EventuallyWithT(t, func(t *assert.CollectT) {
		found, err := client.CoreV1().Pods("default").Get(ctx, "idle", metav1.GetOptions{})
		require.NoError(t, err)
		require.Equal(t, corev1.PodRunning, found.Status.Phase, "%v", found.Status)
		assert.Contains(t, found.Status.PodIP, "10.244.1.")
		assert.Equal(t, node.Name, found.Spec.NodeName)
	}, eventually, tick)
	_, err = client.CoreV1().Pods("default").GetLogs("idle", &corev1.PodLogOptions{}).DoRaw(ctx)
	require.NoError(t, err)
	bound, err := client.CoreV1().PersistentVolumeClaims("default").Get(ctx, "data", metav1.GetOptions{})
	require.NoError(t, err)
	assert.DirExists(t, filepath.Join(c.Dir(), "run", "volumes", bound.Spec.VolumeName))

	id, err := node.Process(cluster.NodeIn(c.Dir()))
	require.NoError(t, err)
	require.NoError(t, c.Stop())
	assert.Eventually(t, func() bool {
		_, err := os.Stat(fmt.Sprintf("/proc/%d", id))
		return os.IsNotExist(err)
	}, eventually, tick, "the first process of the node's namespaces, which is gone after all others")
	roots, err := os.ReadFile(filepath.Join(cluster.NodeIn(c.Dir()), "cgroups"))
	require.NoError(t, err)
	require.NotEmpty(t, roots)
	for root := range strings.SplitSeq(string(roots), "\n") {
		assert.NoDirExists(t, root)
	}
}
