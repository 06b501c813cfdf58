package server_test

import (
	"context"
	"crypto/tls"
	"crypto/x509"
	"io"
	"net"
	"net/http"
	"strings"
	"testing"
	"time"

	"github.com/go-logr/logr"
	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	"go.uber.org/goleak"
	corev1 "k8s.io/api/core/v1"

	"github.com/datapower-operator/datapower-operator/internal/program/certs"
	"github.com/datapower-operator/datapower-operator/webhooks/server"
)

func TestMain(m *testing.M) { goleak.VerifyTestMain(m) }

// running is a server with a client that trusts it, and a function that stops it.
type running struct {
	*server.Server
	client *http.Client
	roots  *x509.CertPool
	stop   context.CancelFunc
	ended  chan error
}

func start(t *testing.T, handler http.HandlerFunc) *running {
	t.Helper()
	ca, err := certs.NewCA("ca", time.Now(), certs.DefaultPolicy())
	require.NoError(t, err)
	leaf, err := certs.Issue(ca, certs.Names{IPs: []net.IP{net.IPv4(127, 0, 0, 1)}}, time.Now(), certs.DefaultPolicy())
	require.NoError(t, err)
	serving := &certs.Serving{}
	require.NoError(t, serving.Load(&corev1.Secret{Data: map[string][]byte{"tls.crt": leaf.Cert, "tls.key": leaf.Key, "ca.crt": ca.Cert}}))
	s, err := server.Listen(t.Context(), server.Options{
		Address: ":0", Handler: handler, Certificate: serving.GetCertificate, Finish: 10 * time.Second, Logger: logr.Discard(),
	})
	require.NoError(t, err)
	roots := x509.NewCertPool()
	require.True(t, roots.AppendCertsFromPEM(ca.Cert))
	transport := &http.Transport{TLSClientConfig: &tls.Config{RootCAs: roots}, ForceAttemptHTTP2: true}
	ctx, cancel := context.WithCancel(context.Background())
	r := &running{Server: s, client: &http.Client{Transport: transport}, roots: roots, stop: cancel, ended: make(chan error, 1)}
	go func() { r.ended <- s.Serve(ctx) }()
	t.Cleanup(func() { cancel(); transport.CloseIdleConnections() })
	return r
}

func (r *running) get() (string, error) {
	response, err := r.client.Get("https://" + r.LocalAddress() + "/")
	if err != nil {
		return "", err
	}
	defer func() { _ = response.Body.Close() }()
	text, err := io.ReadAll(response.Body)
	return response.Proto + " " + string(text), err
}

func TestItAnswersOverHTTP2WithTheCertificateOfTheSecret(t *testing.T) {
	r := start(t, func(w http.ResponseWriter, _ *http.Request) { _, _ = io.WriteString(w, "hello") })
	assert.Positive(t, r.Port())
	text, err := r.get()
	require.NoError(t, err)
	assert.Equal(t, "HTTP/2.0 hello", text)
	r.stop()
	require.NoError(t, <-r.ended)
	_, err = r.get()
	require.Error(t, err)
}

func TestWhatWasBegunIsFinished(t *testing.T) {
	begun, goOn := make(chan struct{}), make(chan struct{})
	r := start(t, func(w http.ResponseWriter, _ *http.Request) {
		close(begun)
		<-goOn
		_, _ = io.WriteString(w, "done")
	})
	answer := make(chan string, 1)
	go func() {
		text, err := r.get()
		if err != nil {
			text = err.Error()
		}
		answer <- text
	}()
	<-begun
	r.stop()
	select {
	case err := <-r.ended:
		t.Fatalf("it did not wait: %v", err)
	case <-time.After(100 * time.Millisecond):
	}
	close(goOn)
	assert.Equal(t, "HTTP/2.0 done", <-answer)
	require.NoError(t, <-r.ended)
}

func TestAPortThatIsTakenIsAnError(t *testing.T) {
	r := start(t, func(http.ResponseWriter, *http.Request) {})
	_, err := server.Listen(t.Context(), server.Options{Address: r.LocalAddress()})
	require.ErrorContains(t, err, "listening for webhooks")
	assert.True(t, strings.HasPrefix(r.LocalAddress(), "127.0.0.1:"))
	r.stop()
	require.NoError(t, <-r.ended)
}
