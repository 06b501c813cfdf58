// SPDX-License-Identifier: Apache-2.0

package plugin

import (
	"archive/zip"
	"bytes"
	"io"
	"io/fs"
	"maps"
	"os"
	"os/exec"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	"k8s.io/apimachinery/pkg/runtime"

	"github.com/datapower-operator/datapower-operator/api/datapower/v1beta3"
	"github.com/datapower-operator/datapower-operator/cmd/kubectl-datapower/internal/chart"
	"github.com/datapower-operator/datapower-operator/cmd/kubectl-datapower/internal/importer"
	"github.com/datapower-operator/datapower-operator/cmd/kubectl-datapower/internal/manifest"
	"github.com/datapower-operator/datapower-operator/internal/gatewayconfig"
	simulated "github.com/datapower-operator/datapower-operator/test/gateway/config"

	"github.com/datapower-operator/datapower-operator/cmd/kubectl-datapower/internal/diff"
)

// files are contents by path.
type files map[string]string

func (f files) with(more files) files {
	all := maps.Clone(f)
	maps.Copy(all, more)
	return all
}

func (f files) below(prefix string) files {
	moved := files{}
	for name, text := range f {
		moved[prefix+name] = text
	}
	return moved
}

func (f files) zip(t testing.TB) string {
	var out bytes.Buffer
	archive := zip.NewWriter(&out)
	for name, text := range f { // in any order
		w, err := archive.Create(name)
		require.NoError(t, err)
		_, err = io.WriteString(w, text)
		require.NoError(t, err)
	}
	require.NoError(t, archive.Close())
	return out.String()
}

func (f files) write(t testing.TB) {
	for name, text := range f {
		require.NoError(t, os.MkdirAll(filepath.Dir(name), 0o700))
		require.NoError(t, os.WriteFile(name, []byte(text), 0o600))
	}
}

func filesOf(t *testing.T, folder string) files {
	found := files{}
	require.NoError(t, fs.WalkDir(os.DirFS(folder), ".", func(name string, entry fs.DirEntry, err error) error {
		if err != nil || entry.IsDir() {
			return err
		}
		data, err := os.ReadFile(filepath.Join(folder, name))
		found[name] = string(data)
		return err
	}))
	return found
}

// offline returns a terminal without a cluster, in a new folder with these files.
func offline(t *testing.T, f files) *terminal {
	t.Chdir(t.TempDir())
	f.write(t)
	return &terminal{t: t}
}

// appliance returns the top of a backup. Each value with "hush" in it is secret.
func appliance(t *testing.T) files {
	return files{
		"export.xml": filesOf(t, "testdata/backup")["export.xml"], "dp-aux/schema.xml": "<schema/>",
		"default.zip": filesOf(t, "testdata/backup/default").zip(t), "My_Shop.zip": filesOf(t, "testdata/backup/My_Shop").zip(t),
	}
}

// assembled returns the service among some manifests, and the files that its gateways start from.
func assembled(t *testing.T, secrets gatewayconfig.Objects, paths ...string) (*v1beta3.DataPowerService, simulated.Files) {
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
	u := offline(t, files{"backup.zip": appliance(t).zip(t)})
	require.NoError(t, u.run("import", "backup.zip", "--name", "gw"))
	assert.Equal(t, "[1/2] domain default\n[2/2] domain My_Shop\n", u.problem.String())
	written := filesOf(t, "gw")
	for name, text := range written {
		for inner, data := range diff.Unpacked(map[string][]byte{name: []byte(text)}) {
			assert.NotContains(t, string(data), "hush", inner)
		}
	}
	for _, note := range []string{
		"`ethernet eth0`", "`rest-mgmt is disabled`", "`Matching unsaved`", "`retired`", "`former`",
		"`source-http orders: 8080`", "`local:///old.p12`", "`local:///partners.xml`", "`user-agent backend: basicauth`",
		"`config:///copy.cfg`",
	} {
		assert.Contains(t, written["REPORT.md"], "\n- "+note+"\n")
	}
	assert.Contains(t, written["domains/default/default.cfg"],
		"# NOT IMPORTED: a container lacks this object\n# ethernet \"eth0\"\n")
	require.NoError(t, u.run("lint", "gw"), u.out.String())
	assert.Regexp(t, `^gw/datapowerservice.yaml:\d+: warning: .*\[license\]\ngw/domains/my-shop/My_Shop.cfg:\d+: .*\[removed-value\]\n`+
		`gw/domains/my-shop/local.tar.gz: warning: "partners.xml" .*\[removed-value\]\nErrors: 0`, u.out.String())
	require.ErrorIs(t, u.run("lint", "gw", "--strict"), ErrFindings)

	secrets := secretsOf(written["create-secrets.sh"])
	assert.Equal(t, []string{"gw-my-shop-db-1-password", "gw-my-shop-db-1-password-2", "gw-user-admin", "gw-user-deployer"},
		slices.Sorted(maps.Keys(secrets)))
	service, started := assembled(t, secrets, "gw")
	assert.False(t, service.Spec.License.Accept)
	gateway := simulated.Load(started)
	assert.Empty(t, gateway.Errors)
	assert.NotNil(t, gateway.Domain("My_Shop").Object("HTTPSourceProtocolHandler", "orders"))
	content, _ := gateway.File("My_Shop", "local:///xsl/route.xsl")
	assert.Equal(t, "<stylesheet/>\n", string(content))
}

func TestEachFormOfABackupGivesTheSameBytes(t *testing.T) {
	top := appliance(t)
	u := offline(t, files{
		"backup.zip": top.zip(t), "Backup (1).ZIP": appliance(t).zip(t), "windows.zip": top.below(`backup\`).zip(t),
		"mac.zip": top.below("backup/").with(files{"__MACOSX/backup/._export.xml": "x", ".DS_Store": "x"}).zip(t),
	}.with(top.below("unpacked/")).with(filesOf(t, "testdata/backup").below("twice/")))
	require.NoError(t, u.run("import", "backup.zip"))
	for _, input := range []string{"Backup (1).ZIP", "windows.zip", "mac.zip", "unpacked", "twice"} {
		require.NoError(t, u.run("import", input, "-o", "of "+input))
		assert.Equal(t, filesOf(t, "gateway"), filesOf(t, "of "+input), input)
	}
}

func TestFoldersOfGatewaysAreImported(t *testing.T) {
	shop := []string{"shop/local.tar.gz", "shop/local/a.js", "shop/shop.cfg"}
	for name, c := range map[string]struct {
		input files
		want  []string
	}{
		"of a container": {
			files{"config/auto-startup.cfg": "statistics", "config/shop/shop.cfg": "statistics", "local/shop/a.js": "a"},
			append([]string{"default/default.cfg"}, shop...),
		},
		"of one domain": {files{"shop.cfg": "exec config:///more.cfg", "more.cfg": "statistics", "local/a.js": "a"}, shop},
		"of an export with all files": {
			files{"export.xml": `<x><configuration domain="shop"/></x>`, "config/shop.cfg": "statistics", "config/b.cfg": "", "local/a.js": "a"}, shop,
		},
	} {
		t.Run(name, func(t *testing.T) {
			require.NoError(t, offline(t, c.input.below("in/")).run("import", "in"))
			written := filesOf(t, "gateway/domains")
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
		"a secure backup":                  files{"b/backupmanifest.xml": "<x/>", "b/config.tgz": "x"}.zip(t),
		"no backup, no export and no .cfg": files{"a.txt": "x"}.zip(t),
		"download the backup again":        top.zip(t)[:500],
		"domain z: the limit is 256 MiB":   top.with(files{"z.zip": huge.String()}).zip(t),
		"leads out of the archive":         top.with(files{"z.zip": files{"local/../../x": "x"}.zip(t)}).zip(t),
	} {
		t.Run(want, func(t *testing.T) {
			assert.ErrorContains(t, offline(t, files{"backup.zip": input}).run("import", "backup.zip"), want)
			assert.NoDirExists(t, "gateway")
		})
	}
	u := offline(t, files{"backup.zip": top.zip(t), "gateway/mine": "x"})
	assert.ErrorContains(t, u.run("import", "backup.zip"), "not an empty folder")
	assert.Equal(t, files{"mine": "x"}, filesOf(t, "gateway"))
	assert.ErrorContains(t, u.run("import", "backup.zip", "--domain", "shop"), "choose from My_Shop, default")
}

func TestLaterFirmwareGetsALaterChannel(t *testing.T) {
	for firmware, isDefault := range map[string]bool{"XI52.7.2.0.1": true, "IDG.10.6.0.99": true, "IDG.10.6.4.0": false} {
		u := offline(t, files{
			"in/config/a.cfg": "",
			"in/export.xml":   `<x><firmware-version>` + firmware + `</firmware-version><configuration domain="a"/></x>`,
		})
		require.NoError(t, u.run("import", "in"))
		assert.Equal(t, isDefault, strings.Contains(filesOf(t, "gateway")["datapowerservice.yaml"], "version: 10.6-lts"), firmware)
		assert.NoError(t, u.run("lint", "gateway"), u.out.String())
	}
}

func TestEditedFilesArePackedAgain(t *testing.T) {
	u := offline(t, files{"in/shop.cfg": "statistics", "in/local/a.js": "old"})
	require.NoError(t, u.run("import", "in"))
	files{"gateway/domains/shop/local/a.js": "new"}.write(t)
	require.ErrorIs(t, u.run("lint", "gateway"), ErrFindings)
	assert.Contains(t, u.out.String(), "import --repack gateway")
	files{"prod/kustomization.yaml": "resources: [../gateway]"}.write(t)
	require.ErrorIs(t, u.run("lint", "prod"), ErrFindings, "an overlay would apply the old files too")
	require.NoError(t, u.run("import", "--repack", "gateway"))
	require.NoError(t, u.run("lint", "gateway"))
	_, started := assembled(t, secretsOf(filesOf(t, "gateway")["create-secrets.sh"]), "gateway")
	assert.Equal(t, "new", string(started[simulated.FileAt("shop", "local:///a.js")]))
}

func TestLintFindsAnArchiveThatIsNotApplied(t *testing.T) {
	u := offline(t, files{"shop.cfg": "statistics"})
	require.NoError(t, u.run("import", "shop.cfg"))
	files{"gateway/domains/shop/local/first.js": "a"}.write(t)
	require.NoError(t, u.run("import", "--repack", "gateway"))
	require.ErrorIs(t, u.run("lint", "gateway"), ErrFindings)
	assert.Contains(t, u.out.String(), "gateway/domains/shop/local.tar.gz: error: this archive is not applied")
}

func TestTheReportNamesListenersThatAPodCannotOpen(t *testing.T) {
	u := offline(t, files{"autoconfig.cfg": "ssh \"192.0.2.7\" \"22\"\nweb-mgmt 0 9090\n" +
		"source-https shop\n  local-address 0.0.0.0\n  port 443\nexit\n" +
		"user probe\n  access-level privileged\n  snmp-cred-hashed 0 md5 key hush des key hush\nexit\n"})
	require.NoError(t, u.run("import", "autoconfig.cfg"))
	report := filesOf(t, "gateway")["REPORT.md"]
	assert.Contains(t, report, "Listen on 0.0.0.0:\n\n- `ssh: 192.0.2.7`\n\n")
	assert.Contains(t, report, "Use a higher one:\n\n- `ssh: 22`\n- `source-https shop: 443`\n\n")
	assert.Contains(t, report, "\n- `web-mgmt: 9090`\n")
	assert.Regexp(t, "SNMPv3.*\n\n- `probe`\n", report)
}

func TestTheScriptCreatesTheSecretsOfTheReport(t *testing.T) {
	u := offline(t, files{
		"shop.cfg":                         "crypto\n  key k cert:///k.pem\n  certificate c cert:///c.pem\nexit\n",
		"bin/kubectl":                      "#!/bin/sh\nif [ $1 = create ]; then echo \"$*\"; else cat; echo \"$*\"; fi\n",
		"my values/gw-user-admin/password": "a", "my values/gw-shop-certs/c.pem": "b", "my values/gw-shop-certs/c.pem~": "c",
	})
	require.NoError(t, os.Chmod("bin/kubectl", 0o700))
	require.NoError(t, runImport(t.Context(), []string{"shop.cfg"},
		importer.Options{Name: "gw", Namespace: "prod", Folder: "gw", Progress: io.Discard}))
	assert.Contains(t, filesOf(t, "gw")["kustomization.yaml"], "\nnamespace: prod\n")
	t.Setenv("PATH", "bin:"+os.Getenv("PATH"))
	create := func() (string, error) {
		out, err := exec.CommandContext(t.Context(), "sh", "gw/create-secrets.sh", "my values", "--context=a").CombinedOutput()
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
	assert.Equal(t, "create secret generic gw-user-admin --dry-run=client -o yaml"+flags+" --from-file=my values/gw-user-admin/password"+apply+
		"create secret generic gw-shop-certs --dry-run=client -o yaml"+flags+
		" --from-file=my values/gw-shop-certs/c.pem --from-file=my values/gw-shop-certs/k.pem"+apply, out)
	assert.ErrorIs(t, u.run("import", "shop.cfg", "--name", strings.Repeat("a", 53)), ErrUsage)
}

func TestADomainKeepsSettingsThatTheSpecLacks(t *testing.T) {
	for setting, kept := range map[string]bool{
		`file-permissions "Display"`: true, `file-monitoring "Audit+Log"`: true, "config-mode import": true,
		`file-monitoring ""`: false, "config-mode local": false,
	} {
		u := offline(t, files{"in/config/auto-startup.cfg": "domain a\n  " + setting + "\nexit\n", "in/config/a/a.cfg": ""})
		require.NoError(t, u.run("import", "in"))
		assert.Equal(t, kept, strings.Contains(filesOf(t, "gateway")["domains/default/default.cfg"], "\n  "+setting), setting)
		assert.NoError(t, u.run("lint", "gateway"), u.out.String())
	}
}

func TestExecutedFilesOfLocalGetSecrets(t *testing.T) {
	u := offline(t, files{
		"in/shop.cfg":       "exec local:///keys.cfg\n",
		"in/local/keys.cfg": "crypto\n  key k cert:///k.pem password-alias db\nexit\nexec local:///db.txt\n",
		"in/local/db.txt":   "password-alias db\n  password hush\nexit\n",
		"in/local/old.cfg":  "crypto\n  key old cert:///old.pem\nexit\n",
	})
	require.NoError(t, u.run("import", "in"))
	written := filesOf(t, "gateway")
	assert.Contains(t, written["create-secrets.sh"], "gateway-shop-certs/k.pem")
	assert.Contains(t, written["create-secrets.sh"], "gateway-shop-db-password/password")
	assert.NotContains(t, written["create-secrets.sh"], "old.pem")
	assert.NotContains(t, written["domains/shop/local/db.txt"], "  password")
	assert.NoError(t, u.run("lint", "gateway"), u.out.String())
}
