// SPDX-License-Identifier: Apache-2.0

package gaterequest

import (
	"crypto/tls"
	"crypto/x509"
	"errors"
	"net"
	"strings"
)

// The reasons for which a gateway's certificate is refused.
var (
	errWrongHost = errors.New("the gateway's certificate is not valid for the request's host")
	errNoAltName = errors.New("the gateway's certificate names no host in subjectAltName: reissue it, or remove host")
	errExpired   = errors.New("a certificate in the gateway's chain has expired or is not valid yet")
	errUntrusted = errors.New("the gateway's certificate is not a server certificate from a CA in tls.caSecret")
)

// secure returns a TLS client on a connection. The caller starts the handshake.
func (r Request) secure(connection net.Conn) *tls.Conn {
	return tls.Client(connection, &tls.Config{
		MinVersion: tls.VersionTLS12,
		ServerName: r.serverName(),
		// The standard verification always checks both the issuer and the name. A request can ask for either.
		InsecureSkipVerify: true, //nolint:gosec // VerifyConnection checks the certificate.
		VerifyConnection:   r.verify,
		// The certificate is sent even if the gateway does not list its issuer, so that the gateway decides.
		GetClientCertificate: func(*tls.CertificateRequestInfo) (*tls.Certificate, error) { return &r.identity, nil },
	})
}

// serverName returns the request's host without its port, or "".
func (r Request) serverName() string {
	name, _, _ := strings.Cut(r.spec.Host, ":")
	return name
}

// verify checks the name if the request has a host, and the chain if the request has a CA.
func (r Request) verify(state tls.ConnectionState) error {
	leaf := state.PeerCertificates[0] // crypto/tls ends the handshake if a server sends no certificate.
	if name := r.serverName(); name != "" && leaf.VerifyHostname(name) != nil {
		if len(leaf.DNSNames) == 0 && len(leaf.IPAddresses) == 0 {
			return errNoAltName
		}
		return errWrongHost
	}
	if r.authorities == nil {
		return nil
	}
	intermediates := x509.NewCertPool()
	for _, certificate := range state.PeerCertificates[1:] {
		intermediates.AddCert(certificate)
	}
	_, err := leaf.Verify(x509.VerifyOptions{Roots: r.authorities, Intermediates: intermediates})
	if invalid, is := errors.AsType[x509.CertificateInvalidError](err); is && invalid.Reason == x509.Expired {
		return errExpired
	}
	if err != nil {
		return errUntrusted
	}
	return nil
}

func handshakeFailure(err error) Result {
	result := Result{Outcome: HandshakeFailed, Problem: "the TLS handshake failed"}
	for _, refusal := range []error{errWrongHost, errNoAltName, errExpired, errUntrusted} {
		if errors.Is(err, refusal) {
			result.Problem = refusal.Error()
		}
	}
	if alert := alertOf(err); alert != "" {
		result.Problem = "the gateway ended the TLS handshake with the alert \"" + alert + "\""
	}
	// Servers send this alert for several causes, so the message can only list the usual ones.
	if alertOf(err) == "handshake failure" {
		result.Problem += "; it may need a client certificate, or have no common cipher suite: " +
			"enable ECDHE with AES-GCM, because RSA key exchange is not supported"
	}
	// crypto/tls keeps only the text of the parser's error.
	if strings.HasSuffix(err.Error(), "x509: negative serial number") {
		result.Problem = "a certificate in the gateway's chain has a negative serial number: reissue it"
	}
	if _, is := errors.AsType[tls.RecordHeaderError](err); is {
		result.Problem = "the port does not respond with TLS; if the port expects plain HTTP, remove tls"
	}
	return result
}

// alertOf returns the name of the TLS alert that the gateway has sent, or "". The gateway sends only a number, and
// crypto/tls has the names.
func alertOf(err error) string {
	if operation, is := errors.AsType[*net.OpError](err); is && operation.Op == "remote error" {
		return strings.TrimPrefix(operation.Err.Error(), "tls: ")
	}
	return ""
}
