package gateway

import (
	"cmp"
	"crypto/tls"
	"crypto/x509"
	"errors"
	"fmt"
	"slices"
)

// TLSOptions determine which certificate of the gateway is trusted: a pinned one, or one that the CAs have signed. With
// neither, the certificate must be valid for the host according to the system's authorities. InsecureSkipVerify
// excludes both. Fingerprint replaces all of them.
type TLSOptions struct {
	// Fingerprint is that of the only trusted certificate, in the form of [Fingerprint]. Nothing else of the certificate
	// is checked.
	Fingerprint string
	// CAs are the trusted authorities.
	CAs *x509.CertPool
	// ServerName is the name that the certificate must be valid for, if it is not the host of the address. It applies to
	// CAs and the system's authorities. Certificates seldom contain the address of a pod, but may contain its name in the
	// headless Service.
	ServerName string
	// Pinned are trusted certificates. Neither their names nor their dates are checked, because both are usually invalid
	// in a gateway's self-signed certificate.
	Pinned []*x509.Certificate
	// InsecureSkipVerify trusts any certificate. An attacker who can redirect the connection then learns the password.
	InsecureSkipVerify bool
}

// config returns the TLS configuration of a client for a host.
func (o TLSOptions) config(host string) (*tls.Config, error) {
	if o.InsecureSkipVerify && (o.CAs != nil || len(o.Pinned) > 0) {
		return nil, fmt.Errorf("%w: insecureSkipVerify cannot be combined with CAs or pinned certificates", ErrOptions)
	}
	config := &tls.Config{MinVersion: tls.VersionTLS12, RootCAs: o.CAs, ServerName: o.ServerName}
	switch {
	case o.Fingerprint != "":
		config.InsecureSkipVerify = true // VerifyConnection does it
		config.VerifyConnection = func(state tls.ConnectionState) error { return o.compare(state.PeerCertificates[0]) }
	case o.InsecureSkipVerify:
		config.InsecureSkipVerify = true // chosen by name in the options
	case len(o.Pinned) > 0:
		config.InsecureSkipVerify = true // VerifyConnection does it, also for resumed sessions
		name := cmp.Or(o.ServerName, host)
		config.VerifyConnection = func(state tls.ConnectionState) error { return o.verify(state.PeerCertificates, name) }
	}
	return config, nil
}

// compare checks the certificate's fingerprint.
func (o TLSOptions) compare(shown *x509.Certificate) error {
	if fingerprint := Fingerprint(shown); fingerprint != o.Fingerprint {
		return fmt.Errorf("%w: %w (new SHA-256 %s)", ErrCertificate, ErrCertificateChanged, fingerprint)
	}
	return nil
}

// verify checks that the certificate is pinned or signed by one of the authorities. TLS itself has checked that the
// gateway has the key.
func (o TLSOptions) verify(shown []*x509.Certificate, name string) error {
	if len(shown) == 0 {
		return fmt.Errorf("%w: the gateway sent no certificate", ErrCertificate)
	}
	if slices.ContainsFunc(o.Pinned, shown[0].Equal) {
		return nil
	}
	if o.CAs == nil {
		return fmt.Errorf("%w: it matches no pinned certificate", ErrCertificate)
	}
	options := x509.VerifyOptions{Roots: o.CAs, DNSName: name, Intermediates: x509.NewCertPool()}
	for _, certificate := range shown[1:] {
		options.Intermediates.AddCert(certificate)
	}
	if _, err := shown[0].Verify(options); err != nil {
		return fmt.Errorf("%w: it matches no pinned certificate, and %w", ErrCertificate, err)
	}
	return nil
}

// isCertificateError reports whether a request failed because of the gateway's certificate.
func isCertificateError(err error) bool {
	var verification *tls.CertificateVerificationError
	return errors.Is(err, ErrCertificate) || errors.As(err, &verification)
}
