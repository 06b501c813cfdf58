// SPDX-License-Identifier: Apache-2.0

package gateways

import (
	"crypto/ecdsa"
	"crypto/elliptic"
	"crypto/rand"
	"crypto/x509"
	"crypto/x509/pkix"
	"encoding/base64"
	"encoding/json"
	"fmt"
	"io"
	"log"
	"math/big"
	"net/http"
	"net/http/httptest"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	corev1 "k8s.io/api/core/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/datapower-operator/datapower-operator/api/datapower"
	"github.com/datapower-operator/datapower-operator/cmd/kubectl-datapower/internal/cli"
	"github.com/datapower-operator/datapower-operator/internal/service/gatewaypod"
	. "github.com/datapower-operator/datapower-operator/test/lib/plugintest"
)

const nothing = `{"_links":{},"result":"No status retrieved."}`

var busy = Answers{
	"GET /mgmt/domains/config/":                         `{"domain":[{"name":"default"},{"name":"shop"}]}`,
	"GET /mgmt/status/default/CPUUsage":                 Status("CPUUsage", `{"tenSeconds":50,"oneMinute":12}`),
	"GET /mgmt/status/default/MemoryStatus":             Status("MemoryStatus", `{"Usage":25}`),
	"GET /mgmt/status/default/SystemUsage":              Status("SystemUsage", `{"Interval":1000,"Load":7}`),
	"GET /mgmt/status/default/TCPSummary":               Status("TCPSummary", `{"established":31}`),
	"GET /mgmt/status/default/DateTimeStatus":           Status("DateTimeStatus", `{"uptime2":"3 days 08:57:10"}`),
	"GET /mgmt/status/default/FirmwareVersion3":         Status("FirmwareVersion3", `{"Version":"IDG.10.6.0.1"}`),
	"GET /mgmt/status/default/HTTPTransactions2":        nothing,
	"GET /mgmt/status/default/HTTPMeanTransactionTime2": nothing,
	"GET /mgmt/status/shop/HTTPTransactions2": Status("HTTPTransactions2",
		`[{"serviceClass":"MultiProtocolGateway","proxy":"orders","oneMinute":300},`+
			`{"serviceClass":"MultiProtocolGateway","proxy":"stock","oneMinute":100}]`),
	"GET /mgmt/status/shop/HTTPMeanTransactionTime2": Status("HTTPMeanTransactionTime2",
		`[{"serviceClass":"MultiProtocolGateway","proxy":"orders","oneMinute":20},`+
			`{"serviceClass":"MultiProtocolGateway","proxy":"stock","oneMinute":60}]`),
}

// idle has no statistics, as a gateway by default.
var idle = Answers{
	"GET /mgmt/domains/config/":                  `{"domain":{"name":"default"}}`,
	"GET /mgmt/status/default/CPUUsage":          nothing,
	"GET /mgmt/status/default/TCPSummary":        Status("TCPSummary", `{"established":0}`),
	"GET /mgmt/status/default/FirmwareVersion3":  Status("FirmwareVersion3", `{"Version":"IDG.10.6.0.1"}`),
	"GET /mgmt/status/default/HTTPTransactions2": nothing,
}

func TestTopShowsWhatGatewaysDo(t *testing.T) {
	u := newTerminal(t)
	GatewaysOf(t, u, Serve(t, busy), Serve(t, idle), nil)
	require.NoError(t, u.Run("top", "gw", "--services"))
	Golden(t, "top.txt", u.Out.String())
	require.NoError(t, u.Run("top", "gw", "-o", "json"))
	Golden(t, "top.json", u.Out.String())
}

// certificate returns the answer about a certificate that ends after so many days.
func certificate(t *testing.T, name string, days int) string {
	key, err := ecdsa.GenerateKey(elliptic.P256(), rand.Reader)
	require.NoError(t, err)
	template := &x509.Certificate{
		SerialNumber: big.NewInt(1), Subject: pkix.Name{CommonName: name}, NotBefore: Now.AddDate(-1, 0, 0),
		NotAfter: Now.AddDate(0, 0, days),
	}
	der, err := x509.CreateCertificate(rand.Reader, template, template, key.Public(), key)
	require.NoError(t, err)
	return fmt.Sprintf(`{"CryptoCertificate":{"CertificateDetails":{"Base64":{"value":%q}}}}`,
		base64.StdEncoding.EncodeToString(der))
}

func view(name string) string {
	return fmt.Sprintf(`POST /mgmt/actionqueue/shop {"ViewCertificateDetails":{"CertificateObject":%q}}`, name)
}

func TestCertsListsCertificatesByTheirEnd(t *testing.T) {
	later, soon := certificate(t, "later", 300), certificate(t, "soon", 10)
	domains, none := `{"domain":[{"name":"default"},{"name":"shop"}]}`, `{"result":"No configuration retrieved."}`
	first := Answers{
		"GET /mgmt/domains/config/": domains, "GET /mgmt/config/default/CryptoCertificate": none,
		"GET /mgmt/config/shop/CryptoCertificate": `{"CryptoCertificate":` +
			`[{"name":"later"},{"name":"soon"},{"name":"lost"}]}`,
		view("later"): later, view("soon"): soon,
	}
	second := Answers{
		"GET /mgmt/domains/config/": domains, "GET /mgmt/config/default/CryptoCertificate": none,
		"GET /mgmt/config/shop/CryptoCertificate": `{"CryptoCertificate":[{"name":"later"},{"name":"soon"}]}`,
		view("later"): later, view("soon"): certificate(t, "renewed", 400),
	}
	u := newTerminal(t)
	GatewaysOf(t, u, Serve(t, first), Serve(t, second), nil)
	require.NoError(t, u.Run("certs", "gw"))
	Golden(t, "certs.txt", u.Out.String())

	err := u.Run("certs", "gw", "--within", "30d", "-o", "json")
	require.ErrorIs(t, err, ErrExpiring)
	screen := CertificateScreen{}
	require.NoError(t, json.Unmarshal(u.Out.Bytes(), &screen))
	require.Len(t, screen.Certificates, 2, "the one that can't be read, too")
	assert.Equal(t, "CN=soon", screen.Certificates[1].Subject)
	assert.Equal(t, []string{"gw-0"}, screen.Certificates[1].Gateways)
	assert.Contains(t, screen.Unanswered, "gw-2")

	require.ErrorIs(t, u.Run("certs", "gw", "--within", "soon"), cli.ErrUsage)
}

func TestCertsWithinSucceedsWhileNothingEnds(t *testing.T) {
	u := newTerminal(t)
	GatewaysOf(t, u, Serve(t, Answers{
		"GET /mgmt/domains/config/":               `{"domain":{"name":"shop"}}`,
		"GET /mgmt/config/shop/CryptoCertificate": `{"CryptoCertificate":{"name":"later"}}`,
		view("later"):                             certificate(t, "later", 300),
	}))
	require.NoError(t, u.Run("certs", "gw", "--within", "30d"))
	assert.Equal(t, "No certificate ends within 30d.\n", u.Out.String())
	require.ErrorIs(t, u.Run("certs", "gw", "--within", "1y"), ErrExpiring)
}

// record replaces the certificate that the operator has recorded for gw-0.
func record(t *testing.T, u *Terminal, fingerprint string) {
	pod := &corev1.Pod{}
	require.NoError(t, u.Objects.Get(t.Context(), client.ObjectKey{Namespace: "prod", Name: "gw-0"}, pod))
	pod.Annotations[datapower.GatewayAnnotation] = fmt.Sprintf(`{"container":%q,"certificate":%q}`, gatewaypod.Run(pod),
		fingerprint)
	require.NoError(t, u.Objects.Update(t.Context(), pod))
}

func TestNoPasswordIsSentToAnUntrustedGateway(t *testing.T) {
	another := strings.Repeat("0", 64)
	for name, recorded := range map[string]string{"nothing recorded yet": "", "another certificate": another} {
		t.Run(name, func(t *testing.T) {
			u := newTerminal(t)
			server := httptest.NewUnstartedServer(http.HandlerFunc(func(_ http.ResponseWriter, r *http.Request) {
				assert.Empty(t, r.Header.Get("Authorization"))
				record(t, u, another) // while the plugin waits
			}))
			server.Config.ErrorLog = log.New(io.Discard, "", 0)
			server.StartTLS()
			t.Cleanup(server.Close)
			GatewaysOf(t, u, server)
			record(t, u, recorded)
			require.ErrorIs(t, u.Run("top", "gw"), ErrNoResponse)
			assert.Contains(t, u.Out.String(), "find out which server responds")
		})
	}
}

func TestAClosedPortIsNotWaitedFor(t *testing.T) {
	u, server := newTerminal(t), Serve(t, nil)
	GatewaysOf(t, u, server)
	record(t, u, "")
	useTunnels(u, 100, says(nothingOpen))
	for _, command := range []string{"top", "certs"} {
		require.ErrorIs(t, u.Run(command, "gw", "-o", "json"), ErrNoResponse)
		assert.Contains(t, u.Out.String(), "RestManagementOff")
	}
}
