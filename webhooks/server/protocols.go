// SPDX-License-Identifier: Apache-2.0

package server

import (
	"crypto/tls"
	"net"
)

// tlsConfig offers HTTP/2 only to clients that connect to a loopback address.
//
// With HTTP/2, a stopping server reports which requests it has not started, so that the API server can repeat those
// requests. But the API server uses HTTP/2 only for a webhook on its own loopback address. In a cluster, HTTP/2 would
// therefore only expose its denial-of-service vulnerabilities to every pod.
func tlsConfig(certificate func(*tls.ClientHelloInfo) (*tls.Certificate, error)) *tls.Config {
	offering := func(protocols ...string) *tls.Config {
		return &tls.Config{GetCertificate: certificate, MinVersion: tls.VersionTLS12, NextProtos: protocols}
	}
	withoutHTTP2 := offering("http/1.1")
	config := offering("h2", "http/1.1")
	config.GetConfigForClient = func(hello *tls.ClientHelloInfo) (*tls.Config, error) {
		if isLoopback(hello.Conn.LocalAddr()) {
			return nil, nil // The connection keeps the original configuration.
		}
		return withoutHTTP2, nil
	}
	return config
}

func isLoopback(address net.Addr) bool {
	tcp, ok := address.(*net.TCPAddr)
	return ok && tcp.IP.IsLoopback()
}
