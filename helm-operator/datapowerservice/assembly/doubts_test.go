// SPDX-License-Identifier: Apache-2.0

package assembly

import (
	"fmt"
	"maps"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	"sigs.k8s.io/yaml"

	"github.com/datapower-operator/datapower-operator/api/datapower/v1beta3"
	"github.com/datapower-operator/datapower-operator/internal/gatewayconfig"
	"github.com/datapower-operator/datapower-operator/internal/gatewayconfig/archive"
	"github.com/datapower-operator/datapower-operator/internal/gatewayconfig/finding"
	"github.com/datapower-operator/datapower-operator/internal/gatewayconfig/importpackage"
	"github.com/datapower-operator/datapower-operator/internal/rollout/rolloutrecord"
	"github.com/datapower-operator/datapower-operator/internal/rollout/rolloutstate"
	"github.com/datapower-operator/datapower-operator/internal/service/revision"
	"github.com/datapower-operator/datapower-operator/test/lib/shapes"
)

// part is a part of a service. Its files are "local/NAME", "cert/NAME", "cert2/NAME" or "tools/NAME".
type part struct {
	spec, commands string
	files          map[string]string
}

// joined returns the inputs of some parts. suffix ends the names of the ConfigMaps, as a hash of Kustomize does.
func joined(t *testing.T, suffix string, parts ...part) gatewayconfig.Input {
	t.Helper()
	spec := strings.ReplaceAll("domains: [{name: shop, dpApp: {config: [config*], local: [local*]}, "+
		"certs: [{certType: usrcerts, secret: cert}, {certType: usrcerts, secret: cert2}]}]\n", "*", suffix)
	objects := gatewayconfig.Objects{}
	for _, name := range []string{"local", "cert", "cert2", "tools"} {
		objects[name] = map[string][]byte{name + ".txt": {1}}
	}
	commands := "top\n"
	for _, one := range parts {
		spec += one.spec + "\n"
		commands += one.commands + "\ntop\n"
		for path, content := range one.files {
			object, key, _ := strings.Cut(path, "/")
			objects[object][key] = []byte(content)
		}
	}
	in := gatewayconfig.Input{
		Name: "gw", Spec: &v1beta3.DataPowerServiceSpec{}, Secrets: objects,
		ConfigMaps: gatewayconfig.Objects{
			"config" + suffix: {"a.cfg": []byte(commands)}, "local" + suffix: objects["local"],
			"tools": objects["tools"],
		},
	}
	require.NoError(t, yaml.UnmarshalStrict([]byte(spec), in.Spec))
	return in
}

func revisionOf(t *testing.T, name string, in gatewayconfig.Input) rolloutrecord.Revision {
	t.Helper()
	assembled, _, err := assemble(t.Context(), revision.Packer{Key: []byte("key")}, in, nil)
	require.NoError(t, err)
	require.Empty(t, assembled.problems)
	return assembled.Describe(rolloutrecord.Revision{Name: name, Hash: name, Spec: []byte("{}")})
}

// isBlocked reports whether a change of two gateways without the gate is blocked. Both have run since the year 1970.
func isBlocked(stable, desired rolloutrecord.Revision) bool {
	pod := rolloutstate.Pod{Revision: stable.Name, Started: time.Unix(1, 0)}
	o := rolloutrecord.Observation{Replicas: 2, Now: time.Now(), Pods: []rolloutstate.Pod{pod, pod}}
	record := rolloutrecord.Record{Stable: &stable, Desired: desired, IsMonitored: true}
	return rolloutrecord.Decide(record, o).State == rolloutstate.Blocked
}

// The traits of a mistake on which a doubt can depend.
const (
	isMissing     = "an object or a listener is missing"
	isMissingFile = "a file is missing"
	isPlaceholder = "a placeholder"
	inCommands    = "in the commands"
	inLocal       = "in a file of local:"
	inScript      = "in a script"
	inCerts       = "in a file of cert:"
)

func served(handler, settings string) string {
	return fmt.Sprintf("source-http %[1]s\n %[2]s\nexit\nmpgw %[1]s\n front-protocol %[1]s\nexit\n", handler, settings)
}

type certainMistake struct {
	rule string
	part
	traits []string
}

func certainMistakes(t *testing.T) []certainMistake {
	t.Helper()
	type files = map[string]string
	certificate, _ := shapes.KeyPair(time.Now(), time.Now().AddDate(1, 0, 0))
	expired, otherKey := shapes.KeyPair(time.Unix(0, 0), time.Unix(1000, 0))
	const script, pair = "gatewayscript-location local:///m.js", "key m cert:///m.key\ncertificate m cert:///m.crt\n"
	unread := importpackage.Package{Name: "m", Path: importpackage.Folder + "/m.xml"}
	packed, err := archive.Write([]archive.File{{Path: unread.Path, Data: []byte("<")}})
	require.NoError(t, err)
	with := func(rule, commands string, content files, traits ...string) certainMistake {
		return certainMistake{rule, part{commands: commands, files: content}, traits}
	}
	return []certainMistake{
		with(finding.KeyMismatch, pair+"idcred m m m",
			files{"cert/m.crt": certificate, "cert/m.key": otherKey}, inCerts),
		with(finding.RemovedValue, markedCommand, nil),
		with(finding.FileSyntax, script, files{"local/m.js": "{"}, inLocal, inScript),
		with(finding.FileSyntax, "filter local:///m.xsl", files{"local/m.xsl": "<a>"}, inLocal),
		with(finding.MissingImport, script, files{"local/m.js": "require('./absent')"}, isMissingFile),
		with(finding.ConflictMarker, "<<<<<<< HEAD", nil, inCommands),
		with(finding.InvalidNumber, "source-http m\n port 80800\nexit", nil, inCommands),
		with(finding.InvalidNumber, "source-http m\n port ${PORT}\nexit", nil, isPlaceholder),
		with(finding.ReplacedCertificate, "sskey m cert:///m.key",
			files{"cert/m.key": "a", "cert2/m.key": "b"}, inCerts),
		with(finding.InvalidValue, "sskey m cert:///m.key", files{"cert/m.key": ""}, inCerts),
		with(finding.InvalidFile, unread.Commands(), files{"local/m.tgz": string(packed)}, inLocal),
		with(finding.UnclosedQuote, `summary "m`, nil, inCommands),
		with(finding.MissingFile, "filter local:///absent.xsl", nil, isMissingFile),
		with(finding.UndefinedObject, "mpgw m\n front-protocol absent\nexit", nil, isMissing),
		with(finding.UnresolvedReference, "rule m\n action absent\nexit", nil, isMissing),
		with(finding.UnclosedObject, "source-http m\n port 9000\nmpgw m\n type x\nexit", nil, inCommands),
		with(finding.InvalidCertificate, "certificate m cert:///m.crt", files{"cert/m.crt": otherKey}, inCerts),
		{finding.UnservedPort, part{spec: "expose: {ports: [{name: m, port: 9001}]}"}, []string{isMissing}},
		{finding.UnservedPort, part{spec: "expose: {ports: [{name: m, port: 9443}]}"}, []string{isMissing}},
		with(finding.CertificateDates, "certificate m cert:///m.crt\nvalcred m\n certificate m\nexit",
			files{"cert/m.crt": expired}),
		with(finding.DuplicatePort, served("m", "port 9000")+served("n", "port 9000"), nil, inCommands),
		with(finding.UnusableAddress, served("m", "local-address 192.0.2.17 9000"), nil, inCommands),
		with(finding.EmptyCertificate, "certificate m local:///m.pem", files{"local/m.pem": ""}, inLocal),
	}
}

// doubt is a part with a gap. The change replaces it by after, or keeps it if after is nil.
type doubt struct {
	part
	after *part
	// excuses has the traits of the mistakes that the doubt could hide.
	excuses []string
}

func doubts() map[string]doubt {
	type files = map[string]string
	const root = "/opt/ibm/datapower/"
	copying := func(command string, excuses ...string) doubt {
		spec := fmt.Sprintf("initCmds: [%q]", command)
		return doubt{spec: spec, excuses: append(excuses, isMissing, isPlaceholder)}
	}
	running := func(command string, excuses ...string) doubt {
		return copying(command, append(excuses, isMissingFile)...)
	}
	anyMissing := []string{isMissing, isMissingFile}
	repeated := func(format string) (commands string) {
		var all strings.Builder
		for i := range finding.MaxListed + 100 {
			fmt.Fprintf(&all, format+"\n", i)
		}
		return all.String()
	}
	image := part{spec: "image: own"}
	volume := part{spec: "storage: [{type: persistent, path: " + root + "drouter/local}]"}
	malformed := part{commands: "filter local:///d.xsl", files: files{"local/d.xsl": "<"}}
	corrected := part{commands: malformed.commands, files: files{"local/d.xsl": "<a/>"}}
	manyDoubts := part{spec: image.spec, commands: repeated("x local:///%d.js")}
	program := running("edit", inLocal)
	program.spec += "\nextraExe: [tools]"
	program.files = files{"tools/edit": "#!/bin/sh\ncd " + root + "drouter/local/shop\nsed -i s/a/b/ *\n"}
	return map[string]doubt{
		"none":               {},
		"a new folder":       copying("mkdir -p " + root + "root/secure/sharedcerts"),
		"an unknown script":  running("/mnt/prepare"),
		"another file":       copying("cp /vault/d.key " + root + "root/secure/usrcerts/shop/"),
		"another folder":     running("cp /vault/* " + root + "root/secure/sharedcerts/"),
		"copied keys":        running("cp /vault/* "+root+"root/secure/usrcerts/shop/", inCerts),
		"edited scripts":     running("sed -i s/a/b/ $LOCAL/*.js", inScript),
		"edited commands":    running("sed -i s/a/b/ "+root+"drouter/config/shop/shop.cfg", inCommands),
		"a program":          program,
		"removed initCmds":   {part: running("/mnt/prepare").part, after: &part{}},
		"an image":           {part: image, excuses: anyMissing},
		"a removed image":    {part: image, after: &part{}},
		"a volume":           {part: volume, excuses: anyMissing},
		"a removed volume":   {part: volume, after: &part{}},
		"an include":         {part: part{commands: "exec store:///d.cfg"}, excuses: anyMissing},
		"a sequence":         {commands: "config-sequence d\nexit", excuses: []string{finding.UnservedPort}},
		"a condition":        {part: part{commands: "%if% isfile temporary:///d\nstatistics\n%endif%"}},
		"a malformed file":   {part: malformed},
		"a corrected file":   {part: malformed, after: &corrected},
		"a corrected doubt":  {part: part{spec: image.spec, commands: "filter local:///d.xsl"}, after: &part{}},
		"many warnings":      {part: part{commands: repeated("gateway-peering d%d\n max-memory 1\nexit")}},
		"many other doubts":  {part: manyDoubts, excuses: anyMissing},
		"many other certain": {part: part{commands: repeated("%d \"")}, excuses: []string{finding.UnclosedQuote}},
	}
}

func TestADoubtExcusesOnlyTheMistakesThatItCouldHide(t *testing.T) {
	certificate, key := shapes.KeyPair(time.Now(), time.Now().AddDate(1, 0, 0))
	samples := map[string]part{
		"no commands": {},
		"a gateway with TLS": {
			commands: shapes.Credentials + "\ntop\n" + served("web", "port 8080") + "filter local:///s.xsl",
			files:    map[string]string{"cert/tls.crt": certificate, "cert/tls.key": key, "local/s.xsl": "<a/>"},
		},
		"old mistakes": {
			commands: "filter local:///s.xsl\nfilter local:///lost.xsl\nrule s\n action lost\nexit",
			files:    map[string]string{"local/s.xsl": "<"},
		},
	}
	mistakes := certainMistakes(t)
	for name, d := range doubts() {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			for _, sample := range slices.Sorted(maps.Keys(samples)) {
				checkDoubt(t, d, samples[sample], mistakes)
			}
		})
	}
}

func checkDoubt(t *testing.T, d doubt, sample part, mistakes []certainMistake) {
	t.Helper()
	after := d.part
	if d.after != nil {
		after = *d.after
	}
	for suffix, builtIn := range map[string]string{"": "", "-renamed": shapes.BuiltInObjects} {
		sample := part{sample.spec, sample.commands + "\ntop\n" + builtIn, sample.files}
		stable := revisionOf(t, "old", joined(t, "", d.part, sample))
		assert.False(t, isBlocked(stable, revisionOf(t, "new", joined(t, suffix, after, sample))), "without a mistake")
		for _, m := range mistakes {
			isExcused := slices.ContainsFunc(d.excuses, func(trait string) bool {
				return trait == m.rule || slices.Contains(m.traits, trait)
			})
			desired := revisionOf(t, "new", joined(t, suffix, after, sample, m.part))
			assert.Equal(t, !isExcused, isBlocked(stable, desired), "%s%s: %.60q", m.rule, suffix, m.commands)
		}
	}
}

func TestARemovedIncludeOrConditionExcusesNoMistakeInAFile(t *testing.T) {
	for _, commands := range []string{"exec store:///d.cfg", "%if% isfile temporary:///d\nstatistics\n%endif%"} {
		stable := revisionOf(t, "old", joined(t, "", part{commands: commands}))
		for _, m := range certainMistakes(t) {
			blocks := slices.Contains([]string{finding.FileSyntax, finding.MissingImport, finding.RemovedValue}, m.rule)
			blocks = blocks || m.rule == finding.InvalidFile // An unread package hides commands, so no gap is closed.
			desired := revisionOf(t, "new", joined(t, "", m.part))
			assert.Equal(t, blocks, isBlocked(stable, desired), "%s without %q", m.rule, commands)
		}
	}
}

func TestAnOldMistakeThatTheSixthEditionMissedStopsNoChange(t *testing.T) {
	port := part{spec: "expose: {ports: [{name: m, port: 9001}]}", commands: shapes.BuiltInObjects}
	desired := revisionOf(t, "new", joined(t, "", port))
	require.Len(t, desired.Mistakes, 1)
	stable := revisionOf(t, "old", joined(t, "", port))
	stable.Mistakes = nil
	assert.True(t, isBlocked(stable, desired))
	stable.Checks = 6
	assert.False(t, isBlocked(stable, desired))
}

func TestTheListOfCertainMistakesHasEachRuleThatStopsAChange(t *testing.T) {
	mistakes := certainMistakes(t)
	for _, traits := range finding.Rules {
		stops := traits.Effect > finding.Reported && traits.Effect < finding.Invalid
		isListed := slices.ContainsFunc(mistakes, func(m certainMistake) bool { return m.rule == traits.Rule })
		assert.Equal(t, stops, isListed, traits.Rule)
	}
}
