// SPDX-License-Identifier: Apache-2.0

package gaterequest

import (
	"bytes"
	"crypto/rand"
	"crypto/rsa"
	"crypto/tls"
	"crypto/x509"
	"crypto/x509/pkix"
	"math/big"
	"net/http"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/datapower-operator/datapower-operator/api/datapower/v1beta3"
)

func TestTheHostHeaderMayDifferFromTheServerName(t *testing.T) {
	certificate, _ := selfSigned(t, "inner.example", time.Hour)
	config := &tls.Config{Certificates: []tls.Certificate{certificate}}
	for host, outcome := range map[string]Outcome{"inner.example": Passed, "": Passed, "a.example": HandshakeFailed} {
		dial := serve(t, config, func(_ http.ResponseWriter, r *http.Request) {
			assert.Equal(t, "shop.example:443", r.Host)
			assert.Equal(t, host, r.TLS.ServerName)
		})
		spec := withHeaders(v1beta3.RequestHeader{Name: "host", Value: "shop.example:443"})
		spec.Host, spec.TLS = host, &v1beta3.RequestTLS{}
		assert.Equal(t, outcome, send(t, spec, nil, dial).Outcome, host)
	}
}

func TestHeadersKeepTheirSpellingAndAreSentOnce(t *testing.T) {
	spec := v1beta3.GateRequest{Headers: []v1beta3.RequestHeader{
		{Name: "SOAPAction", Value: "greet"},
		{Name: "x-id", Value: "1"},
		{Name: "x-id", Value: "2"},
		{Name: "user-agent", Value: "shop"},
	}}
	request, valid := Prepare(t.Context(), nil, []v1beta3.GateRequest{spec})[0].httpRequest(t.Context(), podIP)
	require.True(t, valid)
	var sent strings.Builder
	require.NoError(t, request.Write(&sent))
	assert.Equal(t, "GET / HTTP/1.1\r\nHost: "+podIP+"\r\nUser-Agent: shop\r\nConnection: close\r\n"+
		"SOAPAction: greet\r\nx-id: 1\r\nx-id: 2\r\n\r\n", sent.String())
}

func TestOutdatedTLSIsRefusedWithItsCause(t *testing.T) {
	key, err := rsa.GenerateKey(rand.Reader, 2048)
	require.NoError(t, err)
	template := &x509.Certificate{
		Subject: pkix.Name{CommonName: "shop.example"}, SerialNumber: new(big.Int).SetBytes([]byte("\x01serial")),
	}
	der, err := x509.CreateCertificate(rand.Reader, template, template, key.Public(), key)
	require.NoError(t, err)
	// Go creates no negative serial number, so the test sets the sign bit afterwards.
	negative := bytes.Replace(der, []byte("\x01serial"), []byte("\x81serial"), 1)
	for cause, c := range map[string]struct {
		der    []byte
		host   string
		suites []uint16
	}{
		"subjectAltName":         {der: der, host: "shop.example"},
		"negative serial number": {der: negative},
		"RSA key exchange":       {der: der, suites: []uint16{tls.TLS_RSA_WITH_AES_128_GCM_SHA256}},
		"no common cipher suite": {der: der, suites: []uint16{tls.TLS_ECDHE_RSA_WITH_AES_128_CBC_SHA256}},
	} {
		config := &tls.Config{
			Certificates: []tls.Certificate{{Certificate: [][]byte{c.der}, PrivateKey: key}},
			MaxVersion:   tls.VersionTLS12, CipherSuites: c.suites,
		}
		// httptest parses the outer configuration's certificate, and would refuse the negative number.
		outer := &tls.Config{GetConfigForClient: func(*tls.ClientHelloInfo) (*tls.Config, error) { return config, nil }}
		result := send(t, v1beta3.GateRequest{Host: c.host, TLS: &v1beta3.RequestTLS{}}, nil, serve(t, outer, nil))
		assert.Equal(t, HandshakeFailed, result.Outcome, cause)
		assert.Contains(t, result.Problem, cause)
		assert.NotContains(t, result.Problem, "shop.example")
	}
}
