// SPDX-License-Identifier: Apache-2.0

package gatewayconfig

import (
	"fmt"
	"os/exec"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/datapower-operator/datapower-operator/internal/gatewayconfig/command"
	"github.com/datapower-operator/datapower-operator/test/lib/shapes"
)

func TestHashesEqualThoseOfOpenSSL(t *testing.T) {
	passwords := append([]string{"x", strings.Repeat("p", 32), strings.Repeat("p", 64), strings.Repeat("p", 255)},
		shapes.Awkward...)
	for method, flag := range map[string]string{"md5": "-1", "sha256": "-5"} {
		for _, salt := range []string{"a", "longer./than16characters"} {
			openssl := exec.Command("openssl", "passwd", flag, "-salt", salt, "-stdin")
			openssl.Stdin = strings.NewReader(strings.Join(passwords, "\n") + "\n")
			output, err := openssl.Output()
			require.NoError(t, err)
			hashes := strings.Fields(string(output))
			require.Len(t, hashes, len(passwords))
			in := input(t, "", keys{"secret/admin-credentials/method": method, "secret/admin-credentials/salt": salt})
			for i, password := range passwords {
				in.Secrets["admin-credentials"]["password"] = []byte(password)
				assert.Equal(t, hashes[i], boot(t, Assemble(in)).Users()[0].PasswordHash, password)
			}
		}
	}
}

func TestChoiceOfHash(t *testing.T) {
	for _, c := range []struct{ spec, key, value, prefix string }{
		{"", "method", "", "$1$"},
		{"cryptoMode: fips-140-3-l1", "method", "", "$5$"},
		{"rbm: {passwordHashAlgorithm: sha256}", "method", "", "$5$"},
		{"rbm: {passwordHashAlgorithm: sha256}", "method", "md5", "$1$"},
		{"", "password-hashed", "$5$abc$def\r\n", `$5$abc$def"`},
	} {
		files := unpacked(t, Assemble(input(t, c.spec, keys{"secret/admin-credentials/" + c.key: c.value})))
		assert.Contains(t, files["config/auto-user.cfg"], `password-hashed "`+c.prefix, c)
	}
}

func TestSaltsDifferByServiceAndUser(t *testing.T) {
	in, hashes := input(t, fullSpec, fullKeys(t)), map[string]bool{}
	for _, in.Seed = range []string{"one", "two", "one"} {
		for _, user := range boot(t, Assemble(in)).Users() {
			hashes[user.PasswordHash] = true
		}
	}
	assert.Len(t, hashes, 4)
}

// savedAdmin has the factory password, admin.
const savedAdmin = "user \"admin\"\n  password-hashed \"$1$12345678$kbapHduhihjieYIUP66Xt/\"\n  access-level privileged\nexit\n"

func TestSavedUsersDoNotOpenAdmin(t *testing.T) {
	for _, user := range []string{"admin", "ops"} {
		r := Assemble(input(t, "domains: [{name: default, dpApp: {config: [c]}}]\n"+
			"users: [{passwordSecret: admin-credentials, accessLevel: privileged, name: "+user+"}]", keys{
			"configmap/c/auto-startup.cfg": "exec config:///auto-user.cfg",
			"configmap/c/auto-user.cfg":    enter + savedAdmin + strings.Replace(savedAdmin, "admin", "declared", 1),
		}))
		assert.Equal(t, []string{"warning overridden c/auto-user.cfg:3"}, places(r))
		assert.Equal(t, []string{"declared"}, logins(t, boot(t, r), "admin"))
		assert.Equal(t, []string{user}, logins(t, boot(t, r), "helloworld"))
	}
}

func TestPassphraseOfWrongLength(t *testing.T) {
	const (
		long      = "ABCDEFGHIJKLMNOPQRSTUVWXYZ"
		generated = "domains: [{name: shop, dpApp: {config: [c]}, settings: {passphrase: {generate: true}}}]\n"
		own       = "domains: [{name: shop, passphraseSecret: gw-shop-passphrase}]"
	)
	warning := []string{"warning value-length gw-shop-passphrase/passphrase:0"}
	for name, c := range map[string]struct {
		spec, file, stored, used string
		findings                 []string
	}{
		"generated":                           {generated, "", long, long[:24], nil},
		"generated, with a volume":            {generated + volumes, "", long, long, warning},
		"generated, with encrypted passwords": {generated, "password-alias a; password-encrypted x; exit", long, long, warning},
		"long":                                {own, "", long, long, warning},
		"short":                               {own, "", "1234567", "1234567", warning},
	} {
		r := Assemble(input(t, c.spec, keys{"secret/gw-shop-passphrase/passphrase": c.stored, "configmap/c/a": enter + c.file}))
		assert.Contains(t, unpacked(t, r)["startup/shop/1-first.cfg"], "passphrase "+command.Quote(c.used), name)
		assert.Equal(t, c.findings, places(r), name)
	}
}

func TestEachPasswordComesFromItsNamedKey(t *testing.T) {
	const spec = `
users:
- {name: admin, accessLevel: privileged, passwordSecret: s, passwordKey: a}
- {name: second, accessLevel: privileged, passwordSecret: s, passwordKey: b}
domains:
- {name: shop, settings: {passphrase: {secret: s, key: c}}, passwordMap: [{alias: ldap, secret: s, key: d}]}`
	result := Assemble(input(t, spec, keys{
		"secret/s/a": "of-admin", "secret/s/b": "of-second", "secret/s/c": "of-the-domain", "secret/s/d": "of-ldap",
		"secret/s/password": "unused", "secret/s/password-hashed": "$1$salt$unused",
	}))
	gateway := boot(t, result)
	assert.Equal(t, []string{"admin"}, logins(t, gateway, "of-admin"))
	assert.Equal(t, []string{"second"}, logins(t, gateway, "of-second"))
	files := fmt.Sprint(unpacked(t, result))
	assert.Contains(t, files, `passphrase "of-the-domain"`)
	assert.Contains(t, files, `password "of-ldap"`)
}
