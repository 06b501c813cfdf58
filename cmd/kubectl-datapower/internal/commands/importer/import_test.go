// SPDX-License-Identifier: Apache-2.0

package importer_test

import (
	"archive/zip"
	"bytes"
	"maps"
	"os"
	"os/exec"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	"k8s.io/apimachinery/pkg/runtime"

	"github.com/datapower-operator/datapower-operator/api/datapower/v1beta3"
	"github.com/datapower-operator/datapower-operator/cmd/kubectl-datapower/internal/cli"
	"github.com/datapower-operator/datapower-operator/cmd/kubectl-datapower/internal/cli/chart"
	"github.com/datapower-operator/datapower-operator/cmd/kubectl-datapower/internal/cli/diff"
	"github.com/datapower-operator/datapower-operator/cmd/kubectl-datapower/internal/commands/importer"
	"github.com/datapower-operator/datapower-operator/cmd/kubectl-datapower/internal/commands/lint"
	"github.com/datapower-operator/datapower-operator/cmd/kubectl-datapower/internal/project/manifest"
	"github.com/datapower-operator/datapower-operator/internal/gatewayconfig"
	simulated "github.com/datapower-operator/datapower-operator/test/gateway/config"
	. "github.com/datapower-operator/datapower-operator/test/lib/plugintest"
)

// appliance returns the top of a backup. Each value with "hush" in it is secret.
func appliance(t *testing.T) Files {
	return Files{
		"export.xml": FilesOf(t, "testdata/backup")["export.xml"], "dp-aux/schema.xml": "<schema/>",
		"default.zip": FilesOf(t, "testdata/backup/default").Zip(t),
		"My_Shop.zip": FilesOf(t, "testdata/backup/My_Shop").Zip(t),
	}
}

// assembled returns the service among some manifests, and the files that its gateways start from.
func assembled(
	t *testing.T, secrets gatewayconfig.Objects, paths ...string,
) (*v1beta3.DataPowerService, simulated.Files) {
	t.Helper()
	objects, err := manifest.Read(manifest.Sources{Files: paths})
	require.NoError(t, err)
	service := &v1beta3.DataPowerService{}
	in := gatewayconfig.Input{Spec: &service.Spec, Secrets: secrets, ConfigMaps: gatewayconfig.Objects{}}
	for _, object := range objects {
		if chart.IsService(object.Unstructured) {
			err = runtime.DefaultUnstructuredConverter.FromUnstructured(object.Object, service)
		} else {
			in.ConfigMaps[object.GetName()], err = manifest.Data(object.Unstructured)
		}
		require.NoError(t, err)
	}
	loaded, err := chart.Load("", chart.Site{})
	require.NoError(t, err)
	in.Settings, err = gatewayconfig.SettingsFrom(loaded.Values)
	require.NoError(t, err)
	result := gatewayconfig.Assemble(in)
	require.NoError(t, result.Findings.Err())
	mounted := simulated.Files{}
	for _, part := range result.Parts {
		maps.Copy(mounted, part.Data)
	}
	started, err := simulated.Assemble(mounted)
	require.NoError(t, err)
	return service, started
}

// secretsOf returns the Secrets that the script of an import would create.
func secretsOf(script string) gatewayconfig.Objects {
	secrets := gatewayconfig.Objects{}
	for _, file := range strings.Fields(strings.Split(script, "'")[1]) {
		name, key, _ := strings.Cut(file, "/")
		if secrets[name] == nil {
			secrets[name] = map[string][]byte{}
		}
		secrets[name][key] = []byte("new-value")
	}
	return secrets
}

func TestABackupBecomesAServiceThatStarts(t *testing.T) {
	u := offline(t, Files{"backup.zip": appliance(t).Zip(t)})
	require.NoError(t, u.Run("import", "backup.zip", "--name", "gw"))
	assert.Equal(t, "[1/2] domain default\n[2/2] domain My_Shop\n", u.Problem.String())
	written := FilesOf(t, "gw")
	for name, text := range written {
		for inner, data := range diff.Unpacked(map[string][]byte{name: []byte(text)}) {
			assert.NotContains(t, string(data), "hush", inner)
		}
	}
	for _, note := range []string{
		"`ethernet eth0`", "`Matching unsaved`", "`retired`", "`former`",
		"`source-http orders: 8080`", "`local:///old.p12 in backup.zip`", "`local:///partners.xml in backup.zip`",
		"`user-agent backend: basicauth`", "`config:///copy.cfg`",
	} {
		assert.Contains(t, written["REPORT.md"], "\n- "+note+"\n")
	}
	assert.Contains(t, written["domains/default/default.cfg"],
		"# NOT IMPORTED: a container lacks this object\n# ethernet \"eth0\"\n")
	require.ErrorIs(t, u.Run("lint", "gw"), lint.ErrFindings)
	assert.Regexp(t, `^gw/datapowerservice.yaml:\d+: warning: .*\[license\]\n.*\[metering\]\n`+
		`gw/domains/my-shop/My_Shop.cfg:\d+: error: .*\[removed-value\]\n`+
		`gw/domains/my-shop/local/old.p12:1: error: .* private key: .*\[removed-value\]\n`+
		`gw/domains/my-shop/local/partners.xml:1: error: .* logins: .*\[removed-value\]\nErrors: 3`,
		u.Out.String())

	secrets := secretsOf(written["create-secrets.sh"])
	assert.Equal(t,
		[]string{"gw-my-shop-db-1-password", "gw-my-shop-db-1-password-2", "gw-user-admin", "gw-user-deployer"},
		slices.Sorted(maps.Keys(secrets)))
	service, started := assembled(t, secrets, "gw")
	assert.False(t, service.Spec.License.Accept)
	gateway := simulated.Load(started)
	assert.Empty(t, gateway.Errors)
	assert.NotNil(t, gateway.Domain("My_Shop").Object("HTTPSourceProtocolHandler", "orders"))
	content, _ := gateway.File("My_Shop", "local:///xsl/route.xsl")
	assert.Equal(t, "<stylesheet/>\n", string(content))
}

func TestFoldersOfGatewaysAreImported(t *testing.T) {
	shop := []string{"shop/local.tgz", "shop/local/a.js", "shop/shop.cfg"}
	for name, c := range map[string]struct {
		input Files
		want  []string
	}{
		"of a container": {
			Files{
				"config/auto-startup.cfg": "statistics", "config/shop/shop.cfg": "statistics", "local/shop/a.js": "a",
			},
			append([]string{"default/default.cfg"}, shop...),
		},
		"of one domain": {
			Files{"shop.cfg": "exec config:///more.cfg", "more.cfg": "statistics", "local/a.js": "a"}, shop,
		},
		"of an export with all files": {
			Files{
				"export.xml": `<x><configuration domain="shop"/></x>`, "config/shop.cfg": "statistics",
				"config/b.cfg": "", "local/a.js": "a",
			}, shop,
		},
	} {
		t.Run(name, func(t *testing.T) {
			require.NoError(t, offline(t, c.input.Below("in/")).Run("import", "in"))
			written := FilesOf(t, "gateway/domains")
			delete(written, "default/rest-mgmt.cfg")
			assert.Equal(t, c.want, slices.Sorted(maps.Keys(written)))
			assert.Contains(t, written["shop/shop.cfg"], "\nstatistics\n")
		})
	}
}

func TestARefusedBackupLeavesNothing(t *testing.T) {
	top := appliance(t)
	var huge bytes.Buffer
	archive := zip.NewWriter(&huge)
	_, err := archive.CreateRaw(&zip.FileHeader{Name: "local/huge", Method: zip.Deflate, UncompressedSize64: 1 << 30})
	require.NoError(t, err)
	require.NoError(t, archive.Close())
	for want, input := range map[string]string{
		"a secure backup":                  Files{"b/backupmanifest.xml": "<x/>", "b/config.tgz": "x"}.Zip(t),
		"no backup, no export and no .cfg": Files{"a.txt": "x"}.Zip(t),
		"download the backup again":        top.Zip(t)[:500],
		"domain z: the limit is 256 MiB":   top.With(Files{"z.zip": huge.String()}).Zip(t),
		"leads out of the archive":         top.With(Files{"z.zip": Files{"local/../../x": "x"}.Zip(t)}).Zip(t),
	} {
		t.Run(want, func(t *testing.T) {
			assert.ErrorContains(t, offline(t, Files{"backup.zip": input}).Run("import", "backup.zip"), want)
			assert.NoDirExists(t, "gateway")
		})
	}
	u := offline(t, Files{"backup.zip": top.Zip(t), "gateway/mine": "x"})
	assert.ErrorContains(t, u.Run("import", "backup.zip"), "not an empty folder")
	assert.Equal(t, Files{"mine": "x"}, FilesOf(t, "gateway"))
	assert.ErrorContains(t, u.Run("import", "backup.zip", "--domain", "shop"), "choose from My_Shop, default")
}

// otherProgram writes its files whenever an import reports progress.
type otherProgram struct {
	t     *testing.T
	files Files
}

func (p otherProgram) Write(line []byte) (int, error) {
	p.files.Write(p.t)
	return len(line), nil
}

func TestAFailedImportKeepsFilesThatAppearMeanwhile(t *testing.T) {
	loaded, err := chart.Load("", chart.Site{})
	require.NoError(t, err)
	offline(t, Files{"backup.zip": appliance(t).Zip(t)})
	others := Files{"new/README.md": "mine", "new/.gitignore": "mine", "new/domains/shop/shop.cfg": "mine"}

	err = importer.Import(t.Context(), []string{"backup.zip"}, importer.Options{
		Name: "gateway", Folder: "new", Catalogue: loaded.Catalogue, Progress: otherProgram{t, others},
	})

	assert.ErrorContains(t, err, "another program writes into the folder")
	require.NoError(t, os.Remove("backup.zip"))
	assert.Equal(t, others, FilesOf(t, "."))
	assert.NoDirExists(t, "new/domains/default")
}

func TestLintFindsAnArchiveThatIsNotApplied(t *testing.T) {
	u := offline(t, Files{"shop.cfg": "statistics"})
	require.NoError(t, u.Run("import", "shop.cfg"))
	Files{"gateway/domains/shop/local/first.js": "a"}.Write(t)
	require.NoError(t, u.Run("import", "--repack", "gateway"))
	require.ErrorIs(t, u.Run("lint", "gateway"), lint.ErrFindings)
	assert.Contains(t, u.Out.String(), "gateway/domains/shop/local.tgz: error: this archive is not applied")
}

func TestTheReportNamesListenersThatAPodCannotOpen(t *testing.T) {
	u := offline(t, Files{"autoconfig.cfg": "ssh \"192.0.2.7\" \"22\"\nweb-mgmt 0 9090\n" +
		"source-https shop\n  local-address 0.0.0.0\n  port 443\nexit\n" +
		"user probe\n  access-level privileged\n  snmp-cred-hashed 0 md5 key hush des key hush\nexit\n"})
	require.NoError(t, u.Run("import", "autoconfig.cfg"))
	report := FilesOf(t, "gateway")["REPORT.md"]
	assert.Contains(t, report, "Listen on 0.0.0.0:\n\n- `ssh: 192.0.2.7`\n\n")
	assert.Contains(t, report, "Use a higher one:\n\n- `ssh: 22`\n- `source-https shop: 443`\n\n")
	assert.Contains(t, report, "\n- `web-mgmt: 9090`\n")
	assert.Regexp(t, "SNMPv3.*\n\n- `probe`\n", report)
}

func TestTheScriptCreatesTheSecretsOfTheReport(t *testing.T) {
	u := offline(t, Files{
		"shop.cfg":    "crypto\n  key k cert:///k.pem\n  certificate c cert:///c.pem\nexit\n",
		"bin/kubectl": "#!/bin/sh\nif [ $1 = create ]; then echo \"$*\"; else cat; echo \"$*\"; fi\n",

		"my values/gw-user-admin/password": "a", "my values/gw-shop-certs/c.pem": "b",
		"my values/gw-shop-certs/c.pem~": "c",
	})
	require.NoError(t, os.Chmod("bin/kubectl", 0o700))
	require.NoError(t, u.Run("import", "shop.cfg", "--name", "gw", "--namespace", "prod"))
	assert.Contains(t, FilesOf(t, "gw")["kustomization.yaml"], "\nnamespace: prod\n")
	t.Setenv("PATH", "bin:"+os.Getenv("PATH"))
	create := func() (string, error) {
		script := exec.CommandContext(t.Context(), "sh", "gw/create-secrets.sh", "my values", "--context=a")
		out, err := script.CombinedOutput()
		return string(out), err
	}
	out, err := create()
	require.Error(t, err)
	assert.Equal(t, "missing or empty: my values/gw-shop-certs/k.pem\n", out)

	require.NoError(t, os.Symlink("c.pem", "my values/gw-shop-certs/k.pem"))
	out, err = create()
	require.NoError(t, err, out)
	const flags = " --namespace prod --context=a"
	const apply = "\napply --server-side -f -" + flags + "\n"
	assert.Equal(t, "create secret generic gw-user-admin --dry-run=client -o yaml"+flags+
		" --from-file=my values/gw-user-admin/password"+apply+
		"create secret generic gw-shop-certs --dry-run=client -o yaml"+flags+
		" --from-file=my values/gw-shop-certs/c.pem --from-file=my values/gw-shop-certs/k.pem"+apply, out)
	assert.ErrorIs(t, u.Run("import", "shop.cfg", "--name", strings.Repeat("a", 53)), cli.ErrUsage)
}

func TestExecutedFilesOfLocalGetSecrets(t *testing.T) {
	u := offline(t, Files{
		"in/shop.cfg":       "exec local:///keys.cfg\n",
		"in/local/keys.cfg": "crypto\n  key k cert:///k.pem password-alias db\nexit\nexec local:///db.txt\n",
		"in/local/db.txt":   "password-alias db\n  password hush\nexit\n",
		"in/local/old.cfg":  "crypto\n  key old cert:///old.pem\nexit\n",
	})
	require.NoError(t, u.Run("import", "in"))
	written := FilesOf(t, "gateway")
	assert.Contains(t, written["create-secrets.sh"], "gateway-shop-certs/k.pem")
	assert.Contains(t, written["create-secrets.sh"], "gateway-shop-db-password/password")
	assert.NotContains(t, written["create-secrets.sh"], "old.pem")
	assert.NotContains(t, written["domains/shop/local/db.txt"], "  password")
	assert.NoError(t, u.Run("lint", "gateway"), u.Out.String())
}
