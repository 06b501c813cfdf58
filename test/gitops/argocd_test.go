package gitops_test

import (
	"os"
	"path/filepath"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	lua "github.com/yuin/gopher-lua"
	"sigs.k8s.io/yaml"
)

// healthOf runs the health check of a kind as Argo CD does, and returns "<status>: <message>".
func healthOf(t *testing.T, kind, object string) string {
	t.Helper()
	content, err := os.ReadFile(filepath.Join(root, "config/gitops/argocd-health.yaml"))
	require.NoError(t, err)
	var settings struct{ Data map[string]string }
	require.NoError(t, yaml.UnmarshalStrict(content, &settings))
	script := settings.Data["resource.customizations.health."+kind]
	require.NotEmpty(t, script, kind)
	var fields any
	require.NoError(t, yaml.Unmarshal([]byte(object), &fields))

	// Argo CD allows these libraries and no others, unless its administrator allows all.
	state := lua.NewState(lua.Options{SkipOpenLibs: true})
	defer state.Close()
	for _, open := range []lua.LGFunction{lua.OpenBase, lua.OpenTable} {
		state.Push(state.NewFunction(open))
		state.Call(0, 0)
	}
	state.SetGlobal("obj", toLua(state, fields))
	require.NoError(t, state.DoString(script))
	health := state.Get(-1)
	return lua.LVAsString(state.GetField(health, "status")) + ": " + lua.LVAsString(state.GetField(health, "message"))
}

// toLua converts a value of JSON.
func toLua(state *lua.LState, value any) lua.LValue {
	switch v := value.(type) {
	case string:
		return lua.LString(v)
	case float64:
		return lua.LNumber(v)
	case bool:
		return lua.LBool(v)
	case []any:
		table := state.NewTable()
		for _, element := range v {
			table.Append(toLua(state, element))
		}
		return table
	case map[string]any:
		table := state.NewTable()
		for name, element := range v {
			table.RawSetString(name, toLua(state, element))
		}
		return table
	}
	return lua.LNil
}

const (
	inProgress    = "Progressing: The change is in progress. For details, run: kubectl datapower status -n prod shop"
	apiInProgress = "Progressing: The API is not ready yet. For details, run: kubectl describe -n prod exposedapi shop"
)

func TestTheHealthOfAService(t *testing.T) {
	const ready = `{type: Ready, status: "True", reason: StatefulSetReady, message: "3/3", observedGeneration: 2}, {type: Error, status: "False", observedGeneration: 2}`
	outdated := strings.ReplaceAll(ready, "observedGeneration: 2", "observedGeneration: 1")
	service := func(metadata, status string) string {
		return "{metadata: {namespace: prod, name: shop, generation: 2" + metadata + "}" + status + "}"
	}
	for name, test := range map[string]struct{ object, want string }{
		"new":     {service("", ""), inProgress},
		"running": {service("", ", status: {phase: Running, conditions: ["+ready+"]}"), "Healthy: 3/3"},
		"edited":  {service("", ", status: {phase: Running, conditions: ["+outdated+"]}"), inProgress},
		"starting": {service("", `, status: {phase: Pending, conditions: [{type: Ready, status: "False", message: "1/3", observedGeneration: 2},
			{type: Error, status: "False", observedGeneration: 2}]}`), "Progressing: 1/3"},
		"failed": {service("", `, status: {phase: Failed, conditions: [{type: Ready, status: "False", message: "1/3", observedGeneration: 1},
			{type: Stalled, status: "True", message: "Secret a not found", observedGeneration: 2}]}`),
			"Degraded: Secret a not found"},
		"soaks": {service("", `, status: {phase: Pending, conditions: [
			{type: Reconciling, status: "True", reason: Soaking, message: soaking, observedGeneration: 2}]}`),
			"Progressing: soaking"},
		"waits for a person": {service("", `, status: {phase: Pending, conditions: [
			{type: Reconciling, status: "True", reason: AwaitingPromotion, message: soaking, observedGeneration: 2}]}`),
			"Suspended: soaking"},
		"corrected just now": {service("", `, status: {phase: Failed, conditions: [
			{type: Stalled, status: "True", message: "Secret a not found", observedGeneration: 1}]}`),
			inProgress},
		"paused": {
			service(`, annotations: {datapower.ibm.com/pause: 1h}`,
				", status: {phase: Running, conditions: ["+ready+"]}"),
			"Healthy: An annotation pauses, stops or hibernates the service",
		},
		"started just now": {
			service("", ", status: {phase: Running, warnings: [{kind: Stopped}], conditions: ["+ready+"]}"), inProgress,
		},
		"hibernates in an older version": {
			service(`, annotations: {datapower.ibm.com/hibernate: "true"}`, `, status: {conditions: [
				{type: Deployed, status: "False", reason: Hibernated, observedGeneration: 2}]}`),
			"Healthy: An annotation pauses, stops or hibernates the service",
		},
		"hibernates by another spelling": {
			service(`, annotations: {datapower.ibm.com/hibernate: "True"}`, `, status: {conditions: [
				{type: Deployed, status: "False", reason: Hibernated, observedGeneration: 2}]}`),
			"Healthy: An annotation pauses, stops or hibernates the service",
		},
		"not paused": {service(`, annotations: {datapower.ibm.com/pause: "false"}`, ", status: {phase: Running, conditions: ["+ready+"]}"), "Healthy: 3/3"},
		"hibernates": {service(`, annotations: {datapower.ibm.com/hibernate: "true"}`, ", status: {phase: Pending, conditions: ["+ready+"]}"), "Suspended: An annotation pauses, stops or hibernates the service"},
	} {
		assert.Equal(t, test.want, healthOf(t, "datapower.ibm.com_DataPowerService", strings.ReplaceAll(test.object, "\t", "")), name)
	}
}

// Argo CD applies no later wave after a Degraded resource, and the repair of a monitor is usually in its service.
func TestAFailedMonitorDoesNotBlockALaterWave(t *testing.T) {
	const monitor = `{metadata: {annotations: {argocd.argoproj.io/sync-wave: "-1"}},
  status: {phase: Failed, conditions: [{type: PeeringHealthy, status: "False", message: 1 of 2}]}}`
	assert.Equal(t, "Healthy: The peering has failed, but that does not stop the sync: 1 of 2",
		healthOf(t, "datapower.ibm.com_DataPowerMonitor", monitor))
}

func TestTheHealthOfOtherKinds(t *testing.T) {
	for _, test := range []struct{ kind, object, want string }{
		{"datapower.ibm.com_DataPowerMonitor", `{}`, "Healthy: "},
		{"datapower.ibm.com_DataPowerMonitor", `{status: {phase: Pending, conditions: [{type: PeeringHealthy, status: Unknown, message: ""}]}}`, "Healthy: "},
		{"datapower.ibm.com_DataPowerMonitor", `{status: {phase: Failed, conditions: [{type: PeeringHealthy, status: "False", message: 1 of 2}]}}`, "Degraded: 1 of 2"},

		{"datapower.ibm.com_DataPowerRollout", `{}`, "Progressing: "},
		{"datapower.ibm.com_DataPowerRollout", `{status: {conditions: [{type: Progressing, status: "True", message: pod a}]}}`, "Progressing: pod a"},
		{"datapower.ibm.com_DataPowerRollout", `{status: {conditions: [{type: Progressing, status: "False", reason: Paused, message: a}]}}`, "Suspended: a"},
		{"datapower.ibm.com_DataPowerRollout", `{status: {conditions: [{type: Progressing, status: "False", reason: GatewayFailed, message: a}]}}`, "Degraded: a"},
		{"datapower.ibm.com_DataPowerRollout", `{status: {workComplete: true, conditions: [{type: Progressing, status: "False", reason: Complete, message: a}]}}`, "Healthy: a"},
		{"datapower.ibm.com_DataPowerRollout", `{status: {conditions: [{type: Progressing, status: "False", reason: Superseded}]}}`, "Healthy: "},

		{"oda.tmforum.org_ExposedAPI", `{metadata: {namespace: prod, name: shop, generation: 2},
status: {conditions: [{type: Routed, status: "True", observedGeneration: 1},
{type: Ready, status: "True", observedGeneration: 1}]}}`, apiInProgress},
		{"oda.tmforum.org_ExposedAPI", `{metadata: {namespace: prod, name: shop}}`, apiInProgress},
		{"oda.tmforum.org_ExposedAPI", `{status: {conditions: [{type: Routed, status: "True", message: a}, {type: Ready, status: "True"}]}}`, "Healthy: a"},
		{"oda.tmforum.org_ExposedAPI", `{status: {conditions: [{type: Ready, status: "True"},
			{type: Routed, status: Unknown, reason: RouteNotVerified, message: a}]}}`, "Healthy: a"},
		{"oda.tmforum.org_ExposedAPI", `{status: {conditions: [{type: Routed, status: "False", reason: External, message: a}, {type: Ready, status: Unknown}]}}`, "Healthy: a"},
		{"oda.tmforum.org_ExposedAPI", `{status: {conditions: [{type: Routed, status: "True"}, {type: Ready, status: "False", message: no endpoint}]}}`, "Progressing: no endpoint"},
		{"oda.tmforum.org_ExposedAPI", `{status: {conditions: [{type: Routed, status: "False", reason: AddressPending, message: a}, {type: Ready, status: "True"}]}}`, "Progressing: a"},
		{"oda.tmforum.org_ExposedAPI", `{status: {conditions: [{type: Irreconcilable, status: "True", message: a}]}}`, "Degraded: a"},
	} {
		assert.Equal(t, test.want, healthOf(t, test.kind, test.object), test.object)
	}
}
