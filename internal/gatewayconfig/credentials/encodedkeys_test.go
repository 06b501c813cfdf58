// SPDX-License-Identifier: Apache-2.0

package credentials

import (
	"crypto/ecdsa"
	"crypto/ed25519"
	"crypto/elliptic"
	"crypto/rand"
	"crypto/rsa"
	"crypto/x509"
	"crypto/x509/pkix"
	"encoding/asn1"
	"encoding/base64"
	"encoding/pem"
	"fmt"
	"net/url"
	"slices"
	"strings"
	"testing"
	"testing/cryptotest"
	"testing/synctest"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/datapower-operator/datapower-operator/test/lib/pki"
)

// samples returns files with private keys, and files with only public content.
func samples(t *testing.T) (private, public map[string][]byte) {
	cryptotest.SetGlobalRandom(t, 1)
	must := func(data []byte, err error) []byte {
		require.NoError(t, err)
		return data
	}
	rsaKey, err := rsa.GenerateKey(rand.Reader, 1024)
	require.NoError(t, err)
	ecKey, err := ecdsa.GenerateKey(elliptic.P256(), rand.Reader)
	require.NoError(t, err)
	edPublic, edKey, err := ed25519.GenerateKey(rand.Reader)
	require.NoError(t, err)
	pkcs := func(numbers ...int) asn1.ObjectIdentifier { return append([]int{1, 2, 840, 113549, 1}, numbers...) }
	noise := rsaKey.D.Bytes()
	store := func(bag int) []byte {
		return must(asn1.Marshal([]any{3, []any{pkcs(7, 1), noise, pkcs(12, 10, 1, bag), noise}}))
	}
	var leaf pki.Certificate
	synctest.Test(t, func(*testing.T) { leaf = pki.SelfSigned() }) // The signature depends on the clock.
	private = map[string][]byte{
		"PKCS 1": x509.MarshalPKCS1PrivateKey(rsaKey), "SEC 1": must(x509.MarshalECPrivateKey(ecKey)),
		"RSA": must(x509.MarshalPKCS8PrivateKey(rsaKey)), "EC": must(x509.MarshalPKCS8PrivateKey(ecKey)),
		"Ed25519": must(x509.MarshalPKCS8PrivateKey(edKey)), "PKCS 12": store(2), "PEM": []byte(leaf.Key()),
		"encrypted": must(asn1.Marshal([]any{pkix.AlgorithmIdentifier{Algorithm: pkcs(5, 13)}, noise})),
		"OpenSSH":   append([]byte("openssh-key-v1\x00"), noise...),
	}
	public = map[string][]byte{
		"certificate": leaf.Raw, "PEM": []byte(pki.PEM(leaf)), "trust store": store(3),
		"PKCS 1": x509.MarshalPKCS1PublicKey(&rsaKey.PublicKey), "Ed25519": must(x509.MarshalPKIXPublicKey(edPublic)),
		"RSA": must(x509.MarshalPKIXPublicKey(rsaKey.Public())), "EC": must(x509.MarshalPKIXPublicKey(ecKey.Public())),
	}
	return private, public
}

// spelling writes data as Base64, with a format and an escape for each line.
type spelling struct {
	format string
	width  int
	escape func(string) string
}

var spellings = []spelling{
	{"%s\n", 64, strings.Clone}, {"%s\r\n", 76, strings.Clone}, {"value=%s\n", 1 << 20, strings.Clone},
	{"privateKey += \"%s\\n\";\n", 64, strings.Clone}, {"lines.push('%s');\n", 64, strings.Clone},
	{"myPemB64 += \"%s\";\n", 64, strings.Clone},
	{`"%s" + NL + `, 50, strings.Clone}, {"<xsl:text>%s&#10;</xsl:text>\n", 64, strings.Clone},
	{`\n%s`, 64, strings.NewReplacer("/", `\/`, "+", `\u002b`).Replace}, {"%%0A%s", 64, url.QueryEscape},
	{"'%s' ", 1 << 20, strings.NewReplacer("/", "_", "+", "-", "=", "").Replace},
}

func (s spelling) of(data []byte) (text string, lines []string) {
	for line := range slices.Chunk([]byte(base64.StdEncoding.EncodeToString(data)), s.width) {
		escaped := s.escape(string(line))
		text += fmt.Sprintf(s.format, escaped)
		lines = append(lines, escaped)
	}
	return text, lines
}

func TestAKeyIsRemovedInEachSpellingAndItsPublicNeighboursStay(t *testing.T) {
	private, public := samples(t)
	for name, key := range private {
		assert.True(t, IsPrivateKey("a.bak", key), name)
		for _, s := range spellings {
			text, lines := s.of(key)
			commands, _ := blank(text + "\nexit")
			assert.True(t, strings.HasSuffix(commands, "\nexit"), "%s: %s", name, commands)
			remains := commands
			for other, data := range public {
				neighbour, _ := s.of(data)
				cleaned := WithoutKeys(neighbour+text+neighbour, "")
				assert.Equal(t, 2, strings.Count(cleaned, neighbour), "%s beside %s as %q", name, other, s.format)
				remains += strings.ReplaceAll(cleaned, neighbour, "")
			}
			for _, line := range lines {
				isLeaked := len(line) > 12 && strings.Contains(remains, line)
				assert.False(t, isLeaked, "%s as %q keeps %s", name, s.format, line)
			}
		}
	}
}

func TestNoSpellingMakesAKeyOfPublicContent(t *testing.T) {
	private, public := samples(t)
	public["the start of a key, as a library's constant"] = private["EC"][:36]
	for name, data := range public {
		for _, s := range spellings {
			text, _ := s.of(data)
			assert.False(t, IsPrivateKey("a.js", []byte(text)), "%s as %q", name, s.format)
		}
	}
	start, _ := spellings[0].of(private["RSA"][:30])
	certificate, _ := spellings[0].of(public["certificate"])
	assert.False(t, IsPrivateKey("a.js", []byte(start+certificate)))
	assert.False(t, IsPrivateKey("a.pkcs12", public["trust store"]))
	assert.False(t, IsPrivateKey("a.der", public["certificate"]))
}

func TestAKeyIsFoundAfterOtherContent(t *testing.T) {
	private, public := samples(t)
	for _, s := range spellings {
		text, _ := s.of(slices.Concat([]byte("Bag Attributes\n"), public["PEM"], private["PEM"]))
		assert.True(t, IsPrivateKey("a.js", []byte(text)), s.format)
	}
	encrypted := pem.EncodeToMemory(&pem.Block{
		Type: "RSA PRIVATE KEY", Headers: map[string]string{"DEK-Info": "AES-128-CBC,00"}, Bytes: private["RSA"][99:],
	})
	assert.True(t, IsPrivateKey("a.js", []byte(strings.ReplaceAll(string(encrypted), "\n", `"); add("`))))
	commands, _ := blank(strings.ReplaceAll("\n"+string(encrypted), "\n", "\";\n# k += \""))
	assert.NotContains(t, commands, base64.StdEncoding.EncodeToString(private["RSA"][99:])[64:128])
}

func TestLongNamesDoNotContinueAShortenedKey(t *testing.T) {
	private, _ := samples(t)
	const rule = `matching "Orders_Service_Policy_Request_Rule_Match_All"
 urlmatch "/api/v1/customers/orders/history/details"`
	commands, _ := blank("# " + base64.StdEncoding.EncodeToString(private["RSA"][:48]) + "...\n" + rule)
	assert.Contains(t, commands, rule)
}

// A value whose last line is full has no sign of its end.
func TestAKeyIsFoundAfterATextOfAnyLength(t *testing.T) {
	private, _ := samples(t)
	wrapped := spellings[0]
	for name, key := range private {
		text, lines := wrapped.of(key)
		for length := 48; length <= 96; length++ {
			neighbour, _ := wrapped.of([]byte(strings.Repeat("a", length)))
			assert.NotContains(t, WithoutKeys(neighbour+text, ""), lines[0], "%s after %d bytes", name, length)
		}
	}
}
