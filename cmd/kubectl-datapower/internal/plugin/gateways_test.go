// SPDX-License-Identifier: Apache-2.0

package plugin

import (
	"context"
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
	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/datapower-operator/datapower-operator/api/datapower"
	"github.com/datapower-operator/datapower-operator/api/datapower/v1beta3"
	"github.com/datapower-operator/datapower-operator/internal/gatewaypod"
	"github.com/datapower-operator/datapower-operator/sidecar/gateway"
	"github.com/datapower-operator/datapower-operator/sidecar/support"
)

func (u *terminal) forward(ctx context.Context, namespace, pod string, port int) (*Tunnel, error) {
	if u.tunnels != nil {
		return u.tunnels(ctx, namespace, pod, port)
	}
	if namespace == datapower.DefaultOperatorNamespace && pod == "operator-1" && port == support.DownloadPort {
		return &Tunnel{Address: u.operator}, nil
	}
	if address, ok := u.gateways[pod]; ok && port == 5554 {
		return &Tunnel{Address: address}, nil
	}
	return nil, fmt.Errorf("forward port %d of pod %s: unable to forward port because pod is not running", port, pod)
}

// answers are what a gateway answers, by request. A gateway has nothing else.
type answers map[string]string

// serve starts a gateway with one privileged user.
func serve(t *testing.T, a answers) *httptest.Server {
	server := httptest.NewUnstartedServer(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		body, _ := io.ReadAll(r.Body)
		user, password, _ := r.BasicAuth()
		text, found := a[strings.TrimSpace(r.Method+" "+r.URL.Path+" "+string(body))]
		switch {
		case user != "admin" || password != "hush":
			w.WriteHeader(http.StatusUnauthorized)
			text = `{"error":["Authentication failure."]}`
		case !found:
			w.WriteHeader(http.StatusNotFound)
			text = `{"error":["Resource not found."]}`
		}
		_, _ = w.Write([]byte(text))
	}))
	server.Config.ErrorLog = log.New(io.Discard, "", 0)
	server.StartTLS()
	t.Cleanup(server.Close)
	return server
}

// gatewaysOf returns the objects of a service whose pods gw-0, gw-1 and so on are the servers. The operator has recorded the
// certificates of the servers. A pod without a server is not running.
func gatewaysOf(t *testing.T, u *terminal, servers ...*httptest.Server) {
	t.Helper()
	service := service()
	service.Spec.Users = []v1beta3.User{{Name: "admin", PasswordSecret: "gw-admin", AccessLevel: v1beta3.AccessLevelPrivileged}}
	set := &appsv1.StatefulSet{ObjectMeta: metav1.ObjectMeta{Namespace: "prod", Name: "gw", UID: "set"}}
	objects := []client.Object{service, set, &corev1.Secret{
		ObjectMeta: metav1.ObjectMeta{Namespace: "prod", Name: "gw-admin"}, Data: map[string][]byte{"password": []byte("hush\n")},
	}}
	u.gateways = map[string]string{}
	for i, server := range servers {
		pod := pod(fmt.Sprintf("gw-%d", i), "10.0.0.1", corev1.ConditionTrue)
		pod.OwnerReferences = []metav1.OwnerReference{*metav1.NewControllerRef(set, appsv1.SchemeGroupVersion.WithKind("StatefulSet"))}
		if server != nil {
			u.gateways[pod.Name] = strings.TrimPrefix(server.URL, "https://")
			pod.Annotations = map[string]string{datapower.GatewayAnnotation: fmt.Sprintf(`{"container":%q,"certificate":%q}`,
				gatewaypod.Run(pod), gateway.Fingerprint(server.Certificate()))}
		}
		objects = append(objects, pod)
	}
	for _, object := range objects {
		require.NoError(t, u.objects.Create(t.Context(), object))
	}
}

// status is the answer to a request for a status provider.
func status(provider, row string) string { return fmt.Sprintf(`{"_links":{},%q:%s}`, provider, row) }

const nothing = `{"_links":{},"result":"No status retrieved."}`

var busy = answers{
	"GET /mgmt/domains/config/":                         `{"domain":[{"name":"default"},{"name":"shop"}]}`,
	"GET /mgmt/status/default/CPUUsage":                 status("CPUUsage", `{"tenSeconds":50,"oneMinute":12}`),
	"GET /mgmt/status/default/MemoryStatus":             status("MemoryStatus", `{"Usage":25}`),
	"GET /mgmt/status/default/SystemUsage":              status("SystemUsage", `{"Interval":1000,"Load":7}`),
	"GET /mgmt/status/default/TCPSummary":               status("TCPSummary", `{"established":31}`),
	"GET /mgmt/status/default/DateTimeStatus":           status("DateTimeStatus", `{"uptime2":"3 days 08:57:10"}`),
	"GET /mgmt/status/default/FirmwareVersion3":         status("FirmwareVersion3", `{"Version":"IDG.10.6.0.1"}`),
	"GET /mgmt/status/default/HTTPTransactions2":        nothing,
	"GET /mgmt/status/default/HTTPMeanTransactionTime2": nothing,
	"GET /mgmt/status/shop/HTTPTransactions2": status("HTTPTransactions2",
		`[{"serviceClass":"MultiProtocolGateway","proxy":"orders","oneMinute":300},{"serviceClass":"MultiProtocolGateway","proxy":"stock","oneMinute":100}]`),
	"GET /mgmt/status/shop/HTTPMeanTransactionTime2": status("HTTPMeanTransactionTime2",
		`[{"serviceClass":"MultiProtocolGateway","proxy":"orders","oneMinute":20},{"serviceClass":"MultiProtocolGateway","proxy":"stock","oneMinute":60}]`),
}

// idle has no statistics, as a gateway by default.
var idle = answers{
	"GET /mgmt/domains/config/":                  `{"domain":{"name":"default"}}`,
	"GET /mgmt/status/default/CPUUsage":          nothing,
	"GET /mgmt/status/default/TCPSummary":        status("TCPSummary", `{"established":0}`),
	"GET /mgmt/status/default/FirmwareVersion3":  status("FirmwareVersion3", `{"Version":"IDG.10.6.0.1"}`),
	"GET /mgmt/status/default/HTTPTransactions2": nothing,
}

func TestTopShowsWhatGatewaysDo(t *testing.T) {
	u := newTerminal(t)
	gatewaysOf(t, u, serve(t, busy), serve(t, idle), nil)
	require.NoError(t, u.run("top", "gw", "--services"))
	golden(t, "top.txt", u.out.String())
	require.NoError(t, u.run("top", "gw", "-o", "json"))
	golden(t, "top.json", u.out.String())
}

// certificate returns the answer about a certificate that ends after so many days.
func certificate(t *testing.T, name string, days int) string {
	key, err := ecdsa.GenerateKey(elliptic.P256(), rand.Reader)
	require.NoError(t, err)
	template := &x509.Certificate{
		SerialNumber: big.NewInt(1), Subject: pkix.Name{CommonName: name}, NotBefore: now.AddDate(-1, 0, 0), NotAfter: now.AddDate(0, 0, days),
	}
	der, err := x509.CreateCertificate(rand.Reader, template, template, key.Public(), key)
	require.NoError(t, err)
	return fmt.Sprintf(`{"CryptoCertificate":{"CertificateDetails":{"Base64":{"value":%q}}}}`, base64.StdEncoding.EncodeToString(der))
}

func view(name string) string {
	return fmt.Sprintf(`POST /mgmt/actionqueue/shop {"ViewCertificateDetails":{"CertificateObject":%q}}`, name)
}

func TestCertsListsCertificatesByTheirEnd(t *testing.T) {
	later, soon := certificate(t, "later", 300), certificate(t, "soon", 10)
	domains, none := `{"domain":[{"name":"default"},{"name":"shop"}]}`, `{"result":"No configuration retrieved."}`
	first := answers{
		"GET /mgmt/domains/config/": domains, "GET /mgmt/config/default/CryptoCertificate": none,
		"GET /mgmt/config/shop/CryptoCertificate": `{"CryptoCertificate":[{"name":"later"},{"name":"soon"},{"name":"lost"}]}`,
		view("later"): later, view("soon"): soon,
	}
	second := answers{
		"GET /mgmt/domains/config/": domains, "GET /mgmt/config/default/CryptoCertificate": none,
		"GET /mgmt/config/shop/CryptoCertificate": `{"CryptoCertificate":[{"name":"later"},{"name":"soon"}]}`,
		view("later"): later, view("soon"): certificate(t, "renewed", 400),
	}
	u := newTerminal(t)
	gatewaysOf(t, u, serve(t, first), serve(t, second), nil)
	require.NoError(t, u.run("certs", "gw"))
	golden(t, "certs.txt", u.out.String())

	err := u.run("certs", "gw", "--within", "30d", "-o", "json")
	require.ErrorIs(t, err, ErrExpiring)
	screen := CertificateScreen{}
	require.NoError(t, json.Unmarshal(u.out.Bytes(), &screen))
	require.Len(t, screen.Certificates, 2, "the one that can't be read, too")
	assert.Equal(t, "CN=soon", screen.Certificates[1].Subject)
	assert.Equal(t, []string{"gw-0"}, screen.Certificates[1].Gateways)
	assert.Contains(t, screen.Unanswered, "gw-2")

	require.ErrorIs(t, u.run("certs", "gw", "--within", "soon"), ErrUsage)
}

func TestCertsWithinSucceedsWhileNothingEnds(t *testing.T) {
	u := newTerminal(t)
	gatewaysOf(t, u, serve(t, answers{
		"GET /mgmt/domains/config/":               `{"domain":{"name":"shop"}}`,
		"GET /mgmt/config/shop/CryptoCertificate": `{"CryptoCertificate":{"name":"later"}}`, view("later"): certificate(t, "later", 300),
	}))
	require.NoError(t, u.run("certs", "gw", "--within", "30d"))
	assert.Equal(t, "No certificate ends within 30d.\n", u.out.String())
	require.ErrorIs(t, u.run("certs", "gw", "--within", "1y"), ErrExpiring)
}

// record replaces the certificate that the operator has recorded for gw-0.
func record(t *testing.T, u *terminal, fingerprint string) {
	pod := &corev1.Pod{}
	require.NoError(t, u.objects.Get(t.Context(), client.ObjectKey{Namespace: "prod", Name: "gw-0"}, pod))
	pod.Annotations[datapower.GatewayAnnotation] = fmt.Sprintf(`{"container":%q,"certificate":%q}`, gatewaypod.Run(pod), fingerprint)
	require.NoError(t, u.objects.Update(t.Context(), pod))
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
			gatewaysOf(t, u, server)
			record(t, u, recorded)
			require.ErrorIs(t, u.run("top", "gw"), ErrNoResponse)
			assert.Contains(t, u.out.String(), "find out which server responds")
		})
	}
}

func TestAClosedPortIsNotWaitedFor(t *testing.T) {
	u, server := newTerminal(t), serve(t, nil)
	gatewaysOf(t, u, server)
	record(t, u, "")
	u.tunnels = forwardTo(t, 100, says(nothingOpen))
	for _, command := range []string{"top", "certs"} {
		require.ErrorIs(t, u.run(command, "gw", "-o", "json"), ErrNoResponse)
		assert.Contains(t, u.out.String(), "RestManagementOff")
	}
}
