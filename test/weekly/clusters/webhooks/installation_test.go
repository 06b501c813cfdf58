//go:build slow

package webhooks_test

import (
	"syscall"
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/datapower-operator/datapower-operator/test/cluster"
	"github.com/datapower-operator/datapower-operator/test/lib/env"
	"github.com/datapower-operator/datapower-operator/test/lib/webhooksidecar"
	"github.com/datapower-operator/datapower-operator/webhooks/install"
)

const (
	definition = "crd/" + install.CRDName
	deployment = "deployment/" + install.ConversionName
	managedBy  = `.metadata.annotations.datapower\.ibm\.com/managed-by`
)

// installation makes a namespace with the operator's Deployment, of which nothing runs.
func installation(t *testing.T, e *env.Env, namespace string) *env.Env {
	t.Helper()
	s := e.In(t, namespace)
	s.Apply(`
apiVersion: apps/v1
kind: Deployment
metadata: {name: datapower-operator}
spec:
  replicas: 0
  selector: {matchLabels: {app: operator}}
  template:
    metadata: {labels: {app: operator}}
    spec: {containers: [{name: helm-operator, image: "operator:1"}, {name: sidecar, image: "operator:1"}]}`)
	return s
}

func TestTheConversionWebhookIsInstalledAndRepaired(t *testing.T) {
	s := installation(t, env.New(t, cluster.Options{}), "operators")
	webhooksidecar.Start(s, "--conversion=both").UntilReady()
	s.Becomes(deployment, managedBy, "operators/datapower-operator")
	makeOld(s, "old")

	uid := s.Field(deployment, ".metadata.uid")
	s.Delete(deployment)
	s.Changes(deployment, ".metadata.uid", uid)
	s.Becomes(deployment, ".spec.template.spec.containers[*].image", "operator:1")
	require.NoError(t, converts(s, "old"))
}

func TestOnlyUnderTheClassicOLMDoesTheOperatorServeTheOlderVersions(t *testing.T) {
	const state = "{.spec.conversion.strategy} {.spec.versions[*].served}"
	e := env.New(t, cluster.Options{})
	installBundle := func() {
		e.Kubectl("replace", "--filename="+env.File(t, "bundle/manifests/"+install.CRDName+".yaml"))
	}
	installBundle()
	first := installation(t, e, "first")
	holder := webhooksidecar.Start(first, "--webhooks=false", "--conversion=process")
	e.Becomes(definition, state, "Webhook false false true")

	second := installation(t, e, "second")
	webhooksidecar.Start(second, "--webhooks=false", "--conversion=process", "OPERATOR_CONDITION_NAME=operator.v1")
	e.Becomes(definition, state, "Webhook true true true")
	e.Becomes(definition, `.metadata.annotations.datapower\.ibm\.com/conversion-managed-by`, "first/datapower-operator")

	holder.Stop(syscall.SIGTERM)
	installBundle()
	e.Becomes(definition, state, "Webhook true true true")
	makeOld(second, "old")
	require.NoError(t, converts(second, "old"))
}
