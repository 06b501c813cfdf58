package mustgather

import (
	"context"
	"io"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/runtime"
	clocktesting "k8s.io/utils/clock/testing"
	ctrl "sigs.k8s.io/controller-runtime"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/client/fake"

	"github.com/datapower-operator/datapower-operator/api/datapower"
	"github.com/datapower-operator/datapower-operator/api/datapower/v1beta1"
)

func TestAnArchiveIsUploadedOnceWithTheSecretOfItsNamespace(t *testing.T) {
	scheme := runtime.NewScheme()
	require.NoError(t, corev1.AddToScheme(scheme))
	require.NoError(t, v1beta1.AddToScheme(scheme))
	credentials := func(namespace string) *corev1.Secret {
		return &corev1.Secret{
			ObjectMeta: metav1.ObjectMeta{Namespace: namespace, Name: "bucket"},
			Data:       map[string][]byte{"accessID": []byte("id"), "secretKey": []byte("of " + namespace + "\n")},
		}
	}
	m := gather(datapower.ReasonCollected)
	m.UID = "u"
	m.Spec.RemoteStoragePolicy = &v1beta1.RemoteStoragePolicy{DeleteOnUpload: true, S3: &v1beta1.S3Storage{AccessKey: "bucket"}}
	store := &Store{Folder: t.TempDir(), Clock: clocktesting.NewFakePassiveClock(now)}
	expires := metav1.NewTime(now.Add(time.Hour))
	_, err := store.create(m.UID, fileNameOf(m, now), time.Hour, writing("hello"))
	require.NoError(t, err)
	m.Status.Available = []v1beta1.AvailableArchive{{FileName: fileNameOf(m, now), ExpiresAt: expires}}

	api := fake.NewClientBuilder().WithScheme(scheme).WithStatusSubresource(m).WithObjects(m, credentials("other")).Build()
	var sent []string
	r := &Reconciler{Client: api, Live: api, Store: store, Clock: store.Clock, Upload: func(_ context.Context, to Bucket, _ string, content io.Reader, _ int64) (string, error) {
		text, err := io.ReadAll(content)
		sent = append(sent, to.SecretKey+": "+string(text))
		return "s3://support/a", err
	}}
	status := func() v1beta1.DataPowerMustGatherStatus {
		_, err := r.Reconcile(t.Context(), ctrl.Request{NamespacedName: client.ObjectKeyFromObject(m)})
		require.NoError(t, err)
		require.NoError(t, api.Get(t.Context(), client.ObjectKeyFromObject(m), m))
		return m.Status
	}
	assert.Equal(t, &v1beta1.UploadStatus{Error: errCredentials.Error()}, status().UploadStatus)
	require.NoError(t, api.Create(t.Context(), credentials("ns")))
	for range 2 {
		after := status()
		assert.Equal(t, &v1beta1.UploadStatus{Complete: true, URI: "s3://support/a"}, after.UploadStatus)
		assert.Empty(t, after.Available)
		assert.Equal(t, datapower.ReasonArchiveUploaded, after.Expired[0].Reason)
		assert.False(t, store.has(m.UID, after.Expired[0].FileName))
		assert.Equal(t, []string{"of ns: hello"}, sent)
	}
}
