//go:build manual

package gateways

import (
	"cmp"
	"context"
	"fmt"
	"os"
	"os/signal"
	"regexp"
	"slices"
	"syscall"
	"testing"
	"time"

	"github.com/go-logr/logr"
	"github.com/stretchr/testify/require"
	"k8s.io/klog/v2"
	"sigs.k8s.io/yaml"

	"github.com/datapower-operator/datapower-operator/test/lib/env"
)

// TestTheSettings needs no cluster.
func TestTheSettings(t *testing.T) {
	if err := yaml.Unmarshal([]byte(os.Getenv("GATEWAY_SPEC")), &map[string]any{}); err != nil {
		t.Errorf("GATEWAY_SPEC must be YAML with fields of the spec: %v", err)
	}
	duration(t, "PATIENCE", "10m")
	duration(t, "TIMEOUT", "3h")
	selection, err := regexp.Compile(os.Getenv("STEPS"))
	if err != nil || !slices.ContainsFunc(steps, func(s step) bool { return selection.MatchString(s.name) }) {
		t.Errorf("STEPS=%s selects no step: name one, such as short", os.Getenv("STEPS"))
	}
}

func TestConformance(t *testing.T) {
	options := Options{
		Image: os.Getenv("GATEWAY_IMAGE"), Version: os.Getenv("GATEWAY_VERSION"), License: os.Getenv("ACCEPT_LICENSE"),
		Use: cmp.Or(os.Getenv("GATEWAY_USE"), "developers-limited"), Memory: cmp.Or(os.Getenv("GATEWAY_MEMORY"), "4Gi"),
		PullSecret: os.Getenv("GATEWAY_PULL_SECRET"), Report: os.Getenv("CONFORMANCE_REPORT"),
		Spec: os.Getenv("GATEWAY_SPEC"), Progress: os.Stderr, IsOwnCluster: os.Getenv("CONFORMANCE_CLUSTER") != "",
	}
	require.NotContains(t, []string{options.Image, options.License, options.Report}, "", "run make conformance")
	klog.SetLogger(logr.Discard()) // port forwarding logs an error for each connection that a gateway closes
	cluster := env.Connect(t, os.Getenv("KUBECONFIG"))
	cluster.Patience = duration(t, "PATIENCE", "10m")
	timeout := duration(t, "TIMEOUT", "3h")
	signal.Ignore(syscall.SIGPIPE) // The reader of the progress may end first.
	// The handler stays until the program exits, so that a second signal does not cost the report.
	ctx, _ := signal.NotifyContext(context.Background(), os.Interrupt, syscall.SIGTERM, syscall.SIGHUP)
	ctx, cancel := context.WithTimeoutCause(ctx, timeout, fmt.Errorf("it has taken longer than TIMEOUT=%s", timeout))
	defer cancel()
	Test(ctx, t, cluster, options)
}

func duration(t *testing.T, variable, standard string) time.Duration {
	t.Helper()
	value, err := time.ParseDuration(cmp.Or(os.Getenv(variable), standard))
	if err != nil {
		t.Fatalf("%s must be a time such as %s: %v", variable, standard, err)
	}
	return value
}
