package apiconnect_test

import (
	"path/filepath"
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/datapower-operator/datapower-operator/test/cluster"
	"github.com/datapower-operator/datapower-operator/test/env"
)

func TestMonitorDefaultsThatAForeignCRDLacksBlockNoService(t *testing.T) {
	const settings = "{.spec.lifecycleDebounceMs} {.spec.metrics.enabled} {.spec.restManagement.port}"
	e := env.New(t, cluster.Options{Nodes: 2}).In(t, "team")
	watches := env.WatchesFile(e)
	env.EditFile(e, filepath.Join(filepath.Dir(watches), env.ServiceValuesFile),
		"monitor: {}", "monitor: {lifecycleDebounceMs: 2000, metrics: {enabled: true}, restManagement: {port: 5555}}")
	e.Start(env.Command{Program: "helm-operator", Args: []string{"--watches-file=" + watches}})
	e.Apply(env.Service("old", "replicas: 1"))
	e.Ready("old")
	e.Becomes("dpm/old", settings, "2000 true 5555")

	_, err := e.TryKubectl(env.IBMDefinitions(t), "replace", "--filename=-")
	require.NoError(t, err)
	e.Says("dp/old", "Warning", "True", "datapowermonitors.datapower.ibm.com")
	e.Patch("dp/old", `{"spec":{"replicas":2}}`)
	e.Apply(env.Service("new", "replicas: 2"))
	for _, name := range []string{"old", "new"} {
		e.Becomes("statefulset/"+name, ".status.readyReplicas", "2")
		e.Becomes("dpm/"+name, settings, "2000  ")
	}

	e.Kubectl("apply", "--server-side", "--force-conflicts", "--kustomize="+env.File(t, "config", "crd"))
	for _, name := range []string{"old", "new"} {
		e.Becomes("dpm/"+name, settings, "2000 true 5555")
	}
}
