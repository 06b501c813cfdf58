// SPDX-License-Identifier: Apache-2.0

package gateway

import (
	"crypto/tls"
	"crypto/x509"
	"encoding/pem"
	"io"
	"net/http"
	"slices"
	"strconv"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/datapower-operator/datapower-operator/test/gateway/config"
)

// issue makes a certificate for a name, which may also sign others. Without a signer it signs itself.
func issue(t *testing.T, name string, signer *tls.Certificate) *tls.Certificate {
	t.Helper()
	template, err := newTemplate(name)
	require.NoError(t, err)
	template.DNSNames, template.IsCA, template.BasicConstraintsValid = []string{name}, true, true
	template.KeyUsage, template.ExtKeyUsage = x509.KeyUsageCertSign|x509.KeyUsageDigitalSignature, nil
	made, err := sign(template, signer)
	require.NoError(t, err)
	return &made
}

func pemOf(certificate *tls.Certificate) []byte {
	return pem.EncodeToMemory(&pem.Block{Type: "CERTIFICATE", Bytes: certificate.Leaf.Raw})
}

// webShop is a gateway whose certificate for shop.example.com comes from an intermediate CA.
type webShop struct {
	*wire
	root     *tls.Certificate
	instance *Instance
}

// newWebShop starts a gateway whose handler "secure" has the port 8443. The commands run last.
func newWebShop(t *testing.T, commands string, settings ...string) webShop {
	t.Helper()
	s := webShop{wire: newWire(t), root: issue(t, "root", nil)}
	intermediate := issue(t, "intermediate", s.root)
	leaf := issue(t, "shop.example.com", intermediate)
	key, err := x509.MarshalPKCS8PrivateKey(leaf.PrivateKey)
	require.NoError(t, err)
	commands = `crypto; certificate root cert:///root.crt; certificate intermediate cert:///intermediate.crt
valcred clients; certificate root; exit; exit
` + config.HTTPSHandler("secure", 8443, settings...) + config.ScriptedService("shop", "secure") + commands
	s.instance = s.add("10.0.0.1", commands, func(o *InstanceOptions) {
		for url, content := range map[string][]byte{
			"cert:///tls.key":          pem.EncodeToMemory(&pem.Block{Type: "PRIVATE KEY", Bytes: key}),
			"cert:///tls.crt":          slices.Concat(pemOf(leaf), pemOf(intermediate)),
			"cert:///root.crt":         pemOf(s.root),
			"cert:///intermediate.crt": pemOf(intermediate),
			"local:///shop.js":         []byte(config.Script("hello")),
		} {
			o.Files[config.FileAt("apiconnect", url)] = content
		}
	})
	require.Empty(t, s.instance.Config().Errors)
	require.Empty(t, s.instance.Config().Unchecked)
	running := s.instance.Config()
	require.True(t, running.Up("apiconnect", running.Domain("apiconnect").Handler("secure")))
	return s
}

// send returns the status and the body of the response, or the error. The client trusts only the root.
func (s webShop) send(t *testing.T, method string, own *tls.Certificate) string {
	t.Helper()
	transport := s.web(nil)
	defer transport.CloseIdleConnections()
	transport.TLSClientConfig = &tls.Config{
		MinVersion: tls.VersionTLS12, ServerName: "shop.example.com", RootCAs: x509.NewCertPool(),
		GetClientCertificate: func(*tls.CertificateRequestInfo) (*tls.Certificate, error) { return own, nil },
	}
	transport.TLSClientConfig.RootCAs.AddCert(s.root.Leaf)
	request, err := http.NewRequestWithContext(t.Context(), method, "https://10.0.0.1:8443/", nil)
	require.NoError(t, err)
	response, err := transport.RoundTrip(request)
	if err != nil {
		return err.Error()
	}
	defer func() { _ = response.Body.Close() }()
	body, err := io.ReadAll(response.Body)
	require.NoError(t, err)
	return strconv.Itoa(response.StatusCode) + " " + string(body)
}

const withIntermediate = "crypto; idcred secure secure secure ca intermediate; exit\n"

func TestAnHTTPSHandlerPresentsItsIdcredAndRunsItsScript(t *testing.T) {
	s := newWebShop(t, withIntermediate)
	assert.Equal(t, "200 hello", s.send(t, http.MethodGet, nil))
	assert.Contains(t, s.send(t, http.MethodDelete, nil), "405 ")
	assert.Contains(t, s.instance.Ports(), 8443)
	assert.Contains(t, string(s.instance.Config().Domain("apiconnect").Commands(time.Now())), ` ca "intermediate"`)

	assert.Contains(t, newWebShop(t, "").send(t, http.MethodGet, nil), "unknown authority",
		"the second certificate of a file does not count")
	otherKey := newWebShop(t, "crypto; idcred secure secure intermediate; exit")
	assert.Contains(t, otherKey.send(t, http.MethodGet, nil), "remote error: tls")
}

func TestAnHTTPSHandlerChecksClientsAsItsProfileSays(t *testing.T) {
	for settings, want := range map[string][]string{
		"valcred clients":                                              {"none", "stranger", "known"},
		"request-client-auth; valcred clients":                         {"known"},
		"request-client-auth; valcred clients; no require-client-auth": {"none", "known"},
		"request-client-auth on; validate-client-cert off":             {"stranger", "known"},
	} {
		s := newWebShop(t, withIntermediate, strings.Split(settings, "; ")...)
		var served []string
		for name, own := range map[string]*tls.Certificate{
			"none": {}, "stranger": issue(t, "client", nil), "known": issue(t, "client", s.root),
		} {
			if s.send(t, http.MethodGet, own) == "200 hello" {
				served = append(served, name)
			}
		}
		assert.ElementsMatch(t, want, served, settings)
	}
}
