// SPDX-License-Identifier: Apache-2.0

package gateways

import (
	"crypto/tls"
	"net"
	"testing"
	"time"

	"github.com/stretchr/testify/require"
)

// chain asks whether a gateway sends the intermediate CA that follows its certificate in one PEM file.
func chain(r *Run) {
	const httpsPort = 8443
	r.createShopInputs()
	r.setShopCertificate(leafWithIntermediate(r))
	r.createShopService("replicas: 1", noDrain)
	r.Ready("shop")
	stop := make(chan struct{})
	defer close(stop)
	address, err := r.ForwardPort("shop-0", httpsPort, stop)
	require.NoError(r, err)
	r.Note("%s", chainAnswer(r, address))
}

func chainAnswer(t testing.TB, address string) string {
	t.Helper()
	dialer := tls.Dialer{
		NetDialer: &net.Dialer{Timeout: time.Minute},
		Config:    &tls.Config{InsecureSkipVerify: true}, //nolint:gosec // The step only counts the certificates.
	}
	connection, err := dialer.DialContext(t.Context(), "tcp", address)
	require.NoError(t, err, "the handshake with the HTTPS handler")
	defer func() { _ = connection.Close() }()
	if secured, _ := connection.(*tls.Conn); len(secured.ConnectionState().PeerCertificates) > 1 {
		return "chain: the gateway sends the intermediate CA of a PEM file"
	}
	return "chain: the gateway sends only the first certificate of a PEM file"
}
