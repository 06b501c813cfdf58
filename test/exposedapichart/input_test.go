// SPDX-License-Identifier: Apache-2.0

package exposedapichart_test

import (
	"maps"
	"regexp"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"

	"github.com/datapower-operator/datapower-operator/helm-operator/render"
)

func TestAHostnameThatNoURLOrRouteCanHaveIsRefused(t *testing.T) {
	b := newBench(t)
	for _, hostFromSpec := range []string{"false", "true"} {
		t.Setenv("APIOPERATORISTIO_HOSTFROMSPEC", hostFromSpec)
		for hostname, isValid := range map[string]bool{
			"API.example.com": true, "localhost": true, "10.1.2.3": true, "2001:db8::1": true,
			"a.example.com:8443": hostFromSpec == "false", "[2001:db8::1]:8443": hostFromSpec == "false",
			"https://a.example.com": false, "a.example.com/v4": false, "a.*.com": false, "a b": false,
			"a.example.com:65536": false, "user@a.example.com": false, "*.example.com": true, "*": true,
		} {
			_, err := b.render(api1(t, "hostname: '"+hostname+"'"), served, nil)
			if isValid {
				require.NoError(t, err, hostname)
				continue
			}
			require.ErrorIs(t, err, render.ErrRefused, hostname)
			assert.ErrorContains(t, err, "spec.hostname", hostname)
		}
	}
}

func TestCORSHasTheShortestMaxAgeForZeroAndMatchesWildcardOrigins(t *testing.T) {
	b := newBench(t)
	t.Setenv("APIOPERATORISTIO_CORS", "true")
	const cors = "CORS: {enabled: true, allowOrigins: 'https://*.example.com', handlePreflightRequests: {maxAge: 0}}"
	objects, err := b.render(api1(t, cors), served, nil)
	require.NoError(t, err)
	rules, _, _ := unstructured.NestedSlice(objects[0].Object, "spec", "http")
	policy := rules[0].(map[string]any)["corsPolicy"].(map[string]any)
	assert.Equal(t, "1s", policy["maxAge"])
	pattern := regexp.MustCompile("^" + policy["allowOrigins"].([]any)[0].(map[string]any)["regex"].(string) + "$")
	for origin, want := range map[string]bool{
		"https://a.example.com": true, "https://a.b.example.com": true, "https://example.com": false,
		"http://a.example.com": false, "https://a.example.com.org": false, "https://aexample.com": false,
	} {
		assert.Equal(t, want, pattern.MatchString(origin), origin)
	}
	for _, origin := range []string{"https://*", "https://*.com", "*.example.com", "https://a*.example.com"} {
		_, err = b.render(api1(t, "CORS: {enabled: true, allowOrigins: '"+origin+"'}"), served, nil)
		assert.ErrorContains(t, err, "spec.CORS.allowOrigins", origin)
	}
}

func TestTrackingLabelsAreNotCopied(t *testing.T) {
	kept := map[string]string{
		"release": "prometheus", "app.kubernetes.io/instance": "a", "my.tanka.dev/environment": "a",
	}
	labels := map[string]string{
		"applyset.kubernetes.io/part-of": "a", "argocd.argoproj.io/instance": "a", "kapp.k14s.io/app": "1",
		"kustomize.toolkit.fluxcd.io/name": "a", "helm.toolkit.fluxcd.io/namespace": "a", "tanka.dev/environment": "a",
	}
	maps.Copy(labels, kept)
	cr := api2(t, "segment: coreFunction")
	cr.SetLabels(labels)
	objects, err := newBench(t).render(cr, served, nil)
	require.NoError(t, err)
	require.Len(t, objects, 2)
	for _, o := range objects {
		assert.Equal(t, kept, o.GetLabels(), o.GetKind())
	}
}

func TestNamesThatLookLikeOtherYAMLValuesStayText(t *testing.T) {
	b := newBench(t)
	for _, name := range []string{"620", "1e3", "0x1f", "1.5", "true", "no", "y", "null", "2027-01-04"} {
		cr := api2(t, "segment: coreFunction")
		cr.SetName(name)
		cr.SetNamespace(name)
		objects, err := b.render(cr, served, nil)
		require.NoError(t, err, name)
		require.Len(t, objects, 2, name)
		for _, o := range objects {
			assert.Equal(t, name+"/"+name, o.GetNamespace()+"/"+o.GetName(), o.GetKind())
		}
	}
}
