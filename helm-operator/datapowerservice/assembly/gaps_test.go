// SPDX-License-Identifier: Apache-2.0

package assembly

import (
	"fmt"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	"sigs.k8s.io/yaml"

	"github.com/datapower-operator/datapower-operator/api/datapower/v1beta3"
	"github.com/datapower-operator/datapower-operator/internal/gatewayconfig"
	"github.com/datapower-operator/datapower-operator/internal/gatewayconfig/finding"
	"github.com/datapower-operator/datapower-operator/internal/gatewayconfig/script"
	"github.com/datapower-operator/datapower-operator/internal/rollout/rolloutrecord"
	"github.com/datapower-operator/datapower-operator/internal/rollout/rolloutstate"
	"github.com/datapower-operator/datapower-operator/internal/service/revision"
	"github.com/datapower-operator/datapower-operator/test/lib/shapes"
)

// checkedService has further fields of the spec, the commands, and the files of local: and cert:.
type checkedService struct {
	spec, commands string
	local, certs   map[string]string
}

func (s checkedService) revision(t *testing.T, name, hashKey string) rolloutrecord.Revision {
	t.Helper()
	in := gatewayconfig.Input{
		ReadScript: scriptReader(t).Read,
		Name:       "gw", Spec: &v1beta3.DataPowerServiceSpec{}, Secrets: gatewayconfig.Objects{"s": {"unused": {1}}},
		ConfigMaps: gatewayconfig.Objects{"c": {"a": []byte(s.commands)}, "l": {"unused": {1}}},
	}
	require.NoError(t, yaml.UnmarshalStrict([]byte("domains: [{name: shop, certs: [{certType: usrcerts, secret: s}], "+
		"dpApp: {config: [c], local: [l]}}]\n"+s.spec), in.Spec))
	for file, text := range s.local {
		in.ConfigMaps["l"][file] = []byte(text)
	}
	for file, text := range s.certs {
		in.Secrets["s"][file] = []byte(text)
	}
	a, _, err := assemble(t.Context(), revision.Packer{Key: []byte(hashKey)}, in, nil)
	require.NoError(t, err)
	require.Empty(t, a.problems)
	return a.Describe(rolloutrecord.Revision{Name: name, Hash: name, Template: []byte("1"), Spec: []byte("{}")})
}

// isStopped reports whether a change is refused or blocked. The only gateway has run since the year 1970.
func isStopped(t *testing.T, from, to checkedService) bool {
	t.Helper()
	stable := from.revision(t, "old", "key")
	record := rolloutrecord.Record{
		Stable: &stable, Desired: stable, Policy: rolloutstate.Policy{Gate: &v1beta3.RolloutGate{}, Operated: true},
	}
	desired := to.revision(t, "new", "key")
	isRefused := rolloutrecord.Refusal(record, desired) != ""
	record.Desired = desired
	return isRefused || rolloutrecord.Decide(record, rolloutrecord.Observation{
		Replicas: 1, Now: time.Now(), Pods: []rolloutstate.Pod{{Revision: "old", Started: time.Unix(1, 0)}},
	}).State == rolloutstate.Blocked
}

func TestAMistakeThatTheChecksMissedInTheStableRevisionStopsNoChange(t *testing.T) {
	type files = map[string]string
	certificate, _ := shapes.KeyPair(time.Now(), time.Now().AddDate(1, 0, 0))
	_, key := shapes.KeyPair(time.Now(), time.Now())
	const script, rule = "gatewayscript-location local:///a.js\n", "rule r; action a; exit\n"
	broken := checkedService{commands: script, local: files{"a.js": "require('./b')", "b.js": "{"}}
	wrongKey := checkedService{commands: shapes.Credentials, certs: files{"tls.crt": certificate, "tls.key": key}}
	undefined := checkedService{commands: rule}
	var many strings.Builder
	for i := range finding.MaxListed {
		fmt.Fprintf(&many, "x local:///%d.js\n", i)
	}
	for name, c := range map[string]struct{ from, to checkedService }{
		"a malformed file": {checkedService{"", script, files{"a.js": "require('./b'); {", "b.js": "{"}, nil}, broken},
		"a skipped file":   {checkedService{"", script, files{"a.js": strings.Repeat("[", 999)}, nil}, broken},
		"an optional file": {checkedService{"", script, files{"a.js": "a&&require('./b')", "b.js": "{"}, nil}, broken},
		"initCmds":         {checkedService{"initCmds: [./a]", wrongKey.commands, nil, wrongKey.certs}, wrongKey},
		"an image":         {checkedService{spec: "image: own", commands: rule}, undefined},
		"an include":       {checkedService{commands: "exec store:///a.cfg\n" + rule}, undefined},
		"a condition":      {checkedService{commands: "%if% isfile temporary:///a\n" + rule + "%endif%"}, undefined},
		"many findings":    {checkedService{commands: many.String() + "top\n" + rule}, undefined},
	} {
		assert.False(t, isStopped(t, c.from, c.to), name)
		assert.True(t, isStopped(t, checkedService{commands: "top"}, c.to), name)
	}

	malformed := checkedService{commands: script, local: files{"a.js": "{"}}
	second := checkedService{"", script + "filter local:///b.xsl", files{"a.js": "{", "b.xsl": "<"}, nil}
	assert.True(t, isStopped(t, malformed, second), "a gap that remains hides nothing that the change shows")
	assert.True(t, isStopped(t, malformed, wrongKey), "a malformed script hides no key")
}

func TestAnExpiredCertificateBlocksNoRenewalOfAFileThatCannotBeRead(t *testing.T) {
	expired, _ := shapes.KeyPair(time.Unix(0, 0), time.Unix(1000, 0))
	for _, command := range []string{"certificate c cert:///a", "key k cert:///a", "certificate c local:///a"} {
		with := func(content string) checkedService {
			s := checkedService{
				commands: "certificate p cert:///p.pem\n" + command, certs: map[string]string{"p.pem": expired},
			}
			if strings.Contains(command, "local:") {
				s.local = map[string]string{"a": content}
			} else {
				s.certs["a"] = content
			}
			return s
		}
		old := with("\x00old")
		assert.False(t, isStopped(t, old, with("\x00new")), command)
		assert.True(t, isStopped(t, old, old), command)
		assert.NotEqual(t, old.revision(t, "a", "key").CryptoHash, old.revision(t, "a", "other key").CryptoHash)
	}
}

func scriptReader(t testing.TB) *script.Reader {
	t.Helper()
	reader := &script.Reader{}
	t.Cleanup(func() { require.NoError(t, reader.Close()) })
	return reader
}
