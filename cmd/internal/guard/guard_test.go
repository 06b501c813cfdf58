package guard

import (
	"reflect"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"sigs.k8s.io/yaml"

	"github.com/datapower-operator/datapower-operator/api/datapower/v1beta3"
	"github.com/datapower-operator/datapower-operator/helm-operator/kind"
	"github.com/datapower-operator/datapower-operator/helm-operator/render"
	"github.com/datapower-operator/datapower-operator/internal/config"
)

func testGuard(t *testing.T) *Guard {
	t.Helper()
	source, err := render.Load("../../../helm-charts/datapowerservice")
	require.NoError(t, err)
	service, err := config.NewService(source.Values(),
		map[string]any{"catalogue.channels.my-channel": `{version: "10.6.0.1"}`}, nil)
	require.NoError(t, err)
	g, err := New(service)
	require.NoError(t, err)
	return g
}

func TestWhatAdmissionWouldRefuseIsBlocked(t *testing.T) {
	g := testGuard(t)
	for name, tc := range map[string]struct {
		spec string
		want string // part of the message; empty means that it is not blocked
	}{
		"a good one":                    {spec: "version: 10.6-lts"},
		"a channel of the overrides":    {spec: "version: my-channel"},
		"a limit below default request": {spec: "version: 10.6-lts, resources: {limits: {memory: 3Gi}}"},
		"an unknown channel": {
			spec: "version: hunter2", want: `spec.version: Invalid value: must be an exact version`,
		},
		"two problems": {
			spec: "version: hunter2, hostAliases: [{ip: x}]", want: `; spec.hostAliases[0].ip: Invalid value: must be`,
		},

		"a setting that does not fit the default type": {
			spec: "version: 10.6-lts, expose: {externalTrafficPolicy: Local, ports: [{name: a, port: 80}]}",
			want: "spec.expose.externalTrafficPolicy: Forbidden: needs the type NodePort or LoadBalancer",
		},
		"a class for another type": {
			spec: "version: 10.6-lts, expose: {type: NodePort, loadBalancerClass: a, ports: [{name: a, port: 80}]}",
			want: "spec.expose.loadBalancerClass: Forbidden: needs the type LoadBalancer",
		},
	} {
		t.Run(name, func(t *testing.T) {
			cr := &unstructured.Unstructured{}
			require.NoError(t, yaml.Unmarshal([]byte(`{apiVersion: datapower.ibm.com/v1beta3, kind: DataPowerService,
  metadata: {name: gw},
  spec: {license: {accept: true, use: nonproduction, license: L-EYGU-PVGRBC},
  users: [{name: admin, passwordSecret: s, accessLevel: privileged}], `+tc.spec+`}}`), &cr.Object))
			before := cr.DeepCopy()
			err := g.Validate(cr)
			assert.Equal(t, before, cr, "it is only read")
			if tc.want == "" {
				require.NoError(t, err)
				return
			}
			var block *kind.BlockedError
			require.ErrorAs(t, err, &block)
			assert.Equal(t, "Invalid", block.Reason)
			assert.Contains(t, block.Message, tc.want)
			assert.NotContains(t, block.Message, "hunter2")
		})
	}
}

func TestTheEffectiveSpecIsValidated(t *testing.T) {
	source, err := render.Load("../../../helm-charts/datapowerservice")
	require.NoError(t, err)
	problems := func(storedVersion, override string) error {
		service, err := config.NewService(source.Values(),
			map[string]any{"version": override}, nil)
		require.NoError(t, err)
		g, err := New(service)
		require.NoError(t, err)
		return g.Validate(minimalService(t, storedVersion))
	}
	assert.NoError(t, problems("unknown", "10.6-lts"))
	assert.Error(t, problems("10.6-lts", "unknown"))
}

// The chart treats most empty maps as absent. So an accepted empty map must not stop the deployment of all services.
func TestAnEmptyMapInTheChartValuesBlocksNoService(t *testing.T) {
	for _, field := range reflect.VisibleFields(reflect.TypeFor[v1beta3.DataPowerServiceSpec]()) {
		name, _, _ := strings.Cut(field.Tag.Get("json"), ",")
		given := config.ChartValues{config.ServiceValuesKey: name + ": {}"}
		loaded, err := config.LoadWith("../../../watches.yaml", nil, given)
		if err != nil {
			require.ErrorIs(t, err, config.ErrMalformed)
			continue
		}
		g, err := New(loaded.Service)
		require.NoError(t, err)
		assert.Empty(t, g.problems(minimalService(t, "10.6-lts")), name)
	}
}

func TestARefusalSaysWhenItsFieldComesFromTheChartValues(t *testing.T) {
	const mounts = "extraVolumes: [{name: a, emptyDir: {}}]\nextraVolumeMounts: [{name: a, mountPath: /data/log}]\n"
	const storage = "storage: [{type: ephemeral, path: /data}]\n"
	for _, c := range []struct{ chart, spec, want string }{
		{mounts, storage, `extraVolumes \(spec.extraVolumeMounts comes from the operator's chart values`},
		{"", mounts + storage, "extraVolumes$"},
		{mounts, mounts + storage, "extraVolumes$"},
	} {
		given := config.ChartValues{config.ServiceValuesKey: c.chart}
		loaded, err := config.LoadWith("../../../watches.yaml", nil, given)
		require.NoError(t, err)
		g, err := New(loaded.Service)
		require.NoError(t, err)
		cr := minimalService(t, "10.6-lts")
		spec := cr.Object["spec"].(map[string]any)
		require.NoError(t, yaml.Unmarshal([]byte(c.spec), &spec))
		assert.Regexp(t, c.want, g.Validate(cr).Error())
	}
}

func minimalService(t *testing.T, version string) *unstructured.Unstructured {
	t.Helper()
	cr := &unstructured.Unstructured{}
	require.NoError(t, yaml.Unmarshal([]byte(`{apiVersion: datapower.ibm.com/v1beta3, kind: DataPowerService,
  metadata: {name: gw},
  spec: {license: {accept: true, use: nonproduction, license: L-EYGU-PVGRBC}, version: `+version+`}}`), &cr.Object))
	return cr
}

func TestRecordedPortsFollowTheRulesOfASpec(t *testing.T) {
	g := testGuard(t)
	for fields, want := range map[string]string{
		"ingress: {host: a}":                              "",
		"ingress: {host: a, annotations: {'a b': c}}":     "spec.expose.ports[0].ingress.annotations",
		"route: {parentRefs: [{kind: Service, name: a}]}": "spec.expose.ports[0].route.parentRefs[0]",
	} {
		var recorded map[string]any
		text := "{version: unknown, expose: {ports: [{name: a, port: 80, " + fields + "}]}}"
		require.NoError(t, yaml.Unmarshal([]byte(text), &recorded))
		if err := g.ValidateRecorded(recorded); want == "" {
			assert.NoError(t, err)
		} else {
			assert.ErrorContains(t, err, want)
		}
	}
}

func TestAnExtraPodIsRefusedByNameUnlessAChartValueAsksForIt(t *testing.T) {
	given := config.ChartValues{config.ServiceValuesKey: "updateStrategy: {mode: automatic, maxSurge: 1}"}
	loaded, err := config.LoadWith("../../../watches.yaml", nil, given)
	require.NoError(t, err)
	g, err := New(loaded.Service)
	require.NoError(t, err)
	for name, conflict := range map[string]string{
		"persistent volumes": "storage: [{type: persistent, path: /data, size: 1Gi}]",
		"spec.peering":       "peering: [{name: sessions, domain: default}]",
		"HPA":                "podAutoScaling: {method: HPA, hpa: {minReplicas: 1, maxReplicas: 2}}",
		"mode manual":        "updateStrategy: {mode: manual, partition: 1}",
	} {
		cr := minimalService(t, "10.6-lts, "+conflict)
		require.NoError(t, g.Validate(cr), name)
		require.NoError(t, unstructured.SetNestedField(cr.Object, int64(1), "spec", "updateStrategy", "maxSurge"))
		assert.Regexp(t, "spec.updateStrategy.maxSurge: Forbidden: cannot be combined with .*"+name, g.Validate(cr))
	}
}
