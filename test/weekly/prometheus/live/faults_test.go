//go:build slow

package live_test

import (
	"bytes"
	"crypto/tls"
	"crypto/x509"
	"encoding/base64"
	"encoding/pem"
	"fmt"
	"io"
	"log"
	"net"
	"net/http"
	"net/http/httptest"
	"os"
	"path/filepath"
	"strings"
	"time"

	"github.com/stretchr/testify/require"

	"github.com/datapower-operator/datapower-operator/internal/program/certs"
	"github.com/datapower-operator/datapower-operator/test/gateway"
	"github.com/datapower-operator/datapower-operator/test/lib/env"
)

// issue makes a certificate that began so long ago, of a new CA.
func (w *installation) issue(age time.Duration, names certs.Names) (ca []byte, leaf certs.Pair) {
	w.Helper()
	authority, err := certs.NewCA("test", time.Now().Add(-age), certs.DefaultPolicy())
	require.NoError(w, err)
	leaf, err = certs.Issue(authority, names, time.Now().Add(-age), certs.DefaultPolicy())
	require.NoError(w, err)
	return authority.Cert, leaf
}

// conversionWebhook is a running conversion webhook, as in its Deployment.
type conversionWebhook struct {
	metrics, url string
	client       *http.Client
}

func (w *installation) startConversion() *conversionWebhook {
	w.Helper()
	ca, leaf := w.issue(0, certs.Names{IPs: []net.IP{net.IPv4(127, 0, 0, 1)}})
	dir := w.TempDir()
	require.NoError(w, os.WriteFile(filepath.Join(dir, "tls.crt"), leaf.Cert, 0o600))
	require.NoError(w, os.WriteFile(filepath.Join(dir, "tls.key"), leaf.Key, 0o600))
	roots := x509.NewCertPool()
	require.True(w, roots.AppendCertsFromPEM(ca))
	address := env.FreeAddress(w)
	c := &conversionWebhook{
		metrics: env.FreeAddress(w), url: "https://" + address + "/convert",
		client: &http.Client{Transport: &http.Transport{TLSClientConfig: &tls.Config{RootCAs: roots}, DisableKeepAlives: true}},
	}
	env.StartProgram(w, env.Command{Program: "sidecar", Bare: true, Args: []string{"conversion-webhook", "--cert-dir=" + dir, "--bind-address=" + address,
		"--health-probe-bind-address=" + c.metrics, "--drain=0", "--watches-file=" + env.File(w, "watches.yaml")}})
	return c
}

// convertNonsense asks for the conversion of a version that does not exist.
func (c *conversionWebhook) convertNonsense(w *installation) {
	w.Helper()
	response, err := c.client.Post(c.url, "application/json", bytes.NewBufferString(`{"apiVersion":"apiextensions.k8s.io/v1","kind":"ConversionReview",
"request":{"uid":"1","desiredAPIVersion":"datapower.ibm.com/v1beta3","objects":[{"apiVersion":"datapower.ibm.com/v9","kind":"DataPowerService"}]}}`))
	require.NoError(w, err)
	require.NoError(w, response.Body.Close())
	require.Equal(w, http.StatusOK, response.StatusCode, "only the answer tells that it failed")
}

// away is where nobody listens.
const away = `url: "https://127.0.0.1:1/"`

// webhook registers a validating webhook of somebody else. Without it nothing of the kind can be written in the namespace.
func (w *installation) webhook(name, namespace, group, resource, client string, operations ...string) {
	w.Helper()
	w.apply(namespace, fmt.Sprintf(`
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingWebhookConfiguration
metadata: {name: %s}
webhooks:
- name: %[1]s.example.com
  clientConfig: {%s}
  admissionReviewVersions: [v1]
  sideEffects: None
  timeoutSeconds: 30
  namespaceSelector: {matchLabels: {kubernetes.io/metadata.name: %s}}
  rules: [{operations: [%s], apiGroups: ["%s"], apiVersions: ["*"], resources: [%s]}]`,
		name, client, namespace, strings.Join(operations, ", "), group, resource))
}

// unhook takes such a webhook away.
func (w *installation) unhook(name string) {
	w.Helper()
	w.Delete("validatingwebhookconfiguration/" + name)
}

// silent is where requests are taken and never answered.
func (w *installation) silent() string {
	w.Helper()
	server := httptest.NewUnstartedServer(http.HandlerFunc(func(_ http.ResponseWriter, r *http.Request) {
		_, _ = io.Copy(io.Discard, r.Body) // only then the end of the connection is noticed
		<-r.Context().Done()
	}))
	server.Config.ErrorLog = log.New(io.Discard, "", 0)
	server.StartTLS()
	w.Cleanup(func() {
		server.CloseClientConnections()
		server.Close()
	})
	ca := pem.EncodeToMemory(&pem.Block{Type: "CERTIFICATE", Bytes: server.Certificate().Raw})
	return fmt.Sprintf("url: %q, caBundle: %s", server.URL, base64.StdEncoding.EncodeToString(ca))
}

// untilStopped waits until the API server knows of a webhook that lets nothing through, by a dry run that it is about.
func (w *installation) untilStopped(namespace string, dryRun ...string) {
	w.Helper()
	w.Eventually("the webhook stops requests", func() bool {
		_, err := w.At(namespace).TryKubectl("", append(dryRun, "--dry-run=server")...)
		return err != nil && strings.Contains(err.Error(), "failed calling webhook")
	})
}

// loseGateway replaces the pod of a gateway by one at another address, so that the others list a peer that is gone.
func (w *installation) loseGateway() {
	w.Helper()
	s := w.At(peers)
	old := s.Field("pod/gw-2", ".status.podIP")
	s.Kubectl("cordon", s.Field("pod/gw-2", ".spec.nodeName")) // a simulated node gives a freed address to its next pod
	s.Delete("pod/gw-2")
	s.Eventually("the gateway has another address", func() bool {
		instance := w.fleet.Instance(peers, "gw-2")
		return instance != nil && instance.Address() != old
	})
}

// healed tells whether all gateways are there and list each other and nobody else.
func (w *installation) healed() bool {
	return len(w.fleet.ServiceInstances(peers, "gw")) == 3 && w.fleet.Healed(peers, "gw") == nil
}

// afflict gives all gateways the same faults.
func (w *installation) afflict(faults gateway.Faults) {
	for _, instance := range w.fleet.ServiceInstances(peers, "gw") {
		instance.SetFaults(faults)
	}
}

// misconfigured is a replica that somebody started beside the others: with a Lease of its own, hardly any memory, and a
// certificate that nobody renewed.
func (w *installation) misconfigured() (r *replica, ca []byte) {
	w.Helper()
	ca, leaf := w.issue(360*24*time.Hour, certs.Names{DNS: []string{serverName}})
	w.apply(elsewhere, fmt.Sprintf("{apiVersion: v1, kind: Secret, metadata: {name: old}, stringData: {tls.crt: %q, tls.key: %q, ca.crt: %q}}", leaf.Cert, leaf.Key, ca))
	r = &replica{pod: "operator-9", container: "helm-operator", command: env.Command{
		Env:  []string{"POD_NAMESPACE=" + elsewhere, "WATCH_NAMESPACE=" + elsewhere, "GOMEMLIMIT=30MiB"},
		Args: []string{"--leader-election-namespace=" + elsewhere, "--metrics-cert-secret=old"},
	}}
	w.start(r)
	return r, ca
}

// renewed tells whether every replica serves a certificate that its old CA has not signed and that the present bundle verifies.
func (w *installation) renewed(reader string, old *x509.CertPool) bool {
	for _, r := range w.all {
		if r.program == nil || r.pod == "operator-9" {
			continue
		}
		connection, err := tls.Dial("tcp", r.address, &tls.Config{RootCAs: w.roots, ServerName: serverName})
		if err != nil {
			return false
		}
		leaf := connection.ConnectionState().PeerCertificates[0]
		_ = connection.Close()
		if _, err := leaf.Verify(x509.VerifyOptions{Roots: old, DNSName: serverName}); err == nil {
			return false
		}
		if code, _ := w.read(r, reader); code != http.StatusOK {
			return false
		}
	}
	return true
}
