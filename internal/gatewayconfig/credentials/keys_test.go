// SPDX-License-Identifier: Apache-2.0

package credentials

import (
	"html"
	"net/url"
	"strconv"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"

	"github.com/datapower-operator/datapower-operator/internal/gatewayconfig/command"
)

// material is no real key.
const material = "bWFkZS11cC1mb3ItdGhpcy10ZXN0LW9ubHktMDEyMzQ1Njc4OWFiY2RlZg"

var privateKeys = []string{
	`{"kty": "RSA", "n": "public", "d": "` + material + `", "p": "` + material + `", "qi": "` + material + `"}`,
	"{\n  \"d\": \"" + material + "\",\n  \"dp\": \"" + material + "\",\n  \"kty\": \"RSA\"\n}",
	`{"keys":[{"k":"` + material + `","kty":"oct"}]}`, `{kty: 'EC', d: '` + material + `'}`,
	"-----BEGIN PRIVATE KEY-----\n" + material + "\n" + material + "\nQQ==\n-----END PRIVATE KEY-----\n",
	"-----BEGIN RSA PRIVATE KEY-----\r\nProc-Type: 4,ENCRYPTED\r\nDEK-Info: AES-128-CBC,00\r\n\r\n" + material +
		"\r\n-----END RSA PRIVATE KEY-----",
	"-----BEGIN PRIVATE KEY----- " + material + "\n" + material + "\n-----END PRIVATE KEY-----",
	"-----BEGIN PRIVATE KEY-----\\n\n" + material + "\\n\n-----END PRIVATE KEY-----",
	"  -----BEGIN PGP PRIVATE KEY BLOCK-----\n  Comment: a\n\n  " + material +
		"\n  -----END PGP PRIVATE KEY BLOCK-----",
	"{\"kty\": \"RSA\",\n\"e\": \"AQAB\", \"d\": \"" + material + "\"}",
	`{"kty":"RSA","ext":{"a":{"b":"}"}},"d":"` + material + `"}`, `{kty: 'EC', ext: {a: 1}, d: '` + material + `'}`,
	"{\"kty\": \"RSA\", \"ext\": {\n}, \"d\": \"" + material + "\"}",
	`"private_key": "-----BEGIN PRIVATE KEY-----\n` + material + `\n-----END PRIVATE KEY-----\n",`,
	"-----BEGIN EC PRIVATE KEY----- " + material + " " + material, // The end was cut off.
}

var escapes = map[string]func(string) string{
	"none": func(s string) string { return s }, "JSON": strconv.Quote, "XML": html.EscapeString,
	"JSON twice":  func(s string) string { return strconv.Quote(strconv.Quote(s)) },
	"JSON in XML": func(s string) string { return html.EscapeString(strconv.Quote(s)) },
	"entities":    strings.NewReplacer(`"`, "&quot;", "\n", "&#xA;", "\r", "&#13;").Replace,
}

func TestAPrivateKeyIsFoundWhereverItStands(t *testing.T) {
	for _, key := range privateKeys {
		for name, escape := range escapes {
			text := escape(key)
			assert.True(t, IsPrivateKey("a.txt", []byte(text)), "%s: %s", name, text)
			markup := WithoutKeys("<!-- "+text+" --><a b='c'/>", "")
			assert.NotContains(t, markup, material, name)
			assert.True(t, strings.HasSuffix(markup, "--><a b='c'/>"), markup)
			for _, commands := range []string{
				"property jwk * " + command.Quote(text), "value " + text, `password "` + text + `"`,
				"# " + strings.ReplaceAll(text, "\n", "\n# "),
			} {
				cleaned, _ := blank(commands + "\nexit")
				assert.NotContains(t, cleaned, material, name)
				assert.True(t, strings.HasSuffix(cleaned, "\nexit"), cleaned)
				assert.False(t, IsPrivateKey("a.cfg", []byte(cleaned)), cleaned)
			}
		}
	}
	for _, key := range []string{privateKeys[2], privateKeys[4]} {
		assert.NotContains(t, WithoutKeys(url.QueryEscape(key)+" "+url.PathEscape(key), ""), material)
	}
}

func TestPublicKeysAndMentionsOfKeysStay(t *testing.T) {
	for _, text := range []string{
		`property jwk * "{\"kty\": \"RSA\", \"kid\": \"` + material + `\", \"n\": \"` + material + `\"}"`,
		`value "{\"d\": \"` + material + `\"}"`,
		"value \"-----BEGIN CERTIFICATE-----\n" + material + "\n-----END CERTIFICATE-----\"",
		"# The file begins with -----BEGIN PRIVATE KEY-----\n\nCrypto\nexit",
		`source "if (jwk.kty === 'RSA') { a = {d: '` + material + `'} }"`,
		`source "a = {kty: 'RSA'}; b = {d: '` + material + `'}"`,
	} {
		cleaned, _ := blank(text)
		assert.Equal(t, text, cleaned)
	}
}

func TestTheNameOfAKeyObjectIsNoSecret(t *testing.T) {
	const objects = "key receipts cert:///a\nidcred own receipts c\nvalcred partners\nexit\n"
	for commands, isKept := range map[string]bool{
		"var var://context/a/signingKey\nvalue receipts": true, "property signing-key * receipts": true,
		"parameter trusted-credentials partners": true, "parameter credential own": true,
		"parameter signing-key other": false, "parameter password receipts": false, "parameter token partners": false,
	} {
		cleaned, _ := blank(objects + commands)
		assert.Equal(t, isKept, cleaned == objects+commands, commands)
	}
}

// RFC 7518, section 6, lists the members of each type of key.
func TestAJSONWebKeyLosesEachPrivateMemberAndNoPublicMember(t *testing.T) {
	keyWith := func(member, value, exponent string) string {
		return `{"kty": "RSA", "` + member + `": "` + value + `", "d": "` + exponent + `"}`
	}
	for _, member := range []string{"p", "q", "dp", "dq", "qi", "k"} {
		assert.Equal(t, keyWith(member, "gone", "gone"), WithoutKeys(keyWith(member, material, material), "gone"))
	}
	for _, member := range []string{"n", "e", "x", "y", "kid"} {
		assert.Equal(t, keyWith(member, material, "gone"), WithoutKeys(keyWith(member, material, material), "gone"))
	}
}
