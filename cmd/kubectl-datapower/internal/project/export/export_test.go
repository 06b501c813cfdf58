// SPDX-License-Identifier: Apache-2.0

package export

import (
	"archive/tar"
	"bytes"
	"compress/gzip"
	"crypto/rand"
	"errors"
	"io"
	"maps"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/datapower-operator/datapower-operator/api/datapower/v1beta3"
	"github.com/datapower-operator/datapower-operator/cmd/kubectl-datapower/internal/project/script"
	"github.com/datapower-operator/datapower-operator/internal/gatewayconfig"
	"github.com/datapower-operator/datapower-operator/internal/gatewayconfig/archive"
	"github.com/datapower-operator/datapower-operator/internal/gatewayconfig/marker"
	"github.com/datapower-operator/datapower-operator/test/gateway/config"
)

// unset are arguments 8 to 26 of an authenticate step.
const unset = ` "" "" "" "" "" "" "" "" "" "" "" "" "" "" "" "" "" "" ""`

// saved is a start-up file as gateways write it. Each value with "hush" is a credential.
const saved = `top; configure terminal;

# configuration 54bdf0 generated Mon Dec 21 10:18:46 2026; firmware version 337833

%if% available "domain-settings"

domain-settings
  admin-state enabled
  password-treatment masked
  passphrase "hush-passphrase"
exit

%endif%

password-alias "ldap"
  password-encrypted "hush-alias"
exit

crypto
  sskey "session" "cert:///session.key"
exit

crypto
  key "gw" "cert:///deep/gw.key" password "hush-key"
exit

crypto
  key "old" "cert:///gw.key" password-alias "keys"
exit

%if% available "sql-source"

sql-source "orders"
  username "reader"
  password-alias "db"
  no read-only 
exit

%endif%

%if% available "aaapolicy"

aaapolicy "staff"
 extract-identity  "http-basic-auth" "" "login" "off"
 authenticate ldap "" "ldap.example.com" "389" "" "absolute" "3"` + unset + ` "cn=reader" "hush-bind" "userPassword" "LTPA2"
 authorize xmlfile "local:///staff.xml" "" "any"
exit

%endif%

oauth-supported-client "app"
  client-secret "hush client"
  shared-secret "session"
  client-authen-method secret
  backend-url "https://reader:hush-url@backend/orders"
exit
`

const cleaned = `top; configure terminal;
# MOVED to passwordMap of the DataPowerService: password-alias "db"
# MOVED to passwordMap of the DataPowerService: password-alias "keys"
# MOVED to passwordMap of the DataPowerService: password-alias "ldap"
# MOVED to settings of the DataPowerService: the passphrase of domain-settings

crypto
  sskey "session" "cert:///session.key"
exit

crypto
# VALUE REMOVED: password
  key "gw" "cert:///deep/gw.key" password ""
exit

crypto
  key "old" "cert:///gw.key" password-alias "keys"
exit

%if% available "sql-source"

sql-source "orders"
  username "reader"
  password-alias "db"
  no read-only
exit

%endif%

%if% available "aaapolicy"

aaapolicy "staff"
 extract-identity  "http-basic-auth" "" "login" "off"
# VALUE REMOVED: authenticate
 authenticate ldap "" "ldap.example.com" "389" "" "absolute" "3"` + unset + ` "cn=reader" "" "userPassword" "LTPA2"
 authorize xmlfile "local:///staff.xml" "" "any"
exit

%endif%

oauth-supported-client "app"
# VALUE REMOVED: client-secret
  client-secret ""
  shared-secret "session"
  client-authen-method secret
# VALUE REMOVED: the password in a URL
  backend-url "https://reader@backend/orders"
exit
`

func TestTheConfigurationComesWithoutCredentials(t *testing.T) {
	result, err := Make(Source{Domain: "My_Shop", Config: []byte(saved)})
	require.NoError(t, err)
	assert.Equal(t, "my-shop-config", result.Config.Name)
	assert.Equal(t, map[string]string{"My_Shop.cfg": cleaned}, result.Config.Data)
	assert.Equal(t, []string{"db", "keys", "ldap"}, result.Aliases)
	assert.Equal(t, []string{"cert:///deep/gw.key", "cert:///gw.key", "cert:///session.key"}, result.Certificates)
	assert.True(t, result.Passphrase)
	assert.Equal(t, Notes{
		useAlias: {
			"key gw: password", "aaapolicy staff: authenticate",
			"oauth-supported-client app: client-secret", "oauth-supported-client app: the password in a URL",
		},
	}, result.Notes)
}

// The operator puts the exported file into the start-up file of another gateway.
func TestAnExportedConfigurationIsExportedAsItIs(t *testing.T) {
	started := `# BEGIN datapower-operator (replaced at every start)
top; configure terminal;

%if% available "domain-settings"
domain-settings
  admin-state enabled
  password-treatment masked
  passphrase "hush"
exit
%endif%

password-alias "ldap"
  password "hush"
exit

` + cleaned + "# END datapower-operator\n"
	assert.Equal(t, cleaned, clean(started).text)
	result, err := Make(Source{Domain: "a", Config: []byte(strings.ReplaceAll(cleaned, "\n", "\r\n"))})
	require.NoError(t, err)
	assert.Equal(t, cleaned, result.Config.Data["a.cfg"])
}

func TestHandWrittenFilesLoseOnlyTheirSecrets(t *testing.T) {
	const alias = aliasMarker + "\"db\"\n"
	for text, want := range map[string]string{
		`password-alias "db"; password "hush"; exit; statistics`: alias + "\nstatistics\n",
		"sql-source a\npassword-alias db\nusername u\nexit":      alias + "\nsql-source a\npassword-alias db\nusername u\nexit\n",
		"sql-source a\npassword hush\nexit": "\nsql-source a\n" + marker.Line("password") +
			"password \"\"\nexit\n",
		"# rotate the key yearly": "\n# rotate the key yearly\n",
		"domain-settings\n passphrase hush\n password-treatment none\nexit": passphraseMarker +
			"\n\ndomain-settings\n password-treatment none\nexit\n",
	} {
		assert.Equal(t, script.Enter+"\n"+want, clean(text).text)
	}
}

func TestWhatTheOperatorWritesIsNotExported(t *testing.T) {
	result := gatewayconfig.Assemble(gatewayconfig.Input{
		Offline: true, ConfigMaps: gatewayconfig.Objects{"shop": {"shop.cfg": []byte("statistics\n")}},
		Spec: &v1beta3.DataPowerServiceSpec{
			Peering: []v1beta3.Peering{{Name: "sessions", Domain: "shop", Port: 16380, MonitorPort: 26380}},
			Domains: []v1beta3.Domain{{Name: "shop", DPApp: &v1beta3.DPApp{Config: []string{"shop"}}}},
		},
	})
	require.NoError(t, result.Findings.Err())
	mounted := config.Files{}
	for _, part := range result.Parts {
		maps.Copy(mounted, part.Data)
	}
	files, err := config.Assemble(mounted)
	require.NoError(t, err)
	started := string(files[config.FileAt("shop", "config:///shop.cfg")])
	require.Contains(t, started, "gateway-peering")
	assert.Equal(t, commands{text: script.Enter + "\n\nstatistics\n", notes: Notes{}}, clean(started))
}

func TestFilesAreInArchivesThatFit(t *testing.T) {
	noise := func(size int) []byte {
		data := make([]byte, size)
		_, _ = rand.Read(data)
		return data
	}
	files := map[string][]byte{
		"a.xsl": []byte("a"), "b.js": []byte(`const options = {password: 'hush'}`), "big/1": noise(600 << 10), "big/2": noise(600 << 10), "huge": noise(2 << 20), "zeros": make([]byte, 2<<20),
		"store.P12": []byte("hush"), "keys.txt": []byte("x\n-----BEGIN RSA PRIVATE KEY-----\nhush"),
	}
	result, err := Make(Source{Domain: "shop", Files: files})
	require.NoError(t, err)
	require.Len(t, result.Local, 2)
	assert.Equal(t, "shop-local", result.Local[0].Name)
	assert.Equal(t, "shop-local-2", result.Local[1].Name)
	unpacked := map[string][]byte{}
	for _, local := range result.Local {
		data := local.BinaryData["local.tar.gz"]
		assert.LessOrEqual(t, len(data), 1<<20)
		zipped, err := gzip.NewReader(bytes.NewReader(data))
		require.NoError(t, err)
		for archive := tar.NewReader(zipped); ; {
			header, err := archive.Next()
			if errors.Is(err, io.EOF) {
				break
			}
			require.NoError(t, err)
			unpacked[header.Name], err = io.ReadAll(archive)
			require.NoError(t, err)
		}
	}
	assert.Equal(t, Notes{
		replacedBy(marker.LargeFile): {"local:///huge"},
		replacedBy(marker.KeyFile):   {"local:///keys.txt in the gateway", "local:///store.P12 in the gateway"},
		check:                        {"local:///b.js: line 1"},
	}, result.Notes)
	files["huge"] = marker.File(marker.LargeFile)
	files["store.P12"], files["keys.txt"] = marker.File(marker.KeyFile), marker.File(marker.KeyFile)
	assert.Equal(t, files, unpacked)
	again, err := Make(Source{Domain: "shop", Files: files})
	require.NoError(t, err)
	assert.Equal(t, result.Local, again.Local)
}

func TestAConfigurationThatDoesNotFitIsRefused(t *testing.T) {
	_, err := Make(Source{Domain: "shop", Config: []byte("http " + strings.Repeat("x", 2<<20))})
	require.ErrorIs(t, err, ErrTooLarge)
}

func TestCopiesOfCommandsAndArchivesKeepNoSecret(t *testing.T) {
	const saved = "# before the update\r\ntop; configure terminal;\r\nsql-source a\r\n  password \"hush\"\r\nexit\r\n"
	pack := func(name string, data []byte) []byte {
		packed, err := archive.Write([]archive.File{{Path: name, Data: data}})
		require.NoError(t, err)
		return packed
	}
	kept := map[string][]byte{
		"schemas.tgz": pack("a.xsd", []byte("<schema/>")), "scripts.tgz": pack("a.js", []byte("password = 'x'")),
		"locked.zip": []byte("PK\x03\x04 unreadable"), "notes.txt": []byte("password rules\nrun configure terminal first\n"),
	}
	files := map[string][]byte{
		"shop.cfg.bak": []byte(saved), "OLD.CFG": []byte("password hush\n"),
		"backup.tgz": pack("shop.tgz", pack("shop.cfg", []byte(saved))), "keys.tgz": pack("a.p12", []byte("hush")),
	}
	maps.Copy(files, kept)
	result, err := Make(Source{Domain: "shop", Files: files})
	require.NoError(t, err)
	assert.Equal(t, Notes{
		changedFile:                {"local:///OLD.CFG", "local:///shop.cfg.bak"},
		replacedBy(marker.Archive): {"local:///backup.tgz in the gateway", "local:///keys.tgz in the gateway"},
		check:                      {"local:///locked.zip", "local:///scripts.tgz"},
	}, result.Notes)
	kept["backup.tgz"], kept["keys.tgz"] = marker.File(marker.Archive), marker.File(marker.Archive)
	kept["OLD.CFG"] = []byte(marker.Line("password") + "password \"\"\n")
	kept["shop.cfg.bak"] = []byte(strings.Replace(saved, `  password "hush"`,
		marker.Line("password")+"  password \"\"", 1))
	assert.Equal(t, kept, result.Files)
}
