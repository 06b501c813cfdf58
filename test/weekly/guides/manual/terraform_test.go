// SPDX-License-Identifier: Apache-2.0

//go:build slow

package manual_test

import (
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/datapower-operator/datapower-operator/test/lib/env"
	"github.com/datapower-operator/datapower-operator/test/lib/guide"
)

const terraformGuide = "docs/guides/terraform.md"

// listedBlock matches a block of the spec in the guide's list of edits that need a second apply.
var listedBlock = regexp.MustCompile("(?m)^- `(\\w+ = .*)`$")

// installOpenTofu downloads OpenTofu and its provider. It returns commands after which tofu needs no registry and asks
// no question.
func installOpenTofu(e *env.Env) (exports string) {
	programs, err := e.Exec(exec.CommandContext(e.Context(), env.File(e, "hack/download.sh"), "opentofu"), "")
	require.NoError(e, err, "this test needs micromamba, mamba or conda")
	// The package has the provider under the name of Terraform's registry.
	plugins := e.TempDir()
	packaged := os.DirFS(filepath.Join(programs, "../plugins/registry.terraform.io"))
	require.NoError(e, os.CopyFS(filepath.Join(plugins, "registry.opentofu.org"), packaged))
	return fmt.Sprintf("export PATH=%q:$PATH TF_CLI_ARGS=-no-color TF_CLI_ARGS_apply=-auto-approve "+
		"TF_CLI_ARGS_init=-plugin-dir=%q\n", programs, plugins)
}

func TestTheTerraformExampleSurvivesEdits(t *testing.T) {
	t.Parallel()
	e := shared.With(t).At("edge")
	f := newFollower(e, installOpenTofu(e))
	f.run(`mkdir .kube; cp "$KUBECONFIG" .kube/config`)
	f.followSections(terraformGuide, "Create a service")
	edit := func(from, to string) { env.EditFile(t, filepath.Join(f.folder, "main.tf"), from, to) }
	apply := func() {
		f.run(f.exports + "tofu apply; tofu plan -detailed-exitcode")
		f.run("kubectl datapower rollout status edge --timeout=4m")
	}
	container := func(path string) string { return f.Field("pod/edge-0", ".spec.containers[0]"+path) }

	edit(`cpu = "1", memory = "4Gi"`, `cpu = "2", memory = "6Gi"`)
	apply()
	assert.JSONEq(t, `{"cpu": "2", "memory": "6Gi"}`, container(".resources.limits"))

	edit(`cpu = "2"`, `cpu = "1"`)
	edit("7879", "7900")
	apply()
	assert.Equal(t, "1", container(".resources.limits.cpu"))
	for _, probe := range []string{".startupProbe", ".livenessProbe", ".readinessProbe"} {
		assert.Contains(t, container(probe), "7900", probe)
	}

	blocks := listedBlock.FindAllStringSubmatch(guide.Page(t, terraformGuide), -1)
	require.NotEmpty(t, blocks)
	for _, block := range blocks {
		edit("spec = {\n", "spec = {\n"+block[1]+"\n")
		failure := f.run(f.exports + "! tofu apply 2>&1")
		assert.Contains(t, failure, "Provider produced inconsistent result after apply", block[1])
		f.run(f.exports + "tofu apply; tofu plan -detailed-exitcode")
	}

	f.Kubectl("scale", "dp/edge", "--replicas=2")
	assert.Contains(t, f.run(f.exports+"! tofu apply 2>&1"), "There was a field manager conflict")
	f.followSections(terraformGuide, "Apply after a change with kubectl")
	assert.Equal(t, "1", f.Field("dp/edge", ".spec.replicas"))

	edit("rolloutGate = {}\n", "")
	f.run(f.exports + "tofu apply")
	assert.NotEmpty(t, f.Field("dp/edge", ".spec.rolloutGate"), "The guide says that a removed block can stay.")
	f.followSections(terraformGuide, "Remove a block")
	assert.Empty(t, f.Field("dp/edge", ".spec.rolloutGate"))
	f.run(f.exports + "tofu apply")
	assert.Empty(t, f.Field("dp/edge", ".spec.rolloutGate"))
}
