// SPDX-License-Identifier: Apache-2.0

package importer_test

import (
	"maps"
	"os"
	"os/exec"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/datapower-operator/datapower-operator/api/datapower/v1beta3"
	"github.com/datapower-operator/datapower-operator/internal/gatewayconfig"
	simulated "github.com/datapower-operator/datapower-operator/test/gateway/config"
	. "github.com/datapower-operator/datapower-operator/test/lib/plugintest"
)

const (
	acceptFree = "--accept-license=L-PYHE-KX6R8F"
	acceptPaid = "--accept-license=L-EYGU-PVGRBC"
)

// startProject returns the service of the project in a folder, and the files that its gateways start with.
func startProject(t *testing.T, name string) (*v1beta3.DataPowerService, simulated.Files) {
	t.Helper()
	return assembled(t, gatewayconfig.Objects{name + "-user-admin": {"password": []byte("new-value")}}, name)
}

func TestOnlyProductionHasThreeGatewaysAnExactVersionAndNoExtraPod(t *testing.T) {
	u := offline(t, nil)
	require.NoError(t, u.Run("init", "small", acceptFree))
	require.NoError(t, u.Run("init", "large", acceptPaid, "--use=production"))

	small, _ := startProject(t, "small")
	assert.Equal(t, "10.6-lts", small.Spec.Version)
	assert.EqualValues(t, 1, *small.Spec.Replicas)
	assert.EqualValues(t, 1, *small.Spec.UpdateStrategy.MaxSurge)

	large, _ := startProject(t, "large")
	assert.Regexp(t, `^10\.6\.0\.\d+$`, large.Spec.Version)
	assert.EqualValues(t, 3, *large.Spec.Replicas)
	assert.Nil(t, large.Spec.UpdateStrategy)
	require.Len(t, large.Spec.TopologySpreadConstraints, 1)
	assert.Equal(t, "topology.kubernetes.io/zone", large.Spec.TopologySpreadConstraints[0].TopologyKey)
}

func TestAnEditedScriptNeedsNoPacking(t *testing.T) {
	u := offline(t, nil)
	require.NoError(t, u.Run("init", "shop", acceptFree))
	assert.Equal(t, []string{
		".gitattributes", ".gitignore", "README.md", "create-secrets.sh", "datapowerservice.yaml", "deploy.sh",
		"domains/default/default.cfg", "domains/shop/environment/environment.cfg", "domains/shop/scripts/hello.js",
		"domains/shop/shop.cfg", "kustomization.yaml", "name-references.yaml",
	}, slices.Sorted(maps.Keys(FilesOf(t, "shop"))))
	before, _ := startProject(t, "shop")

	const edited = `session.output.write("edited");`
	Files{"shop/domains/shop/scripts/hello.js": edited}.Write(t)
	require.NoError(t, u.Run("lint", "--strict", "shop"), u.Out.String())
	after, files := startProject(t, "shop")
	assert.Equal(t, edited, string(files[simulated.FileAt("shop", "local:///hello.js")]))
	assert.NotEqual(t, before.Spec, after.Spec, "Flux and Argo CD wait only for a new generation.")
}

func TestInitOverwritesNothing(t *testing.T) {
	existing := Files{"shop/README.md": "mine", "hidden/.git/HEAD": "mine", "file": "mine"}
	u := offline(t, existing)
	for _, name := range []string{"shop", "hidden", "file"} {
		assert.ErrorContains(t, u.Run("init", name, acceptFree), "name another with --output-dir", name)
	}
	assert.Equal(t, existing, FilesOf(t, "."))

	require.NoError(t, u.Run("init", "shop", acceptFree, "--output-dir=gateways/shop"))
	assert.Contains(t, u.Out.String(), filepath.FromSlash("gateways/shop/create-secrets.sh"))
}

// fakeKubectl keeps the value of each Secret as a file of the folder secrets, and prints the arguments that write one.
const fakeKubectl = `#!/bin/sh
[ -z "${UNREACHABLE:-}" ] || exit 1
case $1 in
  get) [ ! -e "secrets/$3" ] || echo "secret/$3" ;;
  create | apply)
    mkdir -p secrets
    sed 's/.*"name": "\([^"]*\)".*"\([^"]*\)"}}/\1 \2/' |
      { read -r name value; echo "$value" | base64 -d >"secrets/$name"; }
    echo "$*" ;;
esac
`

// createSecrets runs the script of the project shop with variables, and returns its output.
func createSecrets(t *testing.T, variables ...string) (string, error) {
	t.Helper()
	return createSecretsWith(t, []string{"--context=test"}, variables)
}

func createSecretsWith(t *testing.T, flags, variables []string) (string, error) {
	t.Helper()
	bin := t.TempDir()
	require.NoError(t, os.WriteFile(filepath.Join(bin, "kubectl"), []byte(fakeKubectl), 0o700))
	cmd := exec.CommandContext(t.Context(), "shop/create-secrets.sh", flags...)
	cmd.Env = append([]string{"PATH=" + bin + ":" + os.Getenv("PATH")}, variables...)
	out, err := cmd.CombinedOutput()
	return string(out), err
}

func TestTheScriptCreatesARandomPasswordOnce(t *testing.T) {
	require.NoError(t, offline(t, nil).Run("init", "shop", acceptFree, "--namespace=prod"))
	_, err := createSecrets(t, "UNREACHABLE=1")
	require.Error(t, err)

	out, err := createSecrets(t)
	require.NoError(t, err, out)
	assert.Equal(t, "create -f - --namespace prod --context=test\n", out)
	first := FilesOf(t, "secrets")
	assert.Regexp(t, `^[A-Za-z0-9]{20}$`, first["shop-user-admin"])

	out, err = createSecrets(t, "ADMIN_PASSWORD=another")
	require.NoError(t, err, out)
	assert.Equal(t, first, FilesOf(t, "secrets"), "A new password would restart the gateways.")

	require.NoError(t, os.RemoveAll("secrets"))
	out, err = createSecrets(t)
	require.NoError(t, err, out)
	assert.NotEqual(t, first, FilesOf(t, "secrets"))
}

func TestTheScriptOfAPaidEditionAlsoCreatesThePullSecret(t *testing.T) {
	require.NoError(t, offline(t, nil).Run("init", "shop", acceptPaid, "--use=nonproduction"))
	out, err := createSecrets(t, `ADMIN_PASSWORD=hush %s \n`)
	require.NoError(t, err, out)
	assert.Contains(t, out, "set ENTITLEMENT_KEY")
	assert.NotContains(t, out, "hush")
	assert.Equal(t, Files{"shop-user-admin": `hush %s \n`}, FilesOf(t, "secrets"))

	out, err = createSecrets(t, "ENTITLEMENT_KEY=hush-key")
	require.NoError(t, err, out)
	assert.NotContains(t, out, "hush")
	assert.JSONEq(t, `{"auths": {"cp.icr.io": {"username": "cp", "password": "hush-key"}}}`,
		FilesOf(t, "secrets")["ibm-entitlement-key"])
}

func TestTheScriptTakesAKeyAsPeopleSaveIt(t *testing.T) {
	for _, key := range []string{"hush-key\r", " hush-key\r\n", "hush-\nkey"} {
		require.NoError(t, offline(t, nil).Run("init", "shop", acceptPaid, "--use=nonproduction"))
		out, err := createSecrets(t, "ENTITLEMENT_KEY="+key)
		require.NoError(t, err, out)
		assert.JSONEq(t, `{"auths": {"cp.icr.io": {"username": "cp", "password": "hush-key"}}}`,
			FilesOf(t, "secrets")["ibm-entitlement-key"])
	}
}

func TestReplaceChangesOnlyTheValuesThatTheUserNames(t *testing.T) {
	for variable, changed := range map[string]string{
		"ADMIN_PASSWORD=new": "shop-user-admin", "ENTITLEMENT_KEY=new": "ibm-entitlement-key", "A=": "shop-user-admin",
	} {
		require.NoError(t, offline(t, nil).Run("init", "shop", acceptPaid, "--use=nonproduction"))
		Files{"secrets/shop-user-admin": "old", "secrets/ibm-entitlement-key": "old"}.Write(t)
		out, err := createSecretsWith(t, []string{"--context=a b", "--replace"}, []string{variable})
		require.NoError(t, err, out)
		assert.Contains(t, out, "-f - --context=a b\n")
		keepsPassword := changed != "shop-user-admin"
		assert.Equal(t, keepsPassword, strings.Contains(out, "unset ENTITLEMENT_KEY"), out)
		for name, value := range FilesOf(t, "secrets") {
			assert.Equal(t, name == changed, value != "old", "%s with %s", name, variable)
		}
	}
}
