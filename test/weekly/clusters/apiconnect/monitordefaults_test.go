//go:build slow

package apiconnect_test

import (
	"os/exec"
	"path/filepath"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/datapower-operator/datapower-operator/test/cluster"
	"github.com/datapower-operator/datapower-operator/test/lib/env"
)

const (
	ibmSettings = `{"lifecycleDebounceMs":2000,"monitorGatewayPeering":false,"peeringRecoveryCheckIntervalMs":3000}`
	allSettings = `{"lifecycleDebounceMs":2000,"metrics":{"enabled":true,"intervalSeconds":30},` +
		`"monitorGatewayPeering":false,"peeringRecoveryCheckIntervalMs":3000,"restManagement":{"port":5555}}`
)

func TestMonitorDefaultsThatAForeignCRDLacksBlockNoService(t *testing.T) {
	e := env.New(t, cluster.Options{Nodes: 2}).In(t, "team")
	watches := env.WatchesFile(e)
	values := filepath.Join(filepath.Dir(watches), env.ServiceValuesFile)
	env.EditFile(e, values, "monitor: {}", "monitor: "+allSettings)
	e.Start(env.Command{Program: "helm-operator", Args: []string{"--watches-file=" + watches}})
	expect := func(name, settings string) {
		t.Helper()
		e.Becomes("dpm/"+name, ".spec", settings)
		e.Ready(name)
		diff := exec.Command(filepath.Join(env.NeedPrograms(e), "kubectl-datapower"), "render", "--diff",
			"--namespace="+e.Namespace, "--chart="+filepath.Dir(values), "--filename=-")
		output, err := e.Exec(diff, env.Service(name, "replicas: "+e.Field("dp/"+name, ".spec.replicas")))
		require.NoError(t, err)
		assert.NotContains(t, output, "DataPowerMonitor", "the preview differs from the applied monitor")
	}
	e.Apply(env.Service("old", "replicas: 1"))
	expect("old", allSettings)

	_, err := e.TryKubectl(env.IBMDefinitions(t), "replace", "--filename=-")
	require.NoError(t, err)
	e.Says("dp/old", "Warning", "True", "datapowermonitors.datapower.ibm.com")
	e.Patch("dp/old", `{"spec":{"replicas":2}}`)
	e.Apply(env.Service("new", "replicas: 2"))
	for _, name := range []string{"old", "new"} {
		e.Becomes("statefulset/"+name, ".status.readyReplicas", "2")
		expect(name, ibmSettings)
	}

	e.Kubectl("apply", "--server-side", "--force-conflicts", "--kustomize="+env.File(t, "config", "crd"))
	for _, name := range []string{"old", "new"} {
		expect(name, allSettings)
	}
}
