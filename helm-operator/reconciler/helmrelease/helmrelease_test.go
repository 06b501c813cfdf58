package helmrelease

import (
	"crypto/rand"
	"os"
	"path/filepath"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	"helm.sh/helm/v3/pkg/release"
	"helm.sh/helm/v3/pkg/storage"
	"helm.sh/helm/v3/pkg/storage/driver"
	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime"

	"github.com/datapower-operator/datapower-operator/helm-operator/render"
	"github.com/datapower-operator/datapower-operator/test/lib/fakecore"
)

var noon = time.Date(2026, 1, 2, 12, 0, 0, 0, time.UTC)

// recorded is the release of Demo prod/gw with these objects as Helm reads it from the operator's Secret.
func recorded(t *testing.T, manifest string) *release.Release {
	t.Helper()
	dir := t.TempDir()
	require.NoError(t, os.WriteFile(filepath.Join(dir, "Chart.yaml"), []byte("{apiVersion: v2, name: demo, version: 1.2.3}"), 0o600))
	chart, err := render.Load(dir)
	require.NoError(t, err)
	cr := &unstructured.Unstructured{Object: map[string]any{"kind": "Demo"}}
	cr.SetNamespace("prod")
	cr.SetName("gw")
	cr.SetGeneration(7)
	objects, err := render.Parse(manifest)
	require.NoError(t, err)

	rendered := render.Result{Objects: objects, Notes: "Call us.", Values: map[string]any{"replicas": int64(3)}}
	rel, err := Of(cr, chart, rendered, noon)
	require.NoError(t, err)
	record, err := secretOf(rel)
	require.NoError(t, err)
	secret := &corev1.Secret{}
	require.NoError(t, runtime.DefaultUnstructuredConverter.FromUnstructured(record.Object, secret))
	assert.LessOrEqual(t, len(secret.Data["release"]), corev1.MaxSecretSize)
	secrets := fakecore.NewClientset(secret).CoreV1().Secrets("prod")
	got, err := storage.Init(driver.NewSecrets(secrets)).Get("gw", 7)
	require.NoError(t, err)
	return got
}

func TestHelmReadsTheRecordOfARelease(t *testing.T) {
	got := recorded(t, "{kind: ConfigMap, metadata: {name: a}}\n---\n{kind: Service, metadata: {name: b, annotations: {note: x}}}\n")
	assert.Equal(t, release.StatusDeployed, got.Info.Status)
	assert.True(t, noon.Equal(got.Info.LastDeployed.Time))
	assert.Equal(t, "Managed by datapower-operator: edit the Demo", got.Info.Description)
	assert.Equal(t, "Call us.", got.Info.Notes)
	assert.Equal(t, "demo-1.2.3", got.Chart.Metadata.Name+"-"+got.Chart.Metadata.Version)
	assert.Equal(t, map[string]any{"replicas": float64(3)}, got.Config)

	objects, err := render.Parse(got.Manifest)
	require.NoError(t, err)
	require.Len(t, objects, 2)
	assert.Equal(t, map[string]string{"helm.sh/resource-policy": "keep"}, objects[0].GetAnnotations(), "'helm uninstall' must delete no object")
	assert.Equal(t, map[string]string{"helm.sh/resource-policy": "keep", "note": "x"}, objects[1].GetAnnotations())
}

func TestAReleaseThatIsTooLargeForASecretIsRecordedWithoutItsManifest(t *testing.T) {
	var random strings.Builder // which does not compress
	for random.Len() < 3<<20 {
		random.WriteString(rand.Text())
	}
	got := recorded(t, "{kind: ConfigMap, metadata: {name: a}, data: {key: "+random.String()+"}}")
	assert.Equal(t, "demo", got.Chart.Metadata.Name)
	assert.Contains(t, got.Manifest, "too large")
	objects, err := render.Parse(got.Manifest)
	require.NoError(t, err)
	assert.Empty(t, objects)
}

func TestTheRecordKeepsUsersText(t *testing.T) {
	const manifest = `{kind: ConfigMap, metadata: {name: a}, data: {a: "yes", b: "010", c: "1e3", d: "\x7f\x01\ufeff\x85", e: " x\n\n", "on": ""}}`
	want, err := render.Parse(manifest)
	require.NoError(t, err)
	got, err := render.Parse(recorded(t, manifest).Manifest)
	require.NoError(t, err)
	require.Len(t, got, 1)
	assert.Equal(t, want[0].Object["data"], got[0].Object["data"])
}

func TestARevisionThatInheritsTheLabelsOfARecordIsTheUsers(t *testing.T) {
	for metadata, want := range map[string]bool{
		`labels: {version: "3", RECORD: "3"}`:                             false,
		`labels: {version: "3", RECORD: "3", modifiedAt: "1"}`:            false, // Helm has superseded the record.
		`labels: {version: "4", RECORD: "3", createdAt: "1"}`:             true,
		`labels: {version: "3"}`:                                          false, // 0.2.0 wrote this record.
		`labels: {version: "4", createdAt: "1"}`:                          true,
		`labels: {version: "4", modifiedAt: "1"}`:                         true,
		`labels: {createdAt: "1"}, ownerReferences: [{controller: true}]`: false, // 0.1.0 wrote this record.
	} {
		objects, err := render.Parse("{kind: Secret, metadata: {name: a, " +
			strings.ReplaceAll(metadata, "RECORD", recordLabel) + "}}")
		require.NoError(t, err)
		assert.Equal(t, want, isUsers(objects[0]), metadata)
	}
}
