//go:build slow

package product_test

import (
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/datapower-operator/datapower-operator/test/lib/env"
)

func TestGatewaysRunOnOpenShiftAsInstalled(t *testing.T) {
	s := newCluster(t).In(t, "openshift")
	s.BecomeOpenShift(env.File(t))
	s.BecomeProject("1000650000")
	startOperator(s, env.WatchesFile(t))
	s.Apply(env.Service("gw"))
	s.Ready("gw")
	assert.Equal(t, "1000650000", s.Field("pod/gw-0", ".spec.securityContext.runAsUser"), "the first of the namespace's range")

	// The controller that gives each ServiceAccount a pull Secret for the cluster's own registry.
	const account, secrets = "serviceaccount/gw-datapower", ".imagePullSecrets[*].name"
	_, err := s.TryApply(`
apiVersion: v1
kind: ServiceAccount
metadata: {name: gw-datapower}
imagePullSecrets: [{name: ibm-entitlement-key}, {name: gw-datapower-dockercfg-x7k2p}]
`, "--server-side", "--force-conflicts", "--field-manager=openshift.io/image-registry-pull-secrets_service-account-controller")
	require.NoError(t, err)
	version := s.Field(account, ".metadata.resourceVersion")
	s.Kubectl("label", "dp/gw", "reconciled=again")
	s.Idle(env.Operator)
	assert.Equal(t, "ibm-entitlement-key gw-datapower-dockercfg-x7k2p", s.Field(account, secrets))
	assert.Equal(t, version, s.Field(account, ".metadata.resourceVersion"), "nobody writes any more")

	// What people change is still put right.
	s.Patch(account, `{"imagePullSecrets":[{"name":"mine"}]}`)
	s.Becomes(account, secrets, "ibm-entitlement-key")

	s.Kubectl("apply", "-f", env.File(s, "config/openshift/datapower-root.yaml"))
	s.Kubectl("create", "rolebinding", "operator-root", "--clusterrole=datapower-root", "--user="+env.Operator)
	s.Patch("dp/gw", `{"spec":{"runAsRoot":true}}`)
	s.Becomes("rolebinding/gw-datapower", ".subjects[0].name", "gw-datapower")
}
