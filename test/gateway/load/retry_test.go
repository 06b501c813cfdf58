// SPDX-License-Identifier: Apache-2.0

package load

import (
	"context"
	"net/http"
	"net/http/httptest"
	"sync"
	"sync/atomic"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
)

func TestARequestThatBreaksOnAKeptConnectionIsNotSentAgain(t *testing.T) {
	ctx, cancel := context.WithCancel(t.Context())
	defer cancel()
	var clients sync.Map
	var broken atomic.Int64
	gateway := httptest.NewServer(http.HandlerFunc(func(_ http.ResponseWriter, r *http.Request) {
		if _, known := clients.LoadOrStore(r.RemoteAddr, true); known && !r.Close {
			broken.Add(1)
			cancel()
			panic(http.ErrAbortHandler)
		}
	}))
	defer gateway.Close()
	report, err := Run(ctx, Options{URL: gateway.URL, Rate: 100})
	require.NoError(t, err)
	assert.Zero(t, report.New.Failed)
	assert.EqualValues(t, broken.Load(), report.Kept.Failed)
}

func TestRequestsWithABodyArePosts(t *testing.T) {
	ctx, cancel := context.WithCancel(t.Context())
	defer cancel()
	gateway := httptest.NewServer(http.HandlerFunc(func(_ http.ResponseWriter, r *http.Request) {
		defer cancel()
		assert.Equal(t, http.MethodPost, r.Method)
		assert.EqualValues(t, 2, r.ContentLength)
	}))
	defer gateway.Close()
	_, err := Run(ctx, Options{URL: gateway.URL, Rate: 100, Body: "{}"})
	require.NoError(t, err)
}
