package mustgather

import (
	"bytes"
	"compress/gzip"
	"context"
	"crypto/x509"
	"io"
	"io/fs"
	"net/http"
	"net/http/httptest"
	"os"
	"strings"
	"sync/atomic"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	appsv1 "k8s.io/api/apps/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/utils/clock"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/datapower-operator/datapower-operator/api/datapower/v1beta1"
	"github.com/datapower-operator/datapower-operator/api/datapower/v1beta3"
)

func TestAnUploadFollowsNoRedirect(t *testing.T) {
	for _, status := range []int{301, 302, 303, 307, 308} {
		var redirected, followed atomic.Bool
		server := httptest.NewTLSServer(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
			if r.URL.Path == "/elsewhere" {
				followed.Store(true)
				return
			}
			redirected.Store(true)
			http.Redirect(w, r, "/elsewhere", status)
		}))
		t.Cleanup(server.Close)
		uploader := Uploader{Roots: x509.NewCertPool()}
		uploader.Roots.AddCert(server.Certificate())
		to := Bucket{AccessID: "id", SecretKey: "key", S3Storage: v1beta1.S3Storage{
			Endpoint: server.URL, BucketName: "support", Region: "eu", ForcePathStyle: true,
		}}

		_, err := uploader.Upload(t.Context(), to, "a.tar.gz", strings.NewReader("hello"), 5)
		require.Error(t, err, status)
		assert.True(t, redirected.Load(), status)
		assert.False(t, followed.Load(), status)
	}
}

func TestOnlyAnArchiveOfTheOperatorsNamespaceHasTheOperatorsObjects(t *testing.T) {
	for namespace, want := range map[string]bool{"ns": false, "system": true} {
		r := withPassword(t)
		r.Live = operatorDeployment{r.Live}
		r.Namespace, r.Clock = "system", clock.RealClock{}
		r.Store = &Store{Folder: t.TempDir(), Clock: r.Clock}
		m := gather("")
		m.Namespace, m.UID = namespace, "u"
		service := &v1beta3.DataPowerService{ObjectMeta: metav1.ObjectMeta{Namespace: namespace, Name: "gw"}}

		_, _, err := r.archive(t.Context(), m, service)
		require.NoError(t, err)

		folder := os.DirFS(r.Store.Folder)
		archives, err := fs.Glob(folder, "*/*.tar.gz")
		require.NoError(t, err)
		require.Len(t, archives, 1)
		packed, err := fs.ReadFile(folder, archives[0])
		require.NoError(t, err)
		unpacked, err := gzip.NewReader(bytes.NewReader(packed))
		require.NoError(t, err)
		content, err := io.ReadAll(unpacked)
		require.NoError(t, err)
		assert.Equal(t, want, strings.Contains(string(content), "deployment/datapower-operator"), namespace)
	}
}

// operatorDeployment is a cluster in which each list of Deployments has the operator's Deployment.
type operatorDeployment struct{ client.Reader }

func (c operatorDeployment) List(ctx context.Context, list client.ObjectList, opts ...client.ListOption) error {
	deployments, ok := list.(*unstructured.UnstructuredList)
	if !ok || !strings.HasPrefix(deployments.GetKind(), "Deployment") {
		return c.Reader.List(ctx, list, opts...)
	}
	deployment := unstructured.Unstructured{}
	deployment.SetGroupVersionKind(appsv1.SchemeGroupVersion.WithKind("Deployment"))
	deployment.SetNamespace("system")
	deployment.SetName("datapower-operator")
	deployments.Items = []unstructured.Unstructured{deployment}
	return nil
}
