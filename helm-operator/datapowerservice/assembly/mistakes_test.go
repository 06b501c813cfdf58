package assembly

import (
	"maps"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	"sigs.k8s.io/yaml"

	"github.com/datapower-operator/datapower-operator/api/datapower/v1beta3"
	"github.com/datapower-operator/datapower-operator/internal/gatewayconfig"
	"github.com/datapower-operator/datapower-operator/internal/gatewayconfig/archive"
	"github.com/datapower-operator/datapower-operator/internal/gatewayconfig/finding"
	"github.com/datapower-operator/datapower-operator/internal/rollout/rolloutrecord"
	"github.com/datapower-operator/datapower-operator/internal/rollout/rolloutstate"
)

const (
	unclosedQuote  = `summary "open`
	damagedPackage = "import-package p\n source-url local:///imported-objects/a.xml\nexit\nimport-execute p\n"
)

// released has commands with one mistake each, and the mistake as release 88d292a stored it. The code of that release
// computed the values, so never change them. The messages are left out where only the ID is compared.
var released = map[string]rolloutrecord.Mistake{
	unclosedQuote:                    {ID: "8176e0ef"},
	"x local:///a.js":                {ID: "b096f4ae"},
	"key k local:///a.pem":           {ID: "61a26912"},
	"x cert:///a.pem":                {ID: "1c684c3c"},
	"x sharedcert:///a.pem":          {ID: "3282e097"},
	"mpgw m; front-protocol a; exit": {ID: "ceea498d"},
	"mpgw m; stylepolicy a; exit":    {ID: "b77a3ed1"},
	"mpgw m; xml-manager a; exit":    {ID: "688e832d"},
	"mpgw m; ssl-client a; exit":     {ID: "c290d9ed"},
	"mpgw m; ssl-server a; exit":     {ID: "29445e16"},
	"ssl-client c; idcred a; exit":   {ID: "1d9784b5"},
	"ssl-client c; valcred a; exit":  {ID: "9b7005e0"},

	"include-config i; config-url config:///a.cfg; no auto-execute; exit": {ID: "41055c36"},
	"x local:///" + strings.Repeat("a", 2000) + ".js":                     {ID: "ed527ace"},

	"x cert:///empty.pem": {ID: "c6b5e324",
		Message: "Secret s, key empty.pem: is empty, but ConfigMap c, key a, line 2 uses it: set a value"},
	damagedPackage: {ID: "86d7ca5e",
		Message: `ConfigMap c, key a, line 5: the package "local:///imported-objects/a.xml" cannot be read: ` +
			"line 1: the XML ends too early: download the export again"},
}

// findingsOf lints the commands of a domain, which follow a handler for the exposed port.
func findingsOf(t *testing.T, domain, commands string) finding.List {
	t.Helper()
	spec := &v1beta3.DataPowerServiceSpec{}
	require.NoError(t, yaml.UnmarshalStrict([]byte(`{expose: {ports: [{name: a, port: 80}]}, domains: [{name: `+domain+
		`, certs: [{certType: usrcerts, secret: s}], dpApp: {config: [c], local: [l]}}]}`), spec))
	packed, err := archive.Write([]archive.File{
		{Path: "imported-objects/a.xml", Data: []byte("<a>")}, {Path: "imported-objects/b.xml", Data: []byte("<a>")},
	})
	require.NoError(t, err)
	return gatewayconfig.Assemble(gatewayconfig.Input{
		ReadScript: scriptReader(t).Read,
		Name:       "gw", Spec: spec, Secrets: gatewayconfig.Objects{"s": {"empty.pem": nil, "other.pem": nil}},
		ConfigMaps: gatewayconfig.Objects{
			"c": {"a": []byte("source-http h; exit\n" + commands)}, "l": {"a.tgz": packed},
		},
	}).Findings
}

func mistakesIn(t *testing.T, commands string) []rolloutrecord.Mistake {
	t.Helper()
	return mistakesOf(findingsOf(t, "shop", commands))
}

// rewordedMistakesIn returns the mistakes as a release with other messages would find them.
func rewordedMistakesIn(t *testing.T, commands string) []rolloutrecord.Mistake {
	t.Helper()
	findings := findingsOf(t, "shop", commands)
	for i := range findings {
		findings[i].Message, findings[i].Remedy = "another cause", "another remedy"
	}
	return mistakesOf(findings)
}

// blocks reports whether a stored record blocks the change of a single gated gateway.
func blocks(t *testing.T, stable, desired []rolloutrecord.Mistake) bool {
	t.Helper()
	encoded, err := rolloutrecord.Record{
		Stable:  &rolloutrecord.Revision{Hash: "a", Spec: []byte("{}"), Mistakes: stable},
		Desired: rolloutrecord.Revision{Hash: "b", Mistakes: desired},
		Policy:  rolloutstate.Policy{Gate: &v1beta3.RolloutGate{}, Operated: true},
	}.Encode()
	require.NoError(t, err)
	record, err := rolloutrecord.DecodeRecord(encoded)
	require.NoError(t, err)
	return rolloutrecord.Decide(record, rolloutrecord.Observation{Replicas: 1}).State == rolloutstate.Blocked
}

func TestARewordedOrMovedMistakeKeepsItsIdentity(t *testing.T) {
	for commands := range released {
		mistakes, reworded := mistakesIn(t, commands), rewordedMistakesIn(t, "\n\n"+commands)
		require.Len(t, mistakes, 1, commands)
		require.Len(t, reworded, 1, commands)
		assert.Equal(t, mistakes[0].ID, reworded[0].ID, commands)
		assert.False(t, blocks(t, mistakes, reworded), commands)
	}
}

func TestDifferentMistakesHaveDifferentIdentities(t *testing.T) {
	all := slices.AppendSeq([]string{
		`summary "other`, "x cert:///other.pem", strings.Replace(damagedPackage, "a.xml", "b.xml", 1),
		"mpgw m; front-protocol b; exit", "x local:///" + strings.Repeat("a", 2001) + ".js",
	}, maps.Keys(released))
	for _, stable := range all {
		for _, desired := range all {
			isBlocked := blocks(t, mistakesIn(t, stable), mistakesIn(t, desired))
			assert.Equal(t, stable != desired, isBlocked, "from %.50q to %.50q", stable, desired)
		}
	}
	for _, commands := range []string{"x local:///a.js", "mpgw m; stylepolicy a; exit", damagedPackage} {
		assert.True(t, blocks(t, mistakesIn(t, commands), mistakesOf(findingsOf(t, "bank", commands))), commands)
	}
	assert.True(t, blocks(t, mistakesIn(t, unclosedQuote), mistakesIn(t, unclosedQuote+"\n"+unclosedQuote)))
}

func TestTheMistakesThatRelease88d292aStoredAreRecognised(t *testing.T) {
	for stable, stored := range released {
		for desired := range released {
			isBlocked := blocks(t, []rolloutrecord.Mistake{stored}, rewordedMistakesIn(t, "\n\n"+desired))
			assert.Equal(t, stable != desired, isBlocked, "from %.50q to %.50q", stable, desired)
		}
	}
}

// That release gave all unclosed quotes one ID, and stored the ID once for each quote.
func TestAStoredMistakeStandsForOnlyOneMistake(t *testing.T) {
	quote, file := released[unclosedQuote], released["x local:///a.js"]
	two := mistakesIn(t, unclosedQuote+"\n"+`summary "other`)
	assert.True(t, blocks(t, []rolloutrecord.Mistake{quote}, two))
	assert.False(t, blocks(t, []rolloutrecord.Mistake{quote, quote}, two))
	assert.False(t, blocks(t, []rolloutrecord.Mistake{file}, mistakesIn(t, "x local:///a.js\ny local:///a.js")),
		"a second use of a missing file is the same mistake")
}
