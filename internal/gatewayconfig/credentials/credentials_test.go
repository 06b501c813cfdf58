// SPDX-License-Identifier: Apache-2.0

package credentials

import (
	"crypto/ed25519"
	"crypto/x509"
	"encoding/pem"
	"strconv"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
)

// positional returns a command with count arguments, empty unless given.
func positional(name string, count int, given map[int]string) string {
	for i := 1; i <= count; i++ {
		name += " " + strconv.Quote(given[i])
	}
	return name
}

func blank(text string) (string, []string) {
	var scanner Scanner
	lines := strings.Split(text, "\n")
	for i, line := range lines {
		lines[i] = Replace(line, scanner.Line(line), "")
	}
	return strings.Join(lines, "\n"), scanner.Aliases
}

// In each example, exactly the word hush is secret.
var examples = []string{
	positional("authenticate", 61,
		map[int]string{1: "ldap", 3: "host", 6: "absolute", 27: "cn=reader", 28: "hush", 29: "userPassword"}),
	positional("authenticate", 57, map[int]string{1: "ltpa", 6: "disabled", 9: "hush", 30: "LTPA2", 31: "cert:///ltpa", 32: "hush"}),
	positional("authenticate", 30, map[int]string{1: "ldap", 6: "hush", 7: "hush", 29: "hush"}), // an unknown layout
	positional("authorize", 56, map[int]string{1: "ldap", 11: "absolute", 18: "cn=reader", 19: "hush", 20: "member"}),
	positional("post-process", 89, map[int]string{1: "off", 6: "on", 8: "hush", 26: "cert:///ltpa", 27: "hush"}),
	positional("destination", 20, map[int]string{1: "p", 2: "ftp://p", 10: "off", 11: "reader", 12: "hush", 16: "hush"}),
	`destination "http://backend"`, `basicauth "*" "reader" "hush" "alias"`, `remote-login "logger" "hush"`,
	`key "password" "cert:///a" password "hush" password-alias off`, `password-hashed "hush"`, `user "a"; password "hush"; exit`,
	`ldap-bind-password "hush"`, `basic-auth-pass "hush"`, `client-secret "hush"`, `community "hush" "default" "read-only"`,
	"radius\n server 1 host 1812 \"hush\"\nexit\nloadbalancer-group a\n server host 1 80 8080",
	"password-map\n add db \"hush\"\nexit", "assembly-invoke a\n password alias\nexit\nsql-source a\n password \"hush\"",
	`inject "back" "Authorization" "hush"`, `inject "back" "Authorization" "Bearer $(token)"`,
	`parameter "{urn:x}dbPassword" "hush"`,
	"var \"var://context/a/password\"\nvalue \"hush\"\nexit\nvalue \"public\"", `backend-url "https://b/?user=a&password=hush&x=1"`,
	`meta-item "variable" "password" "var://context/INPUT/ftp/password"`, `password-field "password"`, `password-treatment masked`,
	`client-authen-method secret`, `token-secret tokens`, `generate-client-secret on`, `summary "reset password hash"`,
	"# the password is hush", `#  password "hush"`, "port 80 # token: hush", "# password must be changed monthly",
	"# keys of the partners", `header "api-key" "hush"`,
	"gitops\n password alias\nexit\nsql-source a\n password \"hush\"",
	"rbm\n au-oidc-client-secret alias\nexit",
	`inject back "X-Api-Key" "hush" # for the backend`, `httpmatch "X-Api-Key" "hush" # of a partner`,
	`inject "X-Api-Key" "hush"`, `parameter password "hush" "hush"`, `inject back "X-Api-Key" "$(key)" # of a partner`,
	"var var://context/a/password\nvalue \"hush\" # of the database",
}

func TestOnlySecretValuesAreFound(t *testing.T) {
	for _, text := range examples {
		got, _ := blank(text)
		assert.Equal(t, strings.ReplaceAll(text, "hush", ""), got)
		again, _ := blank(got)
		assert.Equal(t, got, again)
	}
	got, _ := blank(`url "https://reader:hu@sh@backend:443/a@b"; password "hu\"sh`)
	assert.Equal(t, `url "https://reader@backend:443/a@b"; password ""`, got)
}

func TestAliasesAreFoundByNameAndPosition(t *testing.T) {
	_, aliases := blank(`mqcsp-password-alias a; basicauth "*" "u" "" "b"; key k "cert:///k" password-alias "c"; password-alias off; ` +
		positional("authenticate", 61, map[int]string{6: "absolute", 54: "proxy", 56: "d"}))
	assert.Equal(t, []string{"a", "b", "c", "d"}, aliases)
}

func FuzzValuesAreInOrder(f *testing.F) {
	for _, text := range examples {
		f.Add(text)
	}
	f.Fuzz(func(t *testing.T, text string) {
		var scanner Scanner
		for line := range strings.Lines(text) {
			end := 0
			for _, value := range scanner.Line(line) {
				require.True(t, end <= value.Start && value.Start < value.End && value.End <= len(line), "%q: %v", line, value)
				end = value.End
			}
		}
	})
}

func TestPrivateKeysAreRecognisedByTheirContent(t *testing.T) {
	der, err := x509.MarshalPKCS8PrivateKey(ed25519.NewKeyFromSeed(make([]byte, ed25519.SeedSize)))
	require.NoError(t, err)
	text := pem.EncodeToMemory(&pem.Block{Type: "PRIVATE KEY", Bytes: der})
	assert.True(t, IsPrivateKey("a.der", der))
	assert.True(t, IsPrivateKey("a.pem", text))
	assert.True(t, IsPrivateKey("a.json", []byte(strconv.Quote(string(text)))))
	assert.False(t, IsPrivateKey("a.js", []byte(`if (pem.startsWith("-----BEGIN PRIVATE KEY-----")) {`)))

	value := strings.Repeat("hush", 11)
	for _, text := range []string{
		`{"keys": [{"kty": "EC", "x": "a", "d": "` + value + `"}]}`, `{"k":"` + value + `","kty":"oct"}`,
		"-----BEGIN PGP PRIVATE KEY BLOCK-----\n\n" + value, "PuTTY-User-Key-File-3: ssh-rsa\nPrivate-Lines: 1\n" + value,
		"com.ibm.websphere.ltpa.3DESKey=" + value,
	} {
		assert.True(t, IsPrivateKey("a", []byte(text)), text)
	}
	assert.False(t, IsPrivateKey("a", []byte(`{"kty": "RSA", "kid": "`+value+`", "n": "`+value+`"}`)), "a public key")
}

func TestAAAEntriesWithAPasswordGoAsAWhole(t *testing.T) {
	const head = `<a:AAAInfo xmlns:a="http://www.datapower.com/AAAInfo"><a:Authenticate><a:DN>cn=x</a:DN></a:Authenticate>`
	const entry = "<a:Authenticate>\n<a:Username>u</a:Username><a:Password>hush</a:Password></a:Authenticate>"
	assert.Equal(t, head+"gone</a:AAAInfo>", string(WithoutAAAPasswords([]byte(head+entry+"</a:AAAInfo>"), "gone")))
	assert.Equal(t, entry, string(WithoutAAAPasswords([]byte(entry), "gone")))
}

func TestUnusualSpacesHideNoValue(t *testing.T) {
	lines := []string{
		"\u00a0 password hush", "password\u2009\"hush\"", "\xa0password hush", "#\u00a0password hush",
	}
	for _, line := range lines {
		assert.NotContains(t, Replace(line, new(Scanner).Line(line), ""), "hush")
	}
}

func TestBasicAndBearerAreFoundInEveryCommandButNotInProse(t *testing.T) {
	for value, isSecret := range map[string]bool{
		"Basic dXNlcjpodXNo": true, "Basic dTpodXNoMQ==": true, "bearer made-up-4711": true,
		"Authorization: Bearer aBcdEfgHij": true, "Basic authentication": false, "Basic HTTP-Auth": false,
		"Bearer token-based access": false, "Bearer OAuth2.0": false, "Bearer $(token)": false, "Bearer JWTs.": false,
		"Uses Bearer OAuth2Token": false, "Bearer AccessToken check": false,
	} {
		for _, form := range []string{`summary "VALUE"`, `later a "VALUE" on`, `basicauth "VALUE"`} {
			text := strings.ReplaceAll(form, "VALUE", value)
			got, _ := blank(text)
			assert.Equal(t, isSecret, got != text, text)
		}
	}
}
