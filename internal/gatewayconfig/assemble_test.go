// SPDX-License-Identifier: Apache-2.0

package gatewayconfig

import (
	"fmt"
	"maps"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/datapower-operator/datapower-operator/api/datapower/v1beta3"
	"github.com/datapower-operator/datapower-operator/internal/gatewayconfig/finding"
	"github.com/datapower-operator/datapower-operator/test/gateway/config"
	"github.com/datapower-operator/datapower-operator/test/lib/shapes"
)

func TestTheSimulatorAcceptsEveryCommand(t *testing.T) {
	content := fullKeys(t)
	r := Assemble(input(t, fullSpec, content))
	assert.Empty(t, r.Findings)
	gateway := boot(t, r)
	assert.Empty(t, gateway.Unchecked)
	assert.Empty(t, gateway.Down())
	assert.Equal(t, []string{"admin", "reader"}, logins(t, gateway, "TOPSECRET2"))
	credentials := gateway.Credentials("shop", gateway.Domain("shop").Object(config.ClassPeering, "sessions"))
	assert.Equal(t, "TOPSECRET1", credentials.Password)
	files := map[string][]byte{"tls.key": credentials.Key, "tls.crt": credentials.Certificate, "ca.crt": credentials.CA}
	for key, file := range files {
		assert.Equal(t, strings.Fields(content["secret/peers/"+key]), strings.Fields(string(file)), key)
	}
	for _, command := range []string{
		"port 8000", `"datapower-operator" "alert"`, "port 1162", "crypto-mode-set fips-140-3-l1",
		"password-hash-algorithm sha256crypt", "rest-mgmt\n  admin-state enabled", `community "public" "default" "read-only"`,
	} {
		assert.Contains(t, unpacked(t, r)["startup/default/2-spec.cfg"], command)
	}
}

// Other digests mean that an upgrade of the operator replaces every gateway. Change them only with a note in
// docs/guides/upgrade-the-operator.md.
func TestRevisionsStayTheSameAcrossReleases(t *testing.T) {
	in := input(t, fullSpec+volumes, keys{"configmap/shop/a": "exec config:///b", "configmap/shop/b": "statistics"})
	in.Offline, in.Spec.Users[0].PasswordSecret = true, "admin-credentials"
	digests := func() (all []string) {
		for _, part := range Assemble(in).Parts {
			all = append(all, fmt.Sprintf("%.8x", part.Digest))
		}
		return all
	}
	assert.Equal(t, []string{"99f058408c12d6be", "f1eef3814a2433b7"}, digests(), "with a peering")
	in.Spec.Peering = nil
	assert.Equal(t, []string{"9e8cf799d8e9afa6", "6cf65e43f15eb397"}, digests(), "without a peering")
}

func TestConfigMapsDoNotDependOnSecrets(t *testing.T) {
	other := fullKeys(t)
	for name, value := range other {
		other[name] = strings.ReplaceAll(value, "TOPSECRET", "DIFFERENT")
	}
	before, after := Assemble(input(t, fullSpec+volumes, fullKeys(t))).Parts, Assemble(input(t, fullSpec+volumes, other)).Parts
	require.Len(t, after, 2)
	assert.Equal(t, before[0], after[0])
	assert.True(t, after[1].Secret)
	assert.NotEqual(t, before[1].Digest, after[1].Digest)
}

func TestBadValuesAreNamedWithoutTheirContent(t *testing.T) {
	good := fullKeys(t)
	for _, c := range []struct{ key, value, rule string }{
		{"secret/s/password", "", finding.InvalidValue},
		{"secret/s/password", "\ufeff\r\n", finding.InvalidValue},
		{"secret/s/password", "TOPSECRET\nexit", finding.InvalidValue},
		{"secret/s/password", strings.Repeat("TOPSECRET", 200), finding.Limit},
		{"secret/s/password-hashed", `$1$"TOPSECRET`, finding.InvalidValue},
		{"secret/s/method", "TOPSECRET", finding.InvalidValue},
		{"secret/s/salt", "$TOPSECRET", finding.InvalidValue},
		{"secret/s/passphrase", "", finding.InvalidValue},
		{"secret/peers/password", strings.Repeat("TOPSECRET", 15), finding.ValueLength},
		{"secret/peers/tls.key", fullKeys(t)["secret/peers/tls.key"], finding.InvalidValue},
		{"secret/peers/ca.crt", "TOPSECRET", finding.InvalidValue},
		{"configmap/shop/x.zip", shapes.ZIP(t, "a"), finding.InvalidFile},
	} {
		content := maps.Clone(good)
		content[c.key] = c.value
		r := Assemble(input(t, fullSpec, content))
		_, place, _ := strings.Cut(c.key, "/")
		assert.Contains(t, places(r), "error "+c.rule+" "+place+":0")
		assert.Len(t, r.Findings.Errors(), 1, c.key)
		assert.Nil(t, r.Parts, c.key)
		assert.NotContains(t, fmt.Sprint(r), "TOPSECRET")
	}
	delete(good, "secret/s/passphrase")
	assert.EqualError(t, Assemble(input(t, fullSpec, good)).Findings.Err(), "Secret s, key passphrase: is missing: add the key")
}

func TestFieldsThatCommandsCannotHoldAreRefused(t *testing.T) {
	for _, spec := range []string{
		`domains: [{name: ".."}]`, `cryptoMode: "a; b"`, peeringSpec,
		`domains: [{name: a, certs: [{certType: usrcerts, secret: admin-credentials, subPath: ../b}]}]`,
		`users: [{name: a, passwordSecret: admin-credentials, accessLevel: group-defined, group: "a\nb"}]`,
	} {
		assert.Equal(t, []string{"error invalid-value gw/:0"}, places(Assemble(input(t, spec, nil))), spec)
	}
}

func TestTwoInputsForOnePath(t *testing.T) {
	r := Assemble(input(t, "domains: [{name: shop, certs: [{certType: usrcerts, secret: a}, {certType: usrcerts, secret: b}]}]",
		keys{"secret/a/tls.crt": "a", "secret/b/tls.crt": "b", "secret/a/ca.crt": "same", "secret/b/ca.crt": "same"}))
	assert.Equal(t, []string{`Secret b, key tls.crt: replaces "usrcerts/shop/tls.crt" of Secret a, key tls.crt: ` +
		"to keep both, give each Secret its own subPath"}, r.Findings.Strings())
	assert.Equal(t, "b", unpacked(t, r)["usrcerts/shop/tls.crt"])
}

func TestALargeDomainIsSplitAndNotCopiedAgain(t *testing.T) {
	const large = "{name: shop, dpApp: {local: [a, b]}}"
	content := keys{"configmap/a/a": noise(1, 1<<20), "configmap/b/b": noise(2, 1<<20)}
	before := Assemble(input(t, "domains: ["+large+"]", content))
	after := Assemble(input(t, "domains: [{name: billing}, "+large+"]", content))
	require.Len(t, after.Parts, 5)
	for i, part := range after.Parts {
		assert.Less(t, len(slices.Concat(slices.Collect(maps.Values(part.Data))...)), 1<<20)
		assert.Equal(t, i >= 1 && i <= 3, part.Digest == before.Parts[i].Digest, "part %d", i)
	}
	p := newPod(t, "sh", after)
	p.mustStart()
	assert.Equal(t, content["configmap/b/b"], p.read("drouter/local/shop/b"))
}

// BenchmarkAssemble has domains of 1 MiB: half commands, half a file that does not compress.
func BenchmarkAssemble(b *testing.B) {
	var commands strings.Builder
	for i := 1; commands.Len() < 1<<19; i++ {
		commands.WriteString(config.WebService(fmt.Sprint("web", i), i))
	}
	for _, size := range []int{2, 20} {
		in := input(b, "", keys{"configmap/c/a.cfg": commands.String(), "configmap/l/a.bin": noise(1, 1<<19)})
		for i := range size {
			in.Spec.Domains = append(in.Spec.Domains,
				v1beta3.Domain{Name: fmt.Sprint("d", i), DPApp: &v1beta3.DPApp{Config: []string{"c"}, Local: []string{"l"}}})
		}
		b.Run(fmt.Sprint(size, "MiB"), func(b *testing.B) { benchmark(b, in) })
	}
	in := input(b, "", nil)
	for i := range 1000 {
		user := in.Settings.Defaults.Users[0]
		user.Name = fmt.Sprint("u", i)
		in.Spec.Users = append(in.Spec.Users, user)
		if i < 500 {
			in.Spec.Domains = append(in.Spec.Domains, v1beta3.Domain{Name: fmt.Sprint("d", i)})
		}
	}
	b.Run("500domains1000users", func(b *testing.B) { benchmark(b, in) })
}

func benchmark(b *testing.B, in Input) {
	b.ReportAllocs()
	var r Result
	for b.Loop() {
		r = Assemble(in)
	}
	require.Empty(b, r.Findings)
	b.ReportMetric(float64(len(r.Parts)), "parts")
}
