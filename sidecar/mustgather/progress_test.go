// SPDX-License-Identifier: Apache-2.0

package mustgather

import (
	"context"
	"errors"
	"io"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	ctrl "sigs.k8s.io/controller-runtime"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/client/fake"

	"github.com/datapower-operator/datapower-operator/api/datapower"
	"github.com/datapower-operator/datapower-operator/api/datapower/v1beta1"
	"github.com/datapower-operator/datapower-operator/api/datapower/v1beta3"
	"github.com/datapower-operator/datapower-operator/sidecar/internal/progress/progresstest"
)

// judged reconciles a DataPowerMustGather and checks the verdict of kstatus. It also checks that another reconcile
// writes nothing, and returns when the next reconcile is due.
func (c *collecting) judged(m *v1beta1.DataPowerMustGather, status, situation string) time.Duration {
	c.Helper()
	first, result := c.reconcile(m)
	assert.Equal(c, status, progresstest.Status(c.T, first), situation)
	second, _ := c.reconcile(m)
	assert.Equal(c, first.ResourceVersion, second.ResourceVersion, "%s: the status was written again", situation)
	return result.RequeueAfter
}

func TestKstatusWaitsForTheArchiveAndItsUpload(t *testing.T) {
	m := asked("ns", "case")
	m.CreationTimestamp, m.Status.ObservedGeneration = metav1.Now(), -1
	m.Spec.ServiceName = "late"
	m.Spec.RemoteStoragePolicy = &v1beta1.RemoteStoragePolicy{S3: &v1beta1.S3Storage{AccessKey: "bucket"}}
	c := newCollecting(t, m, &corev1.Secret{
		ObjectMeta: metav1.ObjectMeta{Namespace: "ns", Name: "bucket"},
		Data:       map[string][]byte{keyAccessID: []byte("id"), keySecretKey: []byte("key")},
	})
	wait := c.judged(m, "InProgress", "the service may still follow")
	c.clock.SetTime(c.clock.Now().Add(wait))
	c.judged(m, "Failed", "the service has not followed")

	var during []string
	c.during = func(m *v1beta1.DataPowerMustGather) { during = append(during, progresstest.Status(t, m)) }
	failure := errors.New("the bucket does not exist")
	c.Upload = func(ctx context.Context, _ Bucket, _ string, _ io.Reader, _ int64) (string, error) {
		uploading := &v1beta1.DataPowerMustGather{}
		require.NoError(t, c.Live.Get(ctx, client.ObjectKeyFromObject(m), uploading))
		c.during(uploading)
		return "s3://bucket", failure
	}
	service := &v1beta3.DataPowerService{ObjectMeta: metav1.ObjectMeta{Namespace: "ns", Name: "late"}}
	require.NoError(t, c.Client.Create(t.Context(), service))
	c.judged(m, "Failed", "the upload fails")
	assert.Equal(t, []string{"InProgress", "InProgress"}, during[:2], "during the collection and the first upload")

	failure = nil
	c.judged(m, "Current", "the archive is uploaded")
	c.clock.SetTime(c.clock.Now().Add(2 * defaultRetention))
	c.judged(m, "Current", "the archive has expired")
}

func TestKstatusJudgesAMustGatherOfAnEarlierRelease(t *testing.T) {
	finished, refused := asked("ns", "finished"), asked("ns", "refused")
	set(&finished.Status, 1, metav1.ConditionTrue, datapower.ReasonCollected, "")
	finished.Status.Expired, finished.Status.ExpiredCount = []v1beta1.ExpiredArchive{{FileName: prefixOf(finished)}}, 1
	set(&refused.Status, 1, metav1.ConditionFalse, datapower.ReasonCollectionInterrupted, "")
	c := newCollecting(t, finished, refused)
	c.judged(finished, "Current", "the archive was collected")
	after, _ := c.reconcile(finished)
	assert.Equal(t, finished.ResourceVersion, after.ResourceVersion, "a finished resource is not written")
	c.judged(refused, "Failed", "the collection was interrupted")
}

func TestKstatusAcceptsAManagerWhileItsServiceExists(t *testing.T) {
	c := newCollecting(t)
	m := &v1beta1.DataPowerMustGatherManager{
		ObjectMeta: metav1.ObjectMeta{Namespace: "ns", Name: "manager", Generation: 1, CreationTimestamp: metav1.Now()},
		Spec:       v1beta1.DataPowerMustGatherManagerSpec{ServiceName: "gw"},
		Status:     v1beta1.DataPowerMustGatherManagerStatus{ObservedGeneration: -1},
	}
	api := fake.NewClientBuilder().WithScheme(c.Client.Scheme()).WithStatusSubresource(m).WithObjects(m).Build()
	w := &Watcher{Client: api, Live: api, Clock: c.clock}
	request := ctrl.Request{NamespacedName: client.ObjectKeyFromObject(m)}
	judged := func(status, situation string) (wait time.Duration) {
		var versions [2]string
		for at := range versions {
			result, err := w.Reconcile(t.Context(), request)
			require.NoError(t, err)
			require.NoError(t, api.Get(t.Context(), request.NamespacedName, m))
			versions[at], wait = m.ResourceVersion, result.RequeueAfter
		}
		assert.Equal(t, status, progresstest.Status(t, m), situation)
		assert.Equal(t, versions[0], versions[1], "%s: the status was written again", situation)
		return wait
	}
	c.clock.SetTime(c.clock.Now().Add(judged("InProgress", "the service may still follow")))
	assert.Zero(t, judged("Failed", "the service has not followed"))

	service := &v1beta3.DataPowerService{ObjectMeta: metav1.ObjectMeta{Namespace: "ns", Name: "gw"}}
	require.NoError(t, api.Create(t.Context(), service))
	assert.Equal(t, []ctrl.Request{request}, w.watching(t.Context(), service))
	assert.Zero(t, judged("Current", "the service exists"))
}
