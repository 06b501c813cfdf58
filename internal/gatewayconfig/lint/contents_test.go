// SPDX-License-Identifier: Apache-2.0

package lint_test

import (
	"fmt"
	"maps"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/datapower-operator/datapower-operator/internal/gatewayconfig"
	"github.com/datapower-operator/datapower-operator/internal/gatewayconfig/archive"
	"github.com/datapower-operator/datapower-operator/internal/gatewayconfig/finding"
	"github.com/datapower-operator/datapower-operator/internal/gatewayconfig/importpackage"
)

const localSpec = "domains: [{name: shop, dpApp: {config: [c], local: [l]}, passwordMap: [{alias: a, secret: s}]}]\n"

// files are the files of local:, by path.
type files map[string]string

func domainWith(t testing.TB, spec, commands string, local files) gatewayconfig.Input {
	t.Helper()
	members := []archive.File{{Path: "unused.txt", Data: []byte("{")}}
	for name, text := range local {
		members = append(members, archive.File{Path: name, Data: []byte(text)})
	}
	packed, err := archive.Write(members)
	require.NoError(t, err)
	in := input(t, localSpec+spec,
		keys{"configmap/c/a": commands, "configmap/l/a.tgz": string(packed), "secret/s/password": "p"})
	in.Strict = true
	return in
}

// subjects returns the severity, the rule and the name of the subject of each finding. It leaves out the files that no
// command names, and the default ports of handlers, which are privileged.
func subjects(in gatewayconfig.Input) string {
	var all []string
	for _, f := range gatewayconfig.Assemble(in).Findings {
		isUnnamedFile := f.Rule == finding.FileSyntax && f.Severity == finding.Note
		if !isUnnamedFile && f.Rule != finding.UnusableAddress {
			all = append(all, strings.TrimSpace(fmt.Sprint(f.Severity, " ", f.Rule, " ", f.Subject.Name)))
		}
	}
	return strings.Join(all, ", ")
}

func importing(href string) string {
	const root = `<transform xmlns="http://www.w3.org/1999/XSL/Transform">`
	return root + "\n" + `<import href="` + href + `"/></transform>`
}

func TestOnlyTheFilesThatCommandsReachAreParsed(t *testing.T) {
	broken := files{"a.xsl": "<a>", "a.js": "{", "a.json": "{", "a.xml": "<a>", "a.txt": "{"}
	for commands, want := range map[string]string{
		"transform local:///a.xsl\nfilter local://a.xsl":      "error file-syntax local:///a.xsl",
		"later-setting local:a.xsl":                           "error file-syntax local:///a.xsl",
		"gatewayscript-location local:///a.js":                "error file-syntax local:///a.js",
		"json-schema-url local:///a.json":                     "error file-syntax local:///a.json",
		"authenticate xmlfile local:///a.xml":                 "error file-syntax local:///a.xml",
		"transform local:///a.txt; summary local:///a.xsl":    "",
		"destination local:///a.js; parameter p local:a.json": "",

		"action a\n transform local:///a.xsl\n admin-state disabled\nexit": "",
		"other o\n admin-state disabled\n transform local:///a.xsl\nexit":  "",
		"%if% false\ntransform local:///a.xsl\n%endif%":                    "",
		"%if% false\n%endif%\n%if% available a\ntransform local:///a.xsl":  "error file-syntax local:///a.xsl",
	} {
		assert.Equal(t, want, subjects(domainWith(t, "", commands, broken)), commands)
	}
}

func TestImportsAreFollowed(t *testing.T) {
	present := files{"x/b c.xsl": importing("a.xsl"), "x/bad": "<a>", "bad.js": "{", "x/ok.js": "", "top.js": "",
		"x/lib/index.js": "", "x/bad.json": "{", "x/mock.js": "require('./absent')"}
	const missing = "error missing-import local:///"
	for location, want := range map[string]string{
		"b%20c.xsl": "", "/x/b c.xsl": "", "local:x/b c.xsl": "", "store:///b.xsl": "", "http://host/b.xsl": "",
		"local:///isp/b.xsl": "", "b?wsdl": "", "../../b.xsl": "", "//host/b.xsl": "",
		"bad": "error file-syntax local:///x/bad", "b.xsl": missing + "x/b.xsl", "../b.xsl": missing + "b.xsl",
	} {
		present["x/a.xsl"] = importing(location)
		assert.Equal(t, want, subjects(domainWith(t, "", "transform local:///x/a.xsl", present)), location)
	}
	for script, want := range map[string]string{
		"require('./ok'); require('local://x/ok.js'); require('./lib'); require('urlopen'); require('./top')": "",
		"try { require('./b') } catch (e) {}":       "note missing-import local:///x/b",
		"a && require('../bad')":                    "warning file-syntax local:///bad.js",
		"a && require('./mock')":                    "note missing-import local:///x/absent",
		"a && require('./mock'); require('./mock')": missing + "x/absent",
		"require('./b')":                            missing + "x/b",
		"require('../bad')":                         "error file-syntax local:///bad.js",
		"require('./bad.json')":                     "error file-syntax local:///x/bad.json",
	} {
		present["x/a.js"] = script
		assert.Equal(t, want, subjects(domainWith(t, "", "gatewayscript-location local:///x/a.js", present)), script)
	}
}

func TestAFindingNamesTheFileAndTheLine(t *testing.T) {
	in := domainWith(t, "", "transform local:///x/a.xsl\nfilter local:///b.xsl\nfilter local:///X/a.xsl",
		files{"x/a.xsl": importing("../B.xsl")})
	in.ConfigMaps["l"]["b.xsl"] = []byte("<a>\n</b>")
	assert.Equal(t, []string{
		`ConfigMap c, key a, line 3: no input has the file "local:///X/a.xsl", but "local:///x/a.xsl" differs only ` +
			"in case: correct the URL, or rename the file",
		`ConfigMap l, key a.tgz: "local:///x/a.xsl", line 2: no input has the file "local:///B.xsl", but ` +
			`"local:///b.xsl" differs only in case: correct the URL, or rename the file`,
		`ConfigMap l, key b.xsl, line 2: "local:///b.xsl": the tag </b> does not match <a> of line 1: ` +
			"correct the file",
	}, gatewayconfig.Assemble(in).Findings.Strings())
}

func TestOtherSourcesMayAddOrChangeFiles(t *testing.T) {
	local := files{"a.xsl": importing("absent.xsl"), "b.xsl": "<a>"}
	const certain = "error missing-import local:///absent.xsl, error file-syntax local:///b.xsl"
	const mayAdd = "note missing-import local:///absent.xsl, error file-syntax local:///b.xsl"
	const mayEdit = "note missing-import local:///absent.xsl, warning file-syntax local:///b.xsl"
	const folder = " /opt/ibm/datapower/drouter/local"
	for spec, want := range map[string]string{
		"image: own": mayAdd,
		`initCmds: ["echo hello", "ulimit -n 4096; sleep 1", "echo $HOSTNAME >/tmp/b.xsl"]`: certain,
		`initCmds: ["cp /mnt/a` + folder + `"]`:                                             certain,
		`initCmds: ["cp -r /mnt/a` + folder + `"]`:                                          mayAdd,
		`initCmds: ["cp /mnt/b.xsl` + folder + `/billing"]`:                                 certain,
		`initCmds: ["cp -p /mnt/b.xsl` + folder + `/billing"]`:                              mayAdd,
		`initCmds: ["cp /mnt/*` + folder + `/shop"]`:                                        mayEdit,
		`initCmds: ["sed -i s/a/b/ $LOCAL/a.xsl"]`:                                          mayAdd,
		`initCmds: ["sed -i s/a/b/ \"${LOCAL}\"/b.xsl"]`:                                    mayEdit,
		`initCmds: ["sed -i s/a/b/ ${ROOT}/local/$DOMAIN/?.xs[l]"]`:                         mayEdit,
		`initCmds: ["cd` + folder + `/shop && sed -i s/a/b/ *"]`:                            mayEdit,
		`initCmds: ["mkdir -p` + folder + `/shop\nrm /tmp/*\n# b.xsl"]`:                     mayAdd,
		`initCmds: ["sed -i 's/ #a//; s/b/c/'` + folder + `/$d/${n}.{js,xsl}"]`:             mayEdit,
		`initCmds: ["cd /opt/ibm/datapower/drouter; sed -i s/a/b/ ./local/shop/*"]`:         mayEdit,
		`initCmds: ["sed -i s/a/b/ /opt/ibm/datapower/drouter/*/shop/b.xsl"]`:               mayEdit,
		`initCmds: ["cp /mnt/b.xsl $LOCAL"]`:                                                mayEdit,
		`initCmds: ["cp /mnt/*.xsl /tmp; touch` + folder + `/shop/c"]`:                      mayAdd,
		`initCmds: ["echo $IP >` + folder + `/shop/ip; sleep $((2 * 3))"]`:                  mayAdd,
		`initCmds: ["true && ./prepare"]`:                                                   mayAdd,
		`initCmds: ["A=b /mnt/prepare"]`:                                                    mayAdd,
		`initCmds: ["curl https://example.com | sh"]`:                                       mayAdd,
		`initCmds: ["if sudo timeout 5 /mnt/prepare; then true; fi"]`:                       mayAdd,
		`initCmds: ["sed -i s/a/b/ $(find / -name '*.xsl')"]`:                               mayEdit,
		`initCmds: [". /mnt/prepare"]`:                                                      mayAdd,
		"initCmds: [prepare]\nextraExe: [tools]":                                            mayEdit,
		"initCmds: [date]\nextraExe: [tools]":                                               certain,
	} {
		in := domainWith(t, spec, "filter local:///a.xsl\nfilter local:///b.xsl", local)
		in.ConfigMaps["tools"] = map[string][]byte{"prepare": []byte("render b.xsl")}
		assert.Equal(t, want, subjects(in), spec)
	}
}

func TestAScriptMayReplaceAPlaceholderInAFileThatItDoesNotName(t *testing.T) {
	const commands = "gatewayscript-location local:///a.js\nsource-http h\n port HTTP_PORT\nexit"
	for script, want := range map[string]string{"\nlimit = @@LIMIT@@": "warning", "// @@LIMIT@@\n}": "error"} {
		in := domainWith(t, "initCmds: [/mnt/prepare]", commands, files{"a.js": script})
		assert.Equal(t, "note invalid-number h, "+want+" file-syntax local:///a.js", subjects(in))
	}
}

func TestTheSettingAndNotTheExtensionChoosesTheParser(t *testing.T) {
	local := files{"a.jsv": "{,}", "a.gws": "(", "a.map": "<a>", "query.json": "{| a |}", "a.xq": "<a>{$a}</a>, 1"}
	for commands, want := range map[string]string{
		"json-schema-url local:///a.jsv":                                       "error file-syntax local:///a.jsv",
		"gatewayscript-location local:///a.gws":                                "error file-syntax local:///a.gws",
		"transform local:///a.map":                                             "error file-syntax local:///a.map",
		"schema-url local:///a.jsv":                                            "error file-syntax local:///a.jsv",
		"transform local:///a.xq":                                              "",
		"transform local:///query.json":                                        "",
		"action a\n transform local:///a.xq\n transform-language xquery\nexit": "",
	} {
		assert.Equal(t, want, subjects(domainWith(t, "", commands, local)), commands)
	}
}

func TestAFileThatNoCommandNamesGetsOnlyANoteFromLint(t *testing.T) {
	in := domainWith(t, "", "transform var://context/map", files{"orders.xsl": "<a>"})
	result := gatewayconfig.Assemble(in)
	assert.Equal(t, []string{"note file-syntax l/a.tgz:0"}, places(result))
	assert.Contains(t, result.Findings[0].Message, "local:///orders.xsl")
	assert.Empty(t, result.Gaps)
}

func TestAFileOfAVisibleDomainIsDoubtful(t *testing.T) {
	const spec = "domains: [{name: default, dpApp: {config: [top]}}, {name: shop, dpApp: {config: [c]}}, " +
		"{name: common, dpApp: {local: [l]}}]"
	for visible, want := range map[string]string{"common": "warning", "default": "error"} {
		in := input(t, spec, keys{
			"configmap/top/a": "domain shop\n visible-domain " + visible + "\nexit",
			"configmap/c/a":   "transform local:///a.xsl", "configmap/l/a.xsl": "<a/>",
		})
		in.Strict = true
		assert.Equal(t, want+" missing-file local:///a.xsl", subjects(in))
	}
}

func TestAGatedServiceWithAPollingHandlerGetsANote(t *testing.T) {
	const commands = "source-kafka a\nexit\nsource-sftp-poller b\nexit\nsource-idg-mq c\nexit\nsource-http d\nexit"
	assert.Empty(t, subjects(domainWith(t, "", commands, nil)))
	assert.Equal(t, "note polling-handler, note polling-handler, note polling-handler",
		subjects(domainWith(t, "rolloutGate: {}", commands, nil)))
}

func TestTheFilesOfPackagesAreParsed(t *testing.T) {
	const path = importpackage.Folder + "/a.xml"
	in := domainWith(t, "", importpackage.Package{Name: "a", Path: path}.Commands(), files{
		"a.js": "{", "b.js": "{", path: exportOf("<A><GatewayScriptLocation>local:///a.js</GatewayScriptLocation>" +
			"<Destination>local:///b.js</Destination></A>"),
	})
	assert.Equal(t, "error file-syntax local:///a.js", subjects(in))
}

func TestFilesPastALimitGetAWarning(t *testing.T) {
	in := domainWith(t, "", "filter local:///a.xsl", files{"a.xsl": strings.Repeat("<a>", 1000)})
	assert.Equal(t, "warning unchecked-file", subjects(in))
	in = domainWith(t, "", "top", files{"a.xsl": strings.Repeat("<a>", 1000)})
	assert.Equal(t, "note unchecked-file", subjects(in), "no command reaches the file")
	in = domainWith(t, "", "gatewayscript-location local:///a.js", files{"a.js": "a = /(?i:b)/"})
	assert.Equal(t, "note unchecked-file", subjects(in), "only new engines accept the script")

	commands, large := "", files{}
	for i := range 20 {
		commands += fmt.Sprintf("filter local:///%d.xsl\n", i)
		maps.Copy(large, files{fmt.Sprint(i, ".xsl"): "<a/>" + strings.Repeat(" ", 4<<20-4)})
	}
	in = domainWith(t, "", commands, large)
	result := gatewayconfig.Assemble(in)
	require.Len(t, result.Findings, 1)
	assert.Equal(t, finding.UncheckedFile, result.Findings[0].Rule)
	assert.Len(t, result.Findings.Warnings(), 1)
	assert.NotEmpty(t, result.Parts)
}

func TestAServiceWhoseFilesExceedItsShareHasNoResult(t *testing.T) {
	in := domainWith(t, "", "gatewayscript-location local:///a.js", files{"a.js": strings.Repeat("a;", 500_000)})
	in.Share = 64
	_, err := gatewayconfig.AssembleContext(t.Context(), in)
	assert.ErrorIs(t, err, gatewayconfig.ErrShareExceeded)
}

func TestManyGeneratorsDoNotUseUpTheLimitOfAService(t *testing.T) {
	commands, local := "", files{"last.xsl": "<a>"}
	for i := range 100 {
		commands += fmt.Sprintf("gatewayscript-location local:///%d.js\n", i)
		local[fmt.Sprint(i, ".js")] = strings.Repeat("a(1);\n", 1000) +
			"function* f() {" + strings.Repeat("yield a;", 9) + "}"
	}
	in := domainWith(t, "", commands+"filter local:///last.xsl", local)
	assert.Equal(t, "error file-syntax local:///last.xsl", subjects(in))
}
