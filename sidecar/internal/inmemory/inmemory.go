// SPDX-License-Identifier: Apache-2.0

// Package inmemory lets the model of peering answer the requests to gateways without a network. No program uses [With].
package inmemory

import (
	"context"
	"net/http"
)

type key struct{}

// With returns a context whose requests to gateways go to the given transport.
func With(ctx context.Context, gateways http.RoundTripper) context.Context {
	return context.WithValue(ctx, key{}, gateways)
}

// Or returns the transport that [With] has put into a context, or else the network.
func Or(ctx context.Context, network http.RoundTripper) http.RoundTripper {
	if gateways, isSet := ctx.Value(key{}).(http.RoundTripper); isSet {
		return gateways
	}
	return network
}
