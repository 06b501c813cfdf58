// SPDX-License-Identifier: Apache-2.0

package config

import (
	"crypto/tls"
	"crypto/x509"
	"fmt"
)

// Attributes of a TLS server profile. Their commands, defaults and meanings are those of
// ScottW514/terraform-provider-datapower, docs/resources/ssl_server_profile.md.
const (
	requestClientAuth  = "RequestClientAuth"
	requireClientAuth  = "RequireClientAuth"
	validateClientCert = "ValidateClientCert"
)

// TLS returns the TLS settings of an HTTPS handler. An error fails the handshake, but the objects stay up. McIndi/mast3
// records that for a certificate that the gateway cannot use, in docs/pqc-research/mldsa.
func (c *Config) TLS(domain string, handler *Object) (*tls.Config, error) {
	profile := c.Domain(domain).Object(ClassTLSServer, handler.Text(tlsServer.Name))
	if profile == nil {
		return nil, fmt.Errorf("the handler %s has no TLS server profile", handler.Name)
	}
	files := c.Credentials(domain, profile)
	identity, err := tls.X509KeyPair(files.Certificate, files.Key)
	if err != nil {
		return nil, fmt.Errorf("reading the idcred of the TLS server profile %s: %w", profile.Name, err)
	}
	trusted := x509.NewCertPool()
	trusted.AppendCertsFromPEM(files.CA)
	return &tls.Config{
		MinVersion: tls.VersionTLS12, SessionTicketsDisabled: true,
		Certificates: []tls.Certificate{identity}, ClientAuth: clientAuth(profile), ClientCAs: trusted,
	}, nil
}

// clientAuth returns what a TLS server profile demands of a client's certificate.
func clientAuth(profile *Object) tls.ClientAuthType {
	switch required := profile.On(requireClientAuth); {
	case !profile.On(requestClientAuth):
		return tls.NoClientCert
	case validatesClients(profile) && required:
		return tls.RequireAndVerifyClientCert
	case validatesClients(profile):
		return tls.VerifyClientCertIfGiven
	case required:
		return tls.RequireAnyClientCert
	}
	return tls.RequestClientCert
}

// validatesClients reports whether a TLS server profile checks the certificates of clients against its valcred.
func validatesClients(profile *Object) bool {
	return profile.On(requestClientAuth) && profile.On(validateClientCert)
}
