// SPDX-License-Identifier: Apache-2.0

// Package gaterequest sends the requests of spec.rolloutGate.requests to a gateway, and checks the responses. The
// sidecar and the plugin both use it, so they come to the same results.
//
// [Validate] checks the requests, [Prepare] reads their Secrets, and [Request.Send] sends one request to one pod.
//
// A tenant writes the requests and controls the responses. So a request goes only to the pod's address, on a
// connection of its own, and follows no redirect. Only [Result.Response] quotes a header or a body, and no message
// quotes a path. The errors of net/http and crypto/x509 quote what they have read, so this package classifies these
// errors and never prints them.
package gaterequest

import "time"

// The limits of the requests of one service.
const (
	// MaxRequests is the number of requests.
	MaxRequests = 20
	// MaxSize is the size in bytes of all requests as JSON. Each DataPowerRollout has the spec in an annotation, and
	// the rollout record has three specs in one ConfigMap.
	MaxSize = 100 << 10
	// MaxSecrets is the number of different Secrets that the requests may name together.
	MaxSecrets = 20
	// MaxTimeout is the longest time that one request may take, from the connection to the end of the body.
	MaxTimeout = 10 * time.Second
	// MaxBody is the number of bytes that are read of a response's body, before and after decompression.
	MaxBody = 1 << 20
	// MaxExcerpt is the number of bytes that a [Response] keeps of a body.
	MaxExcerpt = 4 << 10

	defaultTimeout = 5 * time.Second
	// maxHeaders is the size of a response's headers in bytes.
	maxHeaders = 64 << 10
	// maxSecretValue is the size in bytes of a header's value in a Secret.
	maxSecretValue = 16 << 10
	// maxPEM is the size in bytes of a file with certificates or a key. A bundle of all public CAs fits.
	maxPEM = 256 << 10
)
