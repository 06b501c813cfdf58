//go:build slow

// Package product_test runs the operator's programs as a user would, against real Kubernetes with simulated nodes, and drives them with
// kubectl and helm.
package product_test

import (
	"os"
	"testing"

	"github.com/datapower-operator/datapower-operator/test/cluster"
	"github.com/datapower-operator/datapower-operator/test/lib/env"
)

// shared is where the tests run, each in a namespace of its own.
var shared = env.Share(func(t testing.TB) *env.Env {
	return start(t, env.WatchesFile(t))
})

func TestMain(m *testing.M) { os.Exit(env.Main(m)) }

// start runs the operator on a cluster of its own.
func start(t testing.TB, watches string) *env.Env {
	e := newCluster(t)
	startOperator(e, watches)
	return e
}

func newCluster(t testing.TB) *env.Env { return env.New(t, cluster.Options{Nodes: 3, AuditLog: true}) }

// startOperator runs both programs. There are no admission webhooks: what they would refuse, the reconcile has to refuse.
func startOperator(e *env.Env, watches string) {
	e.Kubectl("create", "namespace", "datapower-system")
	asInManager := []string{"GOMEMLIMIT=460MiB"} // config/manager
	e.Start(env.Command{Program: "helm-operator", Env: asInManager, Args: []string{"--watches-file=" + watches}})
	e.Start(env.Command{Program: "sidecar", Env: asInManager, Args: []string{"--webhooks=false", "--conversion=process", "--watches-file=" + watches}})
	e.Becomes("crd/datapowerservices.datapower.ibm.com", ".spec.conversion.strategy", "Webhook")
}
