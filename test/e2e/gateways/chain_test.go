// SPDX-License-Identifier: Apache-2.0

package gateways

import (
	"crypto/tls"
	"net/http/httptest"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
)

func TestTheAnswerAboutChainsFollowsWhatAServerSends(t *testing.T) {
	leaf := leafWithIntermediate(t)
	pair, err := tls.X509KeyPair([]byte(leaf.chain), []byte(leaf.keyPEM()))
	require.NoError(t, err)
	for sent, expected := range map[int]string{1: "only the first", 2: "sends the intermediate"} {
		server := httptest.NewUnstartedServer(nil)
		server.TLS = &tls.Config{
			Certificates: []tls.Certificate{{Certificate: pair.Certificate[:sent], PrivateKey: pair.PrivateKey}},
		}
		server.StartTLS()
		assert.Contains(t, chainAnswer(t, server.Listener.Addr().String()), expected)
		server.Close()
	}
}
