// SPDX-License-Identifier: Apache-2.0

//go:build slow

package product_test

import (
	"errors"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/datapower-operator/datapower-operator/test/lib/env"
)

// This follows docs/guides/from-an-appliance.md in an empty folder, and then changes the result.
func TestAnApplianceIsImportedChangedAndRestored(t *testing.T) {
	t.Parallel()
	s, folder := shared.In(t, "appliance"), t.TempDir()
	path := strings.Join([]string{env.NeedPrograms(t), filepath.Dir(s.KubectlPath()), os.Getenv("PATH")}, ":")
	try := func(script string) (string, error) {
		cmd := exec.CommandContext(t.Context(), "sh", "-ec", script, "sh",
			env.File(t, "cmd/kubectl-datapower/internal/commands/importer/testdata/backup"))
		cmd.Dir = folder
		cmd.Env = []string{"PATH=" + path, "HOME=" + folder, "KUBECONFIG=" + s.Kubeconfig, env.CoverageVariable()}
		out, err := cmd.CombinedOutput()
		return string(out), err
	}
	run := func(script string) string {
		t.Helper()
		out, err := try(script)
		require.NoError(t, err, out)
		return out
	}
	edit := func(file, old, replacement string) {
		file = filepath.Join(folder, "shop", file)
		text, err := os.ReadFile(file)
		require.NoError(t, err)
		require.Contains(t, string(text), old)
		require.NoError(t, os.WriteFile(file, []byte(strings.Replace(string(text), old, replacement, 1)), 0o600))
	}
	const (
		status = "kubectl datapower rollout status dp/shop --timeout 3m -n appliance"
		apply  = "kubectl apply --server-side -k shop -n appliance; " + status
		diff   = "kubectl datapower render --diff -k shop -n appliance"
		prune  = `used=$(kubectl get -n appliance -k shop \
			-o jsonpath='{range .items[*]}metadata.name!={.metadata.name},{end}') &&
			kubectl delete -n appliance configmap -l datapower.ibm.com/import=shop --field-selector "$used"`
		extras = "  env: [{name: EXTRA, value: x}]\n  expose: {ports: [{name: orders, port: 8080}]}\n"
	)

	run(`kubectl datapower import "$1" --name shop`)
	missing, err := try("shop/create-secrets.sh secrets -n appliance")
	require.Error(t, err)
	for line := range strings.Lines(missing) {
		file := filepath.Join(folder, strings.TrimSpace(strings.TrimPrefix(line, "missing or empty: ")))
		require.NoError(t, os.MkdirAll(filepath.Dir(file), 0o700))
		require.NoError(t, os.WriteFile(file, []byte("hush-hush\n"), 0o600))
	}
	edit("datapowerservice.yaml", "accept: false", "accept: true")
	edit("datapowerservice.yaml", "spec:\n", "spec:\n"+extras)
	edit("domains/my-shop/My_Shop.cfg", "# VALUE REMOVED: basicauth\n  basicauth \"*/old/*\" \"reader\" \"\" \"\"\n",
		"")
	run("rm shop/domains/my-shop/local/old.p12 shop/domains/my-shop/local/partners.xml") // These files are markers.
	run("kubectl datapower import --repack shop")
	run("shop/create-secrets.sh secrets -n appliance; kubectl datapower lint shop; " + apply)
	assert.Equal(t, "No differences.\n", run(diff))
	assert.NotRegexp(t, `hush|aHVzaC|\$[15]\$|H4sI`, run("kubectl datapower render -k shop -n appliance"), "as text, base64, hash or archive")
	run("kubectl datapower must-gather shop -n appliance --file a.tgz")
	assert.NotRegexp(t, `hush|aHVzaC|\$[15]\$|H4sI`, run("tar -xzOf a.tgz"))

	first := s.Field("sts/shop", ".status.updateRevision")
	edit("domains/my-shop/My_Shop.cfg", "port 8080", "port 8080\n  summary new")
	assert.Contains(t, run(diff), "+  summary new\n")
	run(apply)
	assert.Regexp(t, `^configmap "shop-my-shop-config-\w+" deleted.*\n$`, run(prune))
	assert.NotEqual(t, first, s.Field("pod/shop-0", ".metadata.labels.controller-revision-hash"))
	undo := "kubectl datapower rollout undo shop --yes -n appliance --to-revision=previous; "
	assert.Contains(t, run(undo+status), "-  summary new\n")
	assert.Equal(t, first, s.Field("pod/shop-0", ".metadata.labels.controller-revision-hash"))

	local := s.Field("dp/shop", ".spec.domains[1].dpApp.local[0]")
	s.Patch("configmap/"+local, `{"binaryData":{"local.tar.gz":"H4sIAAAA"}}`)
	s.Until("the refusal fails rollout status", func() error {
		if out, err := try("kubectl datapower rollout status shop -n appliance"); err == nil || !strings.Contains(out, "shop-my-shop-local") {
			return errors.New(out)
		}
		return nil
	})
	run("kubectl datapower rollout undo shop --yes -n appliance")
	s.Says("dp/shop", "Error", "False")
	run(status)
	assert.Equal(t, first, s.Field("sts/shop", ".status.updateRevision"))

	edit("datapowerservice.yaml", extras, "")
	removals := run(diff)
	assert.Regexp(t, `(?s)live/appliance/StatefulSet/shop\n.*\n- +- name: EXTRA\n`, removals)
	assert.Contains(t, removals, "\n-kind: Service\n")
}
