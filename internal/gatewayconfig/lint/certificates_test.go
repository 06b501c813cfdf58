// SPDX-License-Identifier: Apache-2.0

package lint_test

import (
	"fmt"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/datapower-operator/datapower-operator/internal/gatewayconfig"
	"github.com/datapower-operator/datapower-operator/internal/gatewayconfig/archive"
	"github.com/datapower-operator/datapower-operator/internal/gatewayconfig/importpackage"
	"github.com/datapower-operator/datapower-operator/test/lib/shapes"
)

const tlsSpec = "domains: [{name: shop, dpApp: {config: [c], local: [l]}, certs: [{certType: usrcerts, secret: tls}]}]"

var today = time.Date(2026, 6, 1, 0, 0, 0, 0, time.UTC)

// issue returns a certificate and its key. The dates are in days from today.
func issue(from, until int) (certificate, key string) {
	return shapes.KeyPair(today.AddDate(0, 0, from), today.AddDate(0, 0, until))
}

func tlsInput(t *testing.T, commands, certificate, key string) gatewayconfig.Input {
	t.Helper()
	in := input(t, tlsSpec, keys{
		"configmap/c/a": commands, "configmap/l/a": "a", "secret/tls/tls.crt": certificate, "secret/tls/tls.key": key,
	})
	in.Now, in.Strict = today, true
	return in
}

func TestTheCertificatesAndKeysThatCommandsUseAreChecked(t *testing.T) {
	good, key := issue(-1, 365)
	expired, expiredKey := issue(-365, -1)
	expiring, expiringKey := issue(-365, 10)
	early, earlyKey := issue(1, 365)
	const pair, mismatch = shapes.Credentials, "error key-mismatch tls/tls.key:0"
	with := func(line, option string) string { return strings.Replace(pair, line, line+" "+option, 1) }
	for name, c := range map[string]struct{ commands, certificate, key, want string }{
		"a good pair":        {pair, good, key, ""},
		"another key":        {pair, good, earlyKey, mismatch},
		"an intermediate":    {with("i k c", "ca c"), good, earlyKey, mismatch},
		"deleted beforehand": {"no idcred i\n" + pair, good, earlyKey, mismatch},
		"defined twice":      {pair + pair, good, earlyKey, mismatch},
		"expired":            {pair, expired, expiredKey, "error certificate-dates tls/tls.crt:0"},
		"expires soon":       {pair, expiring, expiringKey, "warning certificate-dates tls/tls.crt:0"},
		"not yet valid":      {pair, early, earlyKey, "warning certificate-dates tls/tls.crt:0"},
		"a web page":         {pair, "<html>", key, "error invalid-certificate tls/tls.crt:0"},
		"no key":             {pair, good, good, "error invalid-certificate tls/tls.key:0"},
		"an empty file":      {pair, good, "", "error invalid-value tls/tls.key:0"},
		"ignore-expiration":  {with("tls.crt", "ignore-expiration"), expired, expiredKey, ""},
		"unused files":       {"top", expired, "<html>", ""},
		"no pair":            {strings.Replace(pair, "idcred", "# idcred", 1), good, earlyKey, ""},
		"a disabled pair":    {with("i k c", "admin-state disabled"), good, earlyKey, ""},
		"a disabled object":  {with("tls.crt", "admin-state disabled"), expired, key, ""},
		"deleted afterwards": {pair + "no certificate c", expired, key, ""},
		"another definition": {pair + "%if% isfile cert:///b.pem\ncert c cert:///b.pem\n%endif%", expired, key, ""},
		"a condition":        {"%if% isfile cert:///b.pem\n" + pair + "%endif%", expired, key, ""},
	} {
		in := tlsInput(t, c.commands, c.certificate, c.key)
		result := gatewayconfig.Assemble(in)
		assert.Equal(t, c.want, strings.Join(places(result), ", "), name)
		for line := range strings.Lines(c.key) {
			assert.NotContains(t, fmt.Sprint(result.Findings), strings.TrimSpace(line), name)
		}
		in.Strict = false
		assert.NotEmpty(t, gatewayconfig.Assemble(in).Parts, name)
	}
}

func TestTheCertificatesAndKeysOfAPackageAreChecked(t *testing.T) {
	certificate, _ := issue(-365, -1)
	_, key := issue(-1, 1)
	const objects = `<CryptoKey name="k"><Filename>cert:///tls.key</Filename></CryptoKey>
<CryptoCertificate name="c"><Filename>cert:///tls.crt</Filename><IgnoreExpiration>%s</IgnoreExpiration>
</CryptoCertificate><CryptoIdentCred name="i"><Key>k</Key><Certificate>c</Certificate></CryptoIdentCred>`
	for ignores, findings := range map[string]int{"on": 1, "off": 2} {
		p := importpackage.Package{Name: "a", Path: importpackage.Folder + "/a.xml"}
		packed, err := archive.Write([]archive.File{
			{Path: p.Path, Data: []byte(exportOf(fmt.Sprintf(objects, ignores)))},
		})
		require.NoError(t, err)
		in := tlsInput(t, p.Commands(), certificate, key)
		in.ConfigMaps["l"] = map[string][]byte{"a.tgz": packed}
		found := places(gatewayconfig.Assemble(in))
		assert.Len(t, found, findings)
		assert.Contains(t, found, "error key-mismatch tls/tls.key:0")
	}
}

func TestWithoutATimeTheDatesAreOnlyReturned(t *testing.T) {
	certificate, key := issue(-365, -1)
	in := tlsInput(t, shapes.Credentials+"certificate again cert:///tls.crt", certificate, key)
	in.Now = time.Time{}
	result := gatewayconfig.Assemble(in)
	assert.Empty(t, result.Findings)
	require.Len(t, result.Certificates, 1)
	assert.Equal(t, "Secret tls, key tls.crt", result.Certificates[0].Place)
	assert.True(t, result.Certificates[0].IsExpired(today))
}

func TestASecondSecretThatReplacesAFileInUseIsAMistake(t *testing.T) {
	certificate, key := issue(-1, 365)
	for name, c := range map[string]struct {
		key, content string
		errors       int
	}{
		"another key":    {"tls.key", "\x00", 1},
		"the same key":   {"tls.key", key, 0},
		"an unused file": {"ca.crt", "other", 0},
	} {
		in := tlsInput(t, shapes.Credentials, certificate, key)
		in.Secrets["tls"]["ca.crt"] = []byte("first")
		for _, secret := range []string{"second", "third"} {
			in.Secrets[secret] = map[string][]byte{c.key: []byte(c.content)}
			added := in.Spec.Domains[0].Certs[0]
			added.Secret = secret
			in.Spec.Domains[0].Certs = append(in.Spec.Domains[0].Certs, added)
			assert.Len(t, gatewayconfig.Assemble(in).Findings.Errors(), c.errors, name)
		}
	}
}
