// SPDX-License-Identifier: Apache-2.0

//go:build slow

package delivery_test

import (
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/datapower-operator/datapower-operator/test/cluster"
	"github.com/datapower-operator/datapower-operator/test/lib/env"
	"github.com/datapower-operator/datapower-operator/webhooks/install"
)

// conversion is what the operator writes into the definition of DataPowerService, and the chart must keep.
func conversion(e *env.Env) string {
	e.Helper()
	return e.Field("crd/"+install.CRDName,
		`{.spec.conversion} {.metadata.annotations.datapower\.ibm\.com/conversion-managed-by-uid}`)
}

// The operator runs only in the beginning. So nothing repairs afterwards what Helm would break.
func TestTheChartOnARealAPIServer(t *testing.T) {
	e := env.New(t, cluster.Options{Nodes: 2, AuditLog: true})
	e.Kubectl("delete", "crd", "--all") // those of the harness
	s := e.At(system)
	const release = "any-name"
	chart := env.File(t, "config/chart")
	s.Helm("", "install", release, chart, "--create-namespace", "--wait", "--timeout=3m",
		"--set=tolerations[0].key=infra")
	t.Run("the operator registers its webhooks, and the test of the release calls them", func(t *testing.T) {
		start(t, e, "")
		require.NoError(t, helmTest(s.With(t), release), "it waits by itself")
		assert.Equal(t, "Webhook", e.Field("crd/"+install.CRDName, ".spec.conversion.strategy"))
		s.With(t).Helm("", "upgrade", release, chart, "--reuse-values",
			"--set=chartValues.datapowerservice.registries.nonproduction=mirror.test")
		e.In(t, "team-a").Apply(env.Service("gateway", "version: 10.6.0.99"))
		e.With(t).At("team-a").Becomes("sts/gateway", ".spec.template.spec.containers[0].image",
			"mirror.test/datapower-nonprod:10.6.0.99")
		assert.Equal(t, "infra",
			s.Field("deployment/"+install.ConversionName, ".spec.template.spec.tolerations[*].key"),
			"it runs where the operator may")
	})
	before := conversion(e)
	assert.ErrorContains(t, helmTest(s, release, "--timeout=5s"), "connection refused",
		"the test must fail while no webhook answers")

	next := filepath.Join(t.TempDir(), "chart")
	require.NoError(t, os.CopyFS(next, os.DirFS(chart)))
	file := filepath.Join(next, "manifests/crds.yaml")
	text, err := os.ReadFile(file)
	require.NoError(t, err)
	edited := strings.ReplaceAll(string(text), "    - cp4i\n", "    - cp4i\n    - next\n")
	require.NoError(t, os.WriteFile(file, []byte(edited), 0o600))
	s.Helm("", "upgrade", release, next, "--wait", "--timeout=3m")
	assert.Contains(t, e.Field("crd/"+install.CRDName, ".spec.names.categories"), "next",
		"the definitions are upgraded")
	assert.Equal(t, before, conversion(e), "after the upgrade")

	s.Helm("", "uninstall", release, "--wait")
	s.Gone("deployment/datapower-operator")
	assert.NotNil(t, e.At("team-a").Get("dp/gateway"), "the services outlive the release")
	assert.Equal(t, before, conversion(e), "after the removal")
	s.Helm("", "install", release, chart, "--wait", "--timeout=3m")
	assert.Equal(t, before, conversion(e), "after the second installation")

	s.Helm("", "uninstall", release, "--wait")
	// This command is in docs/install.md.
	e.Kubectl("delete", "crd,validatingadmissionpolicy,validatingadmissionpolicybinding,clusterrole,priorityclass",
		"--selector=app.kubernetes.io/part-of=datapower-operator")
	s.Gone("crd/"+install.CRDName, "priorityclass/datapower-operator", "deployment/"+install.ConversionName)
}

// helmTest does what helm test would on a real node: it creates the hooks, and runs the pod's command as its account.
func helmTest(s *env.Env, release string, args ...string) error {
	s.Helper()
	const name = "datapower-operator-test"
	s.Apply(s.Helm("", "get", "hooks", release), "--validate=strict")
	command := strings.Fields(s.Field("pod/"+name, ".spec.containers[0].command[*]"))
	require.NotEmpty(s, command)
	cmd := exec.Command(filepath.Join(env.NeedPrograms(s), command[0]), append(command[1:], args...)...)
	kubeconfig := s.KubeconfigFor("system:serviceaccount:"+system+":"+name, "system:authenticated")
	cmd.Env = []string{"KUBECONFIG=" + kubeconfig}
	_, err := s.Exec(cmd, "")
	s.Kubectl("delete", "pod", name, "--force")
	return err
}
