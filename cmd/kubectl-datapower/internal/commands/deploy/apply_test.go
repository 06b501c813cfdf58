// SPDX-License-Identifier: Apache-2.0

package deploy

import (
	"io"
	"net/http"
	"net/http/httptest"
	"os"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/api/meta"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/cli-runtime/pkg/genericclioptions"
	"k8s.io/cli-runtime/pkg/genericiooptions"
	"k8s.io/client-go/rest"
	"sigs.k8s.io/yaml"
)

func objectOf(t *testing.T, text string) object {
	t.Helper()
	u := &unstructured.Unstructured{}
	require.NoError(t, yaml.Unmarshal([]byte(text), u))
	return object{Unstructured: u}
}

func TestOnlyAConfigMapThatEqualsTheLiveOneCountsAsApplied(t *testing.T) {
	stored := &corev1.ConfigMap{Data: map[string]string{"a": "b"}}
	stored.Name = "files"
	stored.Labels = map[string]string{"c": "d"}
	stored.Annotations = map[string]string{corev1.LastAppliedConfigAnnotation: "{}"}
	live := configMaps{"files": stored}
	for fields, want := range map[string]bool{
		"metadata: {name: files, labels: {c: d}}, data: {a: b}":                      true,
		"metadata: {name: other, labels: {c: d}}, data: {a: b}":                      false,
		"metadata: {name: files, labels: {c: d}}, data: {a: edited}":                 false,
		"metadata: {name: files}, data: {a: b}":                                      false,
		"metadata: {name: files, labels: {c: d}, annotations: {e: f}}, data: {a: b}": false,
		"metadata: {name: files, labels: {c: d}, finalizers: [g]}, data: {a: b}":     false,
		"metadata: {name: files, labels: {c: d}}, data: {a: b}, immutable: true":     false,
		"metadata: {name: files, labels: {c: d}}, data: {a: b}, dta: {}":             false,
	} {
		assert.Equal(t, want, live.hasContentOf(objectOf(t, "{apiVersion: v1, kind: ConfigMap, "+fields+"}")), fields)
	}
}

func TestAnOlderVersionDiffersOnlyInTheHash(t *testing.T) {
	built := []object{
		objectOf(t, "{apiVersion: v1, kind: ConfigMap, metadata: {name: files-4444444444}}"),
		objectOf(t, "{apiVersion: v1, kind: Secret, metadata: {name: keys-4444444444}}"),
	}
	live := configMaps{
		"files-2222222222": nil, "files-4444444444": nil, "files": nil, "files-production": nil,
		"files-dev-2222222222": nil, "keys-2222222222": nil,
	}
	assert.Equal(t, []string{"files-2222222222"}, olderVersions(live, built))
}

// causeIn depends on the wording of kubectl, so this test runs kubectl's code.
func TestAFailedApplyQuotesNoObject(t *testing.T) {
	const refusal = `{"apiVersion": "v1", "kind": "Status", "status": "Failure", "code": 422, "message": "no, thanks"}`
	for lastApplied, want := range map[string]string{"{}": "no, thanks", "damaged": "invalid JSON document"} {
		server := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
			w.Header().Set("Content-Type", "application/json")
			body := `{"apiVersion": "v1", "kind": "Secret", "data": {"a": "b2xk"}, "metadata": {"name": "keys", ` +
				`"annotations": {"` + corev1.LastAppliedConfigAnnotation + `": "` + lastApplied + `"}}}`
			if r.Method != http.MethodGet {
				w.WriteHeader(http.StatusUnprocessableEntity)
				body = refusal
			}
			_, _ = io.WriteString(w, body)
		}))
		t.Cleanup(server.Close)
		secret := objectOf(t, "{apiVersion: v1, kind: Secret, metadata: {name: keys}, data: {a: bmV3}}")
		secret.SetNamespace("prod")
		secret.mapping = &meta.RESTMapping{
			Resource: corev1.SchemeGroupVersion.WithResource("secrets"), GroupVersionKind: secret.GroupVersionKind(),
			Scope: meta.RESTScopeNamespace,
		}
		flags := genericclioptions.NewConfigFlags(false)
		flags.KubeConfig = new(os.DevNull)
		flags.APIServer = &server.URL
		to := target{Config: &rest.Config{Host: server.URL}}
		to.options.IOStreams = genericiooptions.NewTestIOStreamsDiscard()
		to.options.Target.Flags = flags

		err := to.apply(nil, []object{secret})
		assert.EqualError(t, err, "the API server refuses Secret prod/keys: "+want)
	}
}
