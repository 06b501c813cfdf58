// SPDX-License-Identifier: Apache-2.0

package gatewayconfig

import (
	"fmt"
	"regexp"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/datapower-operator/datapower-operator/internal/gatewayconfig/command"
	"github.com/datapower-operator/datapower-operator/internal/gatewayconfig/textfile"
	"github.com/datapower-operator/datapower-operator/test/gateway/config"
	"github.com/datapower-operator/datapower-operator/test/lib/shapes"
)

const configSpec = "domains: [{name: shop, dpApp: {config: [c]}}]\n"

// commandNames returns the first word of each command, without those that enter the configuration mode.
func commandNames(text string) string {
	var names []string
	for c := range command.All(strings.ReplaceAll(text, enter, "")) {
		names = append(names, c.Word(0))
	}
	return strings.Join(names, " ")
}

func TestEachFileRunsOnce(t *testing.T) {
	for name, c := range map[string]struct {
		a, b, order string
		exists      bool
	}{
		"by name":         {"a", "b", "a b dot", false},
		"later file":      {`a1; exec "config:///b"; a2`, "b", "a1 b a2 dot", false},
		"earlier file":    {"a", "b1\nexec config://a\nb2", "b1 a b2 dot", false},
		"twice":           {"exec config:///b; exec config:///b", "b", "b dot", false},
		"itself":          {"a\nexec config:///a", "b", "a b dot", false},
		"cycle":           {"a\nexec config:///b", "b\nexec config:///a", "dot a b", false},
		"comment":         {"# exec config:///b\na", "b", "a b dot", false},
		"include":         {"include-config i\n config-url config:///b\nexit", "b", "b include-config config-url exit dot", true},
		"manual include":  {"include-config i\n config-url config:///b\n no auto-execute\nexit", "b", "include-config config-url no exit b dot", true},
		"tested":          {"%if% isfile config:///b\nexec config:///b\n%endif%", "%endif%\nb", "%if% b %endif% dot", true},
		"open condition":  {"%if% available x", "b", "%if% %endif% b dot", false},
		"copy from a pod": {"mkdir local:///" + loadedFolder, "b", "b dot", false},
	} {
		r := Assemble(input(t, configSpec, keys{"configmap/c/a": c.a, "configmap/c/b": c.b, "configmap/c/.a": "dot"}))
		files := unpacked(t, r)
		assert.Empty(t, r.Findings, name)
		assert.Equal(t, c.order, commandNames(files["startup/shop/3-files.cfg"]), name)
		assert.Equal(t, c.exists, files["config/shop/b"] != "", name)
		assert.Empty(t, commandNames(files["config/shop/b"]), name)
	}
}

// savedForms has the nesting of a file that a gateway saved. The firmware of the test lacks the class ethernet.
const savedForms = `crypto
  key "a" "store:///a.pem"
exit
crypto

%if% available "valcred"
valcred "a"
  use-crl off
exit
valcred "b"
exit
%endif%

exit
%if% available "ethernet"
ethernet "eth0"
  mtu 1500
exit
ethernet "eth1"
exit
%endif%
`

func TestAFileMayBeSplitAtAnyLine(t *testing.T) {
	in, text := input(t, configSpec, keys{"secret/admin-credentials/password-hashed": "$1$a$b"}), savedForms+config.WebService("web", 8080)
	load := func(a, b string) []*config.Domain {
		in.ConfigMaps["c"] = map[string][]byte{"a": []byte(a), "b": []byte(b)}
		r := Assemble(in)
		assert.Empty(t, r.Findings, b)
		files, err := config.Assemble(mounted(t, r))
		require.NoError(t, err)
		gateway := config.Load(files, "ethernet")
		require.Empty(t, gateway.Errors, b)
		return gateway.Domains
	}
	whole, at := load(text, ""), 0
	for line := range strings.Lines(text) {
		assert.Equal(t, whole, load(text[:at], text[at:]), line)
		at += len(line)
	}
}

func TestAFindingNamesThePieceOfASplitFile(t *testing.T) {
	r := Assemble(input(t, configSpec, keys{
		"configmap/c/a": "action a\n  x local:///a.js", "configmap/c/b": "\n  x local:///b.js\nexit\naction b\n",
		"configmap/c/c": "  x local:///c.js\nexit\n",
	}))
	assert.Equal(t, []string{"warning missing-file c/a:2", "warning missing-file c/b:2", "warning missing-file c/c:1"}, places(r))
}

func TestOnlySettingsContinueAnObject(t *testing.T) {
	const open = "matching a\n  urlmatch a\n"
	for _, next := range []string{"matching b\n  urlmatch b\nexit\n", "  matching b\n    urlmatch b\n  exit\n"} {
		r := Assemble(input(t, configSpec, keys{"configmap/c/a": open, "configmap/c/b": next}))
		assert.Contains(t, unpacked(t, r)["startup/shop/3-files.cfg"], enter+next)
	}
}

func TestNestingIsLimited(t *testing.T) {
	content := keys{}
	for i := range maxExecDepth + 1 {
		content[fmt.Sprint("configmap/c/", i)] = fmt.Sprint("exec config:///", i+1)
	}
	assert.Equal(t, []string{"error limit c/64:0"}, places(Assemble(input(t, configSpec, content))))
}

func TestSpecOverridesFiles(t *testing.T) {
	in := input(t, fullSpec, fullKeys(t))
	for _, c := range []struct {
		domain, file, left string
		line               int
	}{
		{"default", "user admin; password TOPSECRET; exit; next", "next", 1},
		{"default", "statistics\nuser admin\npassword TOPSECRET\nexit", "statistics", 3},
		{"default", "  other\n  user admin\n    password TOPSECRET\n  exit", "other", 3},
		{"default", "user admin\n reset\n snmp-cred x\nexit", "user snmp-cred exit", 2},
		{"default", "no user reader", "", 1},
		{"default", "rbm\n password-hash-algorithm md5crypt\n au-method local\nexit", "rbm au-method exit", 2},
		{"default", "crypto\n crypto-mode-set permissive\nexit", "crypto exit", 2},
		{"default", "snmp\n port 1162\n admin-state disabled\nexit", "snmp port exit", 3},
		{"default", "rest-mgmt\n admin-state \"disabled\"\n port 5554\nexit", "rest-mgmt port exit", 2},
		{"default", "source-http " + healthCheckName + "\n port 7879\nexit", "", 2},
		{"shop", "password-alias ldap\n password-encrypted TOPSECRET\nexit", "", 2},
		{"shop", "domain-settings\n passphrase TOPSECRET\nexit", "", 2},
		{"shop", "domain-settings\n admin-state enabled\n password-treatment none\nexit", "domain-settings admin-state exit", 3},
		{"shop", "gateway-peering sessions\n no enable-ssl\n max-memory 9\nexit", "gateway-peering max-memory exit", 2},

		{"default", "rest-mgmt\n admin-state enabled\nexit", "rest-mgmt admin-state exit", 0},
		{"default", "other x\n user admin\n password p\nexit", "other user password exit", 0},
		{"default", "other x\nuser admin\npassword p\nexit", "other user password exit", 0},
		{"shop", "password-alias own\n password p\nexit", "password-alias password exit", 0},
	} {
		in.ConfigMaps["default"], in.ConfigMaps["shop"] = map[string][]byte{"a": []byte("#")}, map[string][]byte{"a": []byte("#")}
		in.ConfigMaps[c.domain] = map[string][]byte{"a": []byte(c.file)}
		r := Assemble(in)
		var expected []string
		if c.line > 0 {
			expected = []string{fmt.Sprintf("warning overridden %s/a:%d", c.domain, c.line)}
		}
		assert.Equal(t, expected, places(r), c.file)
		assert.Equal(t, c.left, commandNames(unpacked(t, r)["startup/"+c.domain+"/3-files.cfg"]), c.file)
		assert.NotContains(t, fmt.Sprint(r.Findings), "TOPSECRET")
	}
}

func TestDomainsThatCannotSignalAreNotAwaited(t *testing.T) {
	for setting, awaited := range map[string]bool{
		"config-file shop.cfg": true, "file-permissions Exec+Subdir": true, "config-file config:///shop.cfg": true,
		"admin-state disabled": false, "config-mode import": false, "config-file myshop.cfg": false, "file-permissions Exec": false,
	} {
		files := unpacked(t, Assemble(input(t, "domains: [{name: shop}, {name: default, dpApp: {config: [c]}}]",
			keys{"configmap/c/a": "domain shop\n " + setting + "\nexit"})))
		assert.Equal(t, awaited, strings.Contains(files["startup/shop/4-last.cfg"], loadedFolder), setting)
	}
}

func FuzzAssemble(f *testing.F) {
	ownLine := regexp.MustCompile(
		`(?m)^(# (BEGIN|END) datapower-operator.*|mkdir local:///datapower-operator-load(ing|ed))$`)
	f.Add("exec config:///b; no user admin", savedAdmin)
	f.Add("include-config i; config-url config:///b; exit\n# END datapower-operator", "%endif%\n"+config.WebService("a", 1))
	f.Add("no user admin;# END datapower-operator", "")
	for seed := range uint64(10) {
		f.Add(string(shapes.Random(seed).Build(2).ConfigMaps["input-000"]["shop.cfg"]), "exit\r\r\n")
	}
	in := input(f, "domains: [{name: default, dpApp: {config: [c]}}]", keys{"secret/admin-credentials/password-hashed": "$1$a$b"})
	f.Fuzz(func(t *testing.T, a, b string) {
		in.ConfigMaps["c"] = map[string][]byte{"a": []byte(a), "b": []byte(b)}
		var r Result
		shapes.RequireBoundedMemory(t, len(a)+len(b), func() { r = Assemble(in) })
		_, errA := textfile.Decode([]byte(a))
		_, errB := textfile.Decode([]byte(b))
		require.Equal(t, errA == nil && errB == nil, r.Parts != nil, "any text is accepted")
		if r.Parts != nil {
			require.NotRegexp(t, ownLine, unpacked(t, r)["startup/default/3-files.cfg"])
		}
	})
}
