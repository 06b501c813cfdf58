// SPDX-License-Identifier: Apache-2.0

package gateway

import (
	"context"
	"io"
	"net/http"
	"testing"

	"github.com/hashicorp/go-retryablehttp"
	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
)

// lateResponse is a transport whose response arrives just when the caller gives up. It is also the response's body.
type lateResponse struct {
	io.Reader
	giveUp context.CancelFunc
	closed bool
}

func (l *lateResponse) RoundTrip(*http.Request) (*http.Response, error) {
	l.giveUp()
	return &http.Response{StatusCode: http.StatusOK, Body: l}, nil
}

func (l *lateResponse) Close() error {
	l.closed = true
	return nil
}

func TestAResponseIsClosedIfTheCallerHasGivenUp(t *testing.T) {
	ctx, cancel := context.WithCancel(t.Context())
	defer cancel()
	late := &lateResponse{Reader: http.NoBody, giveUp: cancel}
	request, err := retryablehttp.NewRequestWithContext(ctx, http.MethodGet, "https://127.0.0.1/", nil)
	require.NoError(t, err)
	retrying := newRetryingClient(&http.Client{Transport: late}, Options{}, true)

	_, err = retrying.Do(request)

	require.ErrorIs(t, err, context.Canceled)
	assert.True(t, late.closed)
}
