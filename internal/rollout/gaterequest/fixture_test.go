// SPDX-License-Identifier: Apache-2.0

package gaterequest

import (
	"bufio"
	"context"
	"crypto/ecdsa"
	"crypto/elliptic"
	"crypto/rand"
	"crypto/tls"
	"crypto/x509"
	"encoding/pem"
	"io"
	"log"
	"net"
	"net/http"
	"net/http/httptest"
	"testing"
	"time"

	"github.com/stretchr/testify/require"
	corev1 "k8s.io/api/core/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"

	"github.com/datapower-operator/datapower-operator/api/datapower/v1beta3"
)

// podIP is reserved for documentation. No test dials it: each Dial leads to a server of the test.
const podIP = "192.0.2.7"

var pod = &corev1.Pod{Status: corev1.PodStatus{PodIP: podIP}}

type secretMap map[string]map[string][]byte

func (s secretMap) Data(_ context.Context, name string) (map[string][]byte, error) {
	if data, found := s[name]; found {
		return data, nil
	}
	return nil, apierrors.NewNotFound(corev1.Resource("secrets"), name)
}

func fromSecret(header, secret, key string) v1beta3.RequestHeader {
	source := &v1beta3.HeaderSource{SecretKeyRef: v1beta3.SecretKey{Name: secret, Key: key}}
	return v1beta3.RequestHeader{Name: header, ValueFrom: source}
}

// send sends a request named greeting to port 8080.
func send(t *testing.T, spec v1beta3.GateRequest, secrets secretMap, dial Dial) Result {
	t.Helper()
	spec.Name, spec.Port = "greeting", 8080
	return Prepare(t.Context(), secrets, []v1beta3.GateRequest{spec})[0].Send(t.Context(), pod, dial)
}

// serve starts a server, with TLS if config is set. The result leads to the server, and accepts only the pod's address.
func serve(t *testing.T, config *tls.Config, handler http.HandlerFunc) Dial {
	t.Helper()
	server := httptest.NewUnstartedServer(handler)
	server.Config.ErrorLog, server.TLS = log.New(io.Discard, "", 0), config
	if config == nil {
		server.Start()
	} else {
		server.StartTLS()
	}
	t.Cleanup(server.Close)
	return func(ctx context.Context, network, address string) (net.Conn, error) {
		require.Equal(t, podIP+":8080", address)
		return (&net.Dialer{}).DialContext(ctx, network, server.Listener.Addr().String())
	}
}

// respondWith returns a connection to a gateway that reads a request and then calls respond.
func respondWith(respond func(io.ReadWriter)) Dial {
	return func(context.Context, string, string) (net.Conn, error) {
		near, far := net.Pipe()
		go func() {
			defer func() { _ = far.Close() }()
			if request, err := http.ReadRequest(bufio.NewReader(far)); err == nil {
				_, _ = io.Copy(io.Discard, request.Body)
				respond(far)
			}
		}()
		return near, nil
	}
}

func raw(response string) Dial {
	return respondWith(func(stream io.ReadWriter) { _, _ = io.WriteString(stream, response) })
}

// selfSigned returns a certificate for a host, and the data of a Secret with it.
func selfSigned(t *testing.T, host string, lifetime time.Duration) (tls.Certificate, map[string][]byte) {
	t.Helper()
	key, err := ecdsa.GenerateKey(elliptic.P256(), rand.Reader)
	require.NoError(t, err)
	template := &x509.Certificate{
		DNSNames: []string{host}, NotBefore: time.Now().Add(-24 * time.Hour), NotAfter: time.Now().Add(lifetime),
	}
	der, err := x509.CreateCertificate(rand.Reader, template, template, key.Public(), key)
	require.NoError(t, err)
	keyDER, err := x509.MarshalPKCS8PrivateKey(key)
	require.NoError(t, err)
	file := pem.EncodeToMemory(&pem.Block{Type: "CERTIFICATE", Bytes: der})
	return tls.Certificate{Certificate: [][]byte{der}, PrivateKey: key}, map[string][]byte{
		"ca.crt": file, "tls.crt": file, "tls.key": pem.EncodeToMemory(&pem.Block{Type: "PRIVATE KEY", Bytes: keyDER}),
	}
}
