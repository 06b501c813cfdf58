package main

import (
	"context"
	"io"
	"net/http"
	"os"
	"path/filepath"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/datapower-operator/datapower-operator/internal/program/certs"
	"github.com/datapower-operator/datapower-operator/test/lib/env"
	"github.com/datapower-operator/datapower-operator/webhooks"
)

const (
	patience = 20 * time.Second
	tick     = 50 * time.Millisecond
)

// get returns the HTTP status of a GET, 0 without a response.
func get(t *testing.T, url string) int {
	t.Helper()
	request, err := http.NewRequestWithContext(t.Context(), http.MethodGet, url, nil)
	require.NoError(t, err)
	response, err := http.DefaultClient.Do(request)
	if err != nil {
		return 0
	}
	defer func() { assert.NoError(t, response.Body.Close()) }()
	return response.StatusCode
}

// writeLeaf writes the certificate files of a new leaf.
func writeLeaf(t *testing.T, dir string, ca certs.Pair) {
	t.Helper()
	leaf, err := certs.Issue(ca, certs.Names{DNS: []string{"webhook.svc"}}, time.Now(), certs.DefaultPolicy())
	require.NoError(t, err)
	require.NoError(t, os.WriteFile(filepath.Join(dir, "tls.key"), leaf.Key, 0o600))
	require.NoError(t, os.WriteFile(filepath.Join(dir, "tls.crt"), leaf.Cert, 0o600))
}

func TestTheSubCommandServesWithoutAnAPIServerAndReloadsItsCertificate(t *testing.T) {
	dir := t.TempDir()
	old, err := certs.NewCA("old", time.Now(), certs.DefaultPolicy())
	require.NoError(t, err)
	fresh, err := certs.NewCA("new", time.Now(), certs.DefaultPolicy())
	require.NoError(t, err)
	writeLeaf(t, dir, old)
	address, health := env.FreeAddress(t), env.FreeAddress(t)
	ctx, cancel := context.WithCancel(t.Context())
	defer cancel()
	exited := make(chan int, 1)
	go func() {
		exited <- run(ctx, []string{webhooks.ConverterCommand, "--cert-dir", dir, "--bind-address", address, "--health-probe-bind-address", health, "--drain=1s",
			"--watches-file", filepath.Join("..", "..", "watches.yaml")}, os.Getenv, io.Discard)
	}()
	serves := func(ca certs.Pair) bool { return certs.Handshake(t.Context(), address, "webhook.svc", ca.Cert) == nil }
	require.Eventually(t, func() bool { return serves(old) }, patience, tick)
	require.Eventually(t, func() bool { return get(t, "http://"+health+"/readyz") == http.StatusOK }, patience, tick)
	assert.Equal(t, http.StatusOK, get(t, "http://"+health+"/metrics"))
	writeLeaf(t, dir, fresh)
	require.Eventually(t, func() bool { return serves(fresh) }, patience, tick, "the files changed")
	cancel()
	require.Eventually(t, func() bool { return get(t, "http://"+health+"/readyz") != http.StatusOK }, patience, 10*time.Millisecond)
	assert.Equal(t, exitOK, <-exited)
}
