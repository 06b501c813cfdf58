// SPDX-License-Identifier: Apache-2.0

//go:build slow

package oda_test

import (
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/util/yaml"

	"github.com/datapower-operator/datapower-operator/api/internal/crdtest"
	"github.com/datapower-operator/datapower-operator/api/oda/legacy"
)

const crds = "../../config/crd/oda/"

func exposedAPI(t *testing.T, version, fields string) *unstructured.Unstructured {
	t.Helper()
	u := &unstructured.Unstructured{}
	require.NoError(t, yaml.Unmarshal([]byte(`
apiVersion: oda.tmforum.org/`+version+`
kind: ExposedAPI
metadata: {name: a, namespace: components}
spec: {name: a, apiType: openapi, implementation: s, path: /p, port: 8080, `+fields+`}`), &u.Object))
	return u
}

func TestEveryVersionTakesEveryShapeOfSpecificationAndKeepsWhatItDoesNotDeclare(t *testing.T) {
	d := crdtest.Load(t, crds+"bases/oda.tmforum.org_exposedapis.yaml")
	for _, version := range []string{"v1", "v1beta4", "v1beta3"} {
		for _, specification := range []string{`[https://x]`, `[{url: https://x, version: v4}]`, `{url: https://x, version: v4}`, `https://x`} {
			in := exposedAPI(t, version, "apiSDO: TMForum, hostname: h, apiKeyVerification: {enabled: true, more: 1}, specification: "+specification)
			require.NoError(t, unstructured.SetNestedMap(in.Object, map[string]any{
				"apiStatus": map[string]any{"url": "https://x", "name": "a"}, "kopf": map[string]any{"progress": "x"},
			}, "status"))
			decoded, unknown := d.Decode(t, in)
			assert.Empty(t, unknown)
			assert.Equal(t, in.Object, decoded.Object)
			_, refused := d.Create(t, in)
			assert.Empty(t, refused, "%s %s", version, specification)
		}
	}
}

func TestRequiredFieldsAreUpstreams(t *testing.T) {
	d := crdtest.Load(t, crds+"bases/oda.tmforum.org_exposedapis.yaml")
	for _, field := range []string{"name", "apiType", "implementation", "path", "port"} {
		in := exposedAPI(t, "v1", "")
		unstructured.RemoveNestedField(in.Object, "spec", field)
		_, refused := d.Create(t, in)
		require.Len(t, refused, 1)
		assert.Equal(t, "spec."+field, refused[0].Field)
	}
	_, refused := d.Create(t, exposedAPI(t, "v1", "apiType: grpc"))
	assert.NotEmpty(t, refused)
}

func TestEveryVersionOfTheOldKindsTakesWhatWasInUse(t *testing.T) {
	for file, kind := range map[string]string{"apis": "API", "lowercaseapis": "api"} {
		d := crdtest.Load(t, crds+"legacy/"+file+".yaml")
		want := legacy.Versions
		if kind == "api" {
			want = legacy.LowercaseVersions
		}
		var served []string
		for _, v := range d.CRD.Spec.Versions {
			served = append(served, v.Name)
			in := exposedAPI(t, v.Name, "apitype: openapi, specification: https://x")
			in.SetKind(kind)
			unstructured.RemoveNestedField(in.Object, "spec", "apiType")
			decoded, unknown := d.Decode(t, in)
			assert.Empty(t, unknown)
			assert.Equal(t, in.Object, decoded.Object)
		}
		assert.Equal(t, want, served)
	}
}
