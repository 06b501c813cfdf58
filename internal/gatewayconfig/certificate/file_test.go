// SPDX-License-Identifier: Apache-2.0

package certificate

import (
	"crypto"
	"crypto/ecdsa"
	"crypto/elliptic"
	"crypto/rand"
	"crypto/rsa"
	"crypto/x509"
	"encoding/base64"
	"encoding/pem"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/datapower-operator/datapower-operator/test/lib/shapes"
)

var start, end = time.Date(2026, 1, 1, 0, 0, 0, 0, time.UTC), time.Date(2027, 1, 1, 0, 0, 0, 0, time.UTC)

func asPEM(label string, der []byte) string {
	return string(pem.EncodeToMemory(&pem.Block{Type: label, Bytes: der}))
}

func read(text string) File { return Read([]byte(text)) }

// savedForms returns the ways in which people save one block.
func savedForms(label string, der []byte) map[string]string {
	text := asPEM(label, der)
	return map[string]string{
		"DER": string(der), "PEM": text, "no final line end": strings.TrimSpace(text),
		"text around it":   "Bag Attributes\n    localKeyID: 01\n" + text + "the end\n",
		"Windows":          "\ufeff" + strings.ReplaceAll(text, "\n", "\r\n"),
		"UTF-16":           "\xff\xfe" + strings.Join(strings.Split(text, ""), "\x00") + "\x00",
		"after parameters": asPEM("EC PARAMETERS", []byte{6, 1, 1}) + text,
	}
}

func TestKeysAndCertificatesAreComparedInEverySavedForm(t *testing.T) {
	rsaKey, rsaErr := rsa.GenerateKey(rand.Reader, 1024) //nolint:gosec // A short key keeps the test quick.
	require.NoError(t, rsaErr)
	ecKey, err := ecdsa.GenerateKey(elliptic.P384(), rand.Reader)
	require.NoError(t, err)
	must := func(der []byte, err error) []byte { require.NoError(t, err); return der }
	otherCertificate, otherKey := shapes.KeyPair(start, end.AddDate(1, 0, 0))
	for _, c := range []struct {
		label string
		key   crypto.Signer
		der   []byte
	}{
		{"RSA PRIVATE KEY", rsaKey, x509.MarshalPKCS1PrivateKey(rsaKey)},
		{"PRIVATE KEY", rsaKey, must(x509.MarshalPKCS8PrivateKey(rsaKey))},
		{"EC PRIVATE KEY", ecKey, must(x509.MarshalECPrivateKey(ecKey))},
		{"PRIVATE KEY", ecKey, must(x509.MarshalPKCS8PrivateKey(ecKey))},
	} {
		template := &x509.Certificate{NotBefore: start, NotAfter: end}
		der := must(x509.CreateCertificate(rand.Reader, template, template, c.key.Public(), c.key))
		leaf, key := asPEM("CERTIFICATE", der), asPEM(c.label, c.der)
		certificates, keys := savedForms("CERTIFICATE", der), savedForms(c.label, c.der)
		certificates["a chain"], certificates["with the key"] = leaf+otherCertificate, key+leaf
		keys["with the certificate"] = leaf + key
		for form, text := range certificates {
			assert.Equal(t, Period{start.Unix(), end.Unix()}, read(text).Period, form)
			assert.False(t, Mismatch(read(key), read(text)), form)
			assert.True(t, Mismatch(read(otherKey), read(text)) || form == "a chain", form)
			assert.False(t, read(text).LacksCertificate(), form)
		}
		for form, text := range keys {
			assert.False(t, Mismatch(read(text), read(leaf)), form)
			assert.True(t, Mismatch(read(text), read(otherCertificate)), form)
			assert.False(t, read(text).LacksKey(), form)
		}
		assert.False(t, Mismatch(read(key), read(otherCertificate+leaf)), "a chain in reverse order")
	}
}

func unknownFiles() map[string]string {
	certificate, key := shapes.KeyPair(start, end)
	_, secondKey := shapes.KeyPair(start, end)
	block, _ := pem.Decode([]byte(certificate))
	return map[string]string{
		"encrypted PKCS #8": asPEM("ENCRYPTED PRIVATE KEY", []byte("secret")),
		"encrypted PEM":     strings.Replace(key, "-\n", "-\nProc-Type: 4,ENCRYPTED\n\n", 1),
		"PKCS #12":          "\x30\x82\x00\x03\x02\x01\x03",
		"PKCS #7":           asPEM("PKCS7", []byte{0x30, 0}),
		"another algorithm": asPEM("PRIVATE KEY", []byte("\x30\x0a\x02\x01\x00\x30\x03\x06\x01\x2a\x04\x00")),
		"bare base64":       base64.StdEncoding.EncodeToString(block.Bytes),
		"an unread leaf":    asPEM("CERTIFICATE", []byte{0x30, 0}) + certificate,
		"an indented leaf":  " " + strings.ReplaceAll(certificate, "\n", "\n ") + "\n" + certificate,
		"two keys":          key + secondKey,
	}
}

func TestAFileThatIsNotUnderstoodProvesNothing(t *testing.T) {
	certificate, key := shapes.KeyPair(start, end)
	for name, text := range unknownFiles() {
		file := read(text)
		assert.False(t, file.LacksKey() || file.LacksCertificate(), name)
		assert.False(t, Mismatch(file, read(certificate)) || Mismatch(read(key), file), name)
		assert.Zero(t, file.Period, name)
	}
}

func TestAFileWithOtherContentIsRecognised(t *testing.T) {
	certificate, key := shapes.KeyPair(start, end)
	for _, text := range []string{
		"<html>Please log in</html>", "<!DOCTYPE html>" + strings.Repeat("a", 100), "./tls.crt\n",
		asPEM("CERTIFICATE REQUEST", []byte{0x30, 0}), certificate[:len(certificate)/2], key[:len(key)/2],
	} {
		assert.True(t, read(text).LacksKey() && read(text).LacksCertificate(), text)
	}
	assert.True(t, read(key).LacksCertificate())
	assert.True(t, read(certificate).LacksKey())
}

func FuzzRead(f *testing.F) {
	certificate, key := shapes.KeyPair(start, end)
	for _, text := range unknownFiles() {
		f.Add(text)
	}
	for _, text := range []string{certificate, key} {
		block, _ := pem.Decode([]byte(text))
		f.Add(text)
		f.Add(string(block.Bytes))
	}
	f.Add("\x30\x09\x02\x01\x00\x02\x01\x21\x02\x01\x03")
	f.Fuzz(func(t *testing.T, text string) {
		file := read(text)
		assert.False(t, file.LacksKey() && Mismatch(file, read(certificate)))
		assert.False(t, file.LacksCertificate() && Mismatch(read(key), file))
		Use{Period: file.Period}.Problem(start)
		// Other content before a matching pair must never make a mismatch of it.
		both := read(text + "\n" + key + certificate)
		assert.False(t, Mismatch(both, both))
	})
}

func TestADamagedFileHasNeitherAKeyNorACertificate(t *testing.T) {
	certificate, _ := shapes.KeyPair(start, end)
	for name, text := range map[string]string{
		"no last line": certificate[:strings.Index(certificate, "-----END")],
		"base64 twice": base64.StdEncoding.EncodeToString([]byte(certificate)),
		"folded":       strings.ReplaceAll(certificate, "\n", " "),
		"escaped":      strings.ReplaceAll(certificate, "\n", `\n`),
		"a public key": asPEM("PUBLIC KEY", []byte{0x30, 0}),
	} {
		assert.True(t, read(text).LacksKey() && read(text).LacksCertificate(), name)
	}
}
