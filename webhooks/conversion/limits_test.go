package conversion_test

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/datapower-operator/datapower-operator/api/datapower"
	"github.com/datapower-operator/datapower-operator/api/datapower/v1beta2"
	"github.com/datapower-operator/datapower-operator/webhooks/conversion"
)

// limit is Kubernetes' limit for all annotations of an object, keys and values together.
const limit = 256 * 1024

// withAnnotation returns a service with an annotation of this size, and a cryptoMode to preserve.
func withAnnotation(t *testing.T, size int) []byte {
	t.Helper()
	in := object(t, service(t, "v1beta3", `{metadata: {name: gw, namespace: ns, annotations: {}}, spec: {cryptoMode: permissive}}`))
	annotationsOf(in)["k"] = strings.Repeat("x", size-len("k"))
	return []byte(text(t, in))
}

func TestConversionDataFillsTheAnnotationsToTheLastByte(t *testing.T) {
	t.Parallel()
	preserved := len(conversion.DataAnnotation) + len(`{"v1beta3":[{"path":["spec","cryptoMode"],"value":"permissive"}]}`)
	converted := convert(t, withAnnotation(t, limit-preserved), "v1beta2")
	size := 0
	for key, value := range annotationsOf(converted) {
		size += len(key) + len(value.(string))
	}
	assert.Equal(t, limit, size)
	assert.NotContains(t, annotationsOf(converted), conversion.IncompleteAnnotation)
}

// The API server ends a list or watch of all namespaces at the first object that fails to convert.
func TestNoObjectMakesReadingFail(t *testing.T) {
	t.Parallel()
	for _, size := range []int{limit - 50, limit - 10, limit} {
		for _, version := range []string{"v1beta1", "v1beta2"} {
			converted := convert(t, withAnnotation(t, size), version)
			total := 0
			for key, value := range annotationsOf(converted) {
				total += len(key) + len(value.(string))
			}
			assert.LessOrEqual(t, total, limit, "the API server refuses more")
			assert.Equal(t, "v1beta3", annotationsOf(converted)[conversion.IncompleteAnnotation], "%d %s", size, version)
			assert.NotContains(t, annotationsOf(converted), conversion.DataAnnotation)

			written := convert(t, []byte(text(t, converted)), "v1beta3")
			assert.Equal(t, "v1beta3", annotationsOf(written)[conversion.IncompleteAnnotation], "the written object is still marked as incomplete")
		}
	}
}

func TestAStatusThatDoesNotFitIsLeftOutBecauseTheOperatorWritesItAnew(t *testing.T) {
	t.Parallel()
	in := object(t, service(t, "v1beta3", `{spec: {cryptoMode: permissive}, status: {phase: Running, labelSelector: x}}`))
	in["status"].(map[string]any)["labelSelector"] = strings.Repeat("x", limit)
	there, err := plain.ConvertObject([]byte(text(t, in)), apiVersion("v1beta1"))
	require.NoError(t, err)
	back := convert(t, there, "v1beta3")
	assert.Equal(t, map[string]any{"cryptoMode": "permissive"}, back["spec"])
	assert.Equal(t, map[string]any{"phase": "Running"}, back["status"])
}

func TestALargeSpecThatTheOtherVersionHoldsNeedsNoAnnotation(t *testing.T) {
	t.Parallel()
	in := object(t, service(t, "v1beta3", `{spec: {initCmds: [x]}}`))
	in["spec"].(map[string]any)["initCmds"] = []string{strings.Repeat("x", 2*limit)}
	assert.Empty(t, annotationsOf(convert(t, []byte(text(t, in)), "v1beta1")))
}

func TestMonitorSettingsThatDoNotFitAreLeftOut(t *testing.T) {
	t.Parallel()
	in := object(t, service(t, "v1beta1", `{metadata: {annotations: {}}, spec: {replicas: 1, datapowerMonitor: {image: x}}}`))
	in["spec"].(map[string]any)["datapowerMonitor"].(map[string]any)["image"] = strings.Repeat("x", limit)
	for _, size := range []int{1, limit - 1} {
		own := strings.Repeat("x", size)
		annotationsOf(in)["k"] = own
		converted := convert(t, []byte(text(t, in)), "v1beta3")
		assert.Equal(t, map[string]any{"replicas": 1.0}, converted["spec"])
		assert.Equal(t, own, annotationsOf(converted)["k"], "what users wrote stays")
		assert.NotContains(t, annotationsOf(converted), datapower.MonitorSettingsAnnotation)
	}
}

func TestWhatCannotBeConvertedIsRefused(t *testing.T) {
	t.Parallel()
	v3, kind := `"apiVersion":"datapower.ibm.com/v1beta3",`, `"kind":"DataPowerService"`
	list := `{` + v3 + `"kind":"DataPowerServiceList","items":[]}`
	tests := map[string]struct {
		in, to string
		want   error
	}{
		"no JSON":                            {`{"secret"`, "datapower.ibm.com/v1beta2", conversion.ErrMalformed},
		"a list":                             {`[]`, "datapower.ibm.com/v1beta2", conversion.ErrMalformed},
		"null":                               {`null`, "datapower.ibm.com/v1beta2", conversion.ErrUnknownKind},
		"an unknown desired version":         {`{` + v3 + kind + `}`, "datapower.ibm.com/v1", conversion.ErrUnknownVersion},
		"another group":                      {`{` + v3 + kind + `}`, "apps/v1beta2", conversion.ErrUnknownVersion},
		"no desired version":                 {`{` + v3 + kind + `}`, "", conversion.ErrUnknownVersion},
		"an unknown version":                 {`{"apiVersion":"datapower.ibm.com/v1",` + kind + `}`, "datapower.ibm.com/v1beta2", conversion.ErrUnknownVersion},
		"an apiVersion that is none":         {`{"apiVersion":"a/b/c",` + kind + `}`, "datapower.ibm.com/v1beta2", conversion.ErrUnknownVersion},
		"no version":                         {`{` + kind + `}`, "datapower.ibm.com/v1beta2", conversion.ErrUnknownVersion},
		"another kind":                       {`{` + v3 + `"kind":"DataPowerMonitor"}`, "datapower.ibm.com/v1beta2", conversion.ErrUnknownKind},
		"metadata that is no object":         {`{` + v3 + kind + `,"metadata":[]}`, "datapower.ibm.com/v1beta2", conversion.ErrMalformed},
		"annotations that are no map":        {`{` + v3 + kind + `,"metadata":{"annotations":[]}}`, "datapower.ibm.com/v1beta2", conversion.ErrMalformed},
		"a list, which no API server passes": {list, apiVersion("v1beta2"), conversion.ErrUnknownKind},
	}
	for name, test := range tests {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			out, err := plain.ConvertObject([]byte(test.in), test.to)
			require.ErrorIs(t, err, test.want)
			assert.Nil(t, out)
			assert.NotContains(t, err.Error(), "secret")
		})
	}
}

func TestMetadataOtherThanAnnotationsStays(t *testing.T) {
	t.Parallel()
	metadata := `{name: gw, namespace: ns, uid: u, resourceVersion: "7", generation: 3, labels: {a: b}, annotations: {c: d},
		finalizers: [f], managedFields: [{manager: m, apiVersion: datapower.ibm.com/v1beta1, fieldsV1: {"f:spec": {}}}]}`
	for _, version := range []string{"v1beta2", "v1beta3"} {
		in := service(t, "v1beta1", `{metadata: `+metadata+`}`)
		assert.Equal(t, object(t, in)["metadata"], convert(t, in, version)["metadata"])
	}
}

// Objects must stay readable, whatever users write into the annotation.
func TestDamagedConversionDataIsNoReasonToFail(t *testing.T) {
	t.Parallel()
	for _, damaged := range []string{
		`no JSON`, `null`, `[]`, `{"v1beta3":{}}`, `{"v1beta3":[{}]}`, `{"v1beta3":[{"path":[]}]}`, `{"v1beta3":[{"path":[1]}]}`,
		`{"v1beta3":[{"path":[{"name":"a"}]}]}`, `{"v1beta3":[{"path":[{}]}]}`, `{"v1beta3":[{"path":["spec",{"a":"b","c":"d"},"e"]}]}`,
		`{"v1beta3":[{"path":["spec","domains",{"name":"zz"},"settings"],"value":{}}]}`,
		`{"v1beta3":[{"path":["spec","version","x"],"value":{}}]}`,
	} {
		in := object(t, service(t, "v1beta1", `{metadata: {annotations: {}}, spec: {version: "1", domains: [{name: a}]}}`))
		annotationsOf(in)[conversion.DataAnnotation] = damaged
		out := convert(t, []byte(text(t, in)), "v1beta3")
		assert.Equal(t, in["spec"], out["spec"], damaged)
		assert.NotContains(t, annotationsOf(out), conversion.DataAnnotation, damaged)
	}
}

// One object that does not decode would break every typed list.
func TestTheAnnotationCannotBreakTheHub(t *testing.T) {
	t.Parallel()
	in := object(t, service(t, "v1beta1", `{metadata: {annotations: {}}, spec: {replicas: 1}}`))
	annotationsOf(in)[conversion.DataAnnotation] = `{"v1beta3":[
		{"path":["spec","replicas"],"shown":1,"value":"many"},
		{"path":["spec","cryptoMode"],"value":7},
		{"path":["metadata","name"],"value":"x"},
		{"path":["status"],"value":"x"}]}`
	raw, err := plain.ConvertObject([]byte(text(t, in)), apiVersion("v1beta3"))
	require.NoError(t, err)
	requireDecodes(t, raw, "v1beta3")
	assert.NotContains(t, object(t, raw)["metadata"], "name")
}

func TestMonitorSpecReadsTheLegacySettings(t *testing.T) {
	t.Parallel()
	tests := map[string]struct {
		annotation string
		want       v1beta2.DataPowerMonitorSpec
	}{
		"the settings of sample 12": {
			`{"image":"x","lifecycleDebounceMs":10000,"peeringRecoveryCheckIntervalMs":1000,"monitorGatewayPeering":false}`,
			v1beta2.DataPowerMonitorSpec{
				LifecycleDebounceMs: new(int32(10000)), PeeringRecoveryCheckIntervalMs: new(int32(1000)), MonitorGatewayPeering: new(false),
			},
		},
		"times below what a DataPowerMonitor accepts become a second": {
			`{"lifecycleDebounceMs":5,"peeringRecoveryCheckIntervalMs":-1,"monitorGatewayPeering":true}`,
			v1beta2.DataPowerMonitorSpec{
				LifecycleDebounceMs: new(int32(1000)), PeeringRecoveryCheckIntervalMs: new(int32(1000)), MonitorGatewayPeering: new(true),
			},
		},
		"no settings are those of the API": {`{}`, v1beta2.DataPowerMonitorSpec{}},
	}
	for name, test := range tests {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			meta := &metav1.ObjectMeta{Annotations: map[string]string{datapower.MonitorSettingsAnnotation: test.annotation}}
			spec, found, err := conversion.MonitorSpec(meta)
			require.NoError(t, err)
			assert.True(t, found)
			assert.Equal(t, test.want, spec)
		})
	}
}

func TestMonitorSpecOfAServiceWithoutSettings(t *testing.T) {
	t.Parallel()
	spec, found, err := conversion.MonitorSpec(&metav1.ObjectMeta{})
	require.NoError(t, err)
	assert.False(t, found)
	assert.Equal(t, v1beta2.DataPowerMonitorSpec{}, spec)
}

func TestMonitorSpecOfDamagedSettingsShowsNoValue(t *testing.T) {
	t.Parallel()
	meta := &metav1.ObjectMeta{Annotations: map[string]string{datapower.MonitorSettingsAnnotation: `{"env":"hunter2"}`}}
	_, found, err := conversion.MonitorSpec(meta)
	require.ErrorIs(t, err, conversion.ErrMonitorSettings)
	assert.False(t, found)
	assert.NotContains(t, err.Error(), "hunter2")
}

func TestPreservesReportsWhatAVersionCannotExpress(t *testing.T) {
	t.Parallel()
	shown := convert(t, service(t, "v1beta3", `{spec: {resources: {limits: {cpu: 1}}, domains: [{name: a, settings: {}}]}}`), "v1beta2")
	annotation, _ := annotationsOf(shown)[conversion.DataAnnotation].(string)
	for path, want := range map[string]bool{
		"spec": true, "spec.resources": true, "spec.resources.limits.cpu": true, "spec.domains": true,
		"spec.resources.limits.cpu.x": false, "spec.resources.requests": false, "spec.users": false, "status": false,
	} {
		assert.Equal(t, want, conversion.Preserves(annotation, strings.Split(path, ".")...), path)
	}
	assert.False(t, conversion.Preserves("", "spec"))
}
