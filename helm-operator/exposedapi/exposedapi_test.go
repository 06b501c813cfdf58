package exposedapi

import (
	"encoding/json"
	"errors"
	"strings"
	"testing"

	"github.com/prometheus/client_golang/prometheus"
	"github.com/prometheus/client_golang/prometheus/testutil"
	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	discoveryv1 "k8s.io/api/discovery/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime/schema"
	"k8s.io/utils/ptr"
	"sigs.k8s.io/yaml"

	"github.com/datapower-operator/datapower-operator/api/oda"
	odav1 "github.com/datapower-operator/datapower-operator/api/oda/v1"
	"github.com/datapower-operator/datapower-operator/helm-operator/exposedapi/paths"
	"github.com/datapower-operator/datapower-operator/helm-operator/exposedapi/status"
	"github.com/datapower-operator/datapower-operator/internal/config"
)

func object(t *testing.T, text string) *unstructured.Unstructured {
	t.Helper()
	u := &unstructured.Unstructured{}
	require.NoError(t, yaml.Unmarshal([]byte(text), &u.Object))
	return u
}

func TestPoliciesThatAreNotEnforcedAreNamed(t *testing.T) {
	unenforcedIn := func(spec string, s config.APISettings) []string {
		cr := object(t, "spec: {implementation: s, path: /p, segment: coreFunction, "+spec+"}")
		return unenforced(cr, oda.Read(cr), s)
	}
	for field, text := range map[string]string{
		"CORS": "CORS: {enabled: true}", "apiKeyVerification": "apiKeyVerification: {enabled: true, location: header}",
		"rateLimit": `rateLimit: {enabled: true, identifier: IP, limit: "100", interval: pm}`, "quota": `quota: {identifier: x, limit: "1000"}`,
		"OASValidation.responseEnabled": "OASValidation: {responseEnabled: true}",
		"template":                      "template: 'https://plugins.example.com/auth.yaml'",
	} {
		got := unenforcedIn(text, config.APISettings{})
		require.Len(t, got, 1, field)
		assert.Contains(t, got[0], "spec."+field+" (")
	}
	for _, text := range []string{"CORS: {enabled: false}, rateLimit: {enabled: false}, quota: {}", "CORS: {}, rateLimit: [], quota: x", ""} {
		assert.Empty(t, unenforcedIn(text, config.APISettings{}), text)
	}
	const asked = "CORS: {enabled: true}"
	assert.Empty(t, unenforcedIn(asked, config.APISettings{CORS: true}))
	internal := oda.Settings{InternalSegments: []string{oda.SegmentCore}}
	assert.Empty(t, unenforcedIn(asked, config.APISettings{Settings: internal}), "no gateway")
	const noCache = "CORS: {enabled: true, handlePreflightRequests: {maxAge: 0}}"
	assert.Len(t, unenforcedIn(noCache, config.APISettings{CORS: true}), 1, "Istio has no maxAge of 0")
}

func TestListsOfAComponentAreNeverReplaced(t *testing.T) {
	c := object(t, `
status:
  coreAPIs: [{name: other, uid: u-9, url: "https://kept"}, {name: core, uid: u-1, ready: true, url: "https://old", developerUI: "https://old/docs"}]
  managementAPIs: [{name: metrics, uid: u-2}]`)
	patch, err := json.Marshal(componentPatch(c, "u-1", status.Status{APIStatus: &odav1.APIStatus{URL: "https://new"}, Ready: ptr.To(false)}))
	require.NoError(t, err)
	assert.JSONEq(t, `[
		{"op":"test","path":"/status/coreAPIs/1/uid","value":"u-1"},
		{"op":"add","path":"/status/coreAPIs/1/url","value":"https://new"},
		{"op":"remove","path":"/status/coreAPIs/1/developerUI"},
		{"op":"add","path":"/status/coreAPIs/1/ready","value":false}]`, string(patch))
	assert.Empty(t, componentPatch(c, "u-2", status.Status{APIStatus: &odav1.APIStatus{}, Ready: ptr.To(false)}), "it says so already")
	assert.Empty(t, componentPatch(c, "u-1", status.Status{}), "nothing is known")
	assert.Empty(t, componentPatch(object(t, "{}"), "u-1", status.Status{Ready: ptr.To(true)}), "a Component without a status is no error")
}

func TestReadinessIsThatOfAnyEndpoint(t *testing.T) {
	slice := func(ready ...*bool) *discoveryv1.EndpointSlice {
		s := &discoveryv1.EndpointSlice{ObjectMeta: metav1.ObjectMeta{Labels: map[string]string{discoveryv1.LabelServiceName: "s", "x": "y"}}}
		for _, r := range ready {
			s.Endpoints = append(s.Endpoints, discoveryv1.Endpoint{Conditions: discoveryv1.EndpointConditions{Ready: r}})
		}
		return s
	}
	for want, slices := range map[bool][]*discoveryv1.EndpointSlice{true: {slice(nil), slice(ptr.To(false), ptr.To(true))}, false: {nil, slice(), slice(ptr.To(false))}} {
		for _, s := range slices {
			for range 3 {
				assert.Equal(t, want, anyReady(s))
				if s != nil {
					Slim(s)
					assert.Equal(t, map[string]string{discoveryv1.LabelServiceName: "s"}, s.Labels)
				}
			}
		}
	}
}

func TestTheMetricsCountAPIsByWhatTheirConditionsSay(t *testing.T) {
	registry := prometheus.NewPedanticRegistry()
	m, err := NewMetrics(registry)
	require.NoError(t, err)
	condition := func(t, status, reason string) metav1.Condition {
		return metav1.Condition{Type: t, Status: metav1.ConditionStatus(status), Reason: reason}
	}
	for name, conditions := range map[string][]metav1.Condition{
		"a": {condition("Routed", "True", "Routed"), condition("Ready", "False", "NoReadyEndpoint")},
		"b": {condition("Routed", "True", "Routed")}, "c": {condition("Routed", "False", "PathConflict")}, "d": {condition("Routed", "True", "Routed")},
	} {
		m.setConditions(oda.Key{Kind: "ExposedAPI", Name: name}, conditions)
	}
	s := &Source{cluster: &Cluster{metrics: m, paths: paths.NewDirectory(nil), first: make(chan struct{})}}
	s.OnChange(object(t, "{kind: ExposedAPI, metadata: {name: d}}"), nil) // it was deleted
	assert.NoError(t, testutil.GatherAndCompare(registry, strings.NewReader(`
# HELP datapower_operator_exposed_apis APIs of the watched namespaces by kind, condition (Routed, Monitored, Ready, PoliciesEnforced), its status (True, False, Unknown) and its reason; an API without a condition is not counted for it.
# TYPE datapower_operator_exposed_apis gauge
datapower_operator_exposed_apis{condition="Ready",kind="ExposedAPI",reason="NoReadyEndpoint",status="False"} 1
datapower_operator_exposed_apis{condition="Routed",kind="ExposedAPI",reason="PathConflict",status="False"} 1
datapower_operator_exposed_apis{condition="Routed",kind="ExposedAPI",reason="Routed",status="True"} 2
`), "datapower_operator_exposed_apis"))

	m.countWrite(writtenComponent, nil)
	m.countWrite(writtenComponent, apierrors.NewNotFound(schema.GroupResource{}, "a"))
	m.countWrite(writtenPod, errors.New("refused"))
	for labels, want := range map[[2]string]float64{
		{writtenComponent, "success"}: 1, {writtenComponent, "error"}: 0, {writtenPod, "error"}: 1, {writtenPod, "success"}: 0,
	} {
		assert.Equal(t, want, testutil.ToFloat64(m.writes.WithLabelValues(labels[0], labels[1])), labels)
	}
}
