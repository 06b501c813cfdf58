package main

import (
	"context"
	"io"
	"time"

	"github.com/go-logr/logr"
	"github.com/spf13/pflag"

	"github.com/datapower-operator/datapower-operator/cmd/sidecar/internal/selftest"
	"github.com/datapower-operator/datapower-operator/internal/program/manager"
)

// selfTestCommand is the first argument with which the sidecar only checks the webhooks, for helm test.
const selfTestCommand = "self-test"

// parseSelfTest returns the function that waits until the API server reaches all webhooks.
func parseSelfTest(args []string, _ func(string) string, stderr io.Writer) (func(context.Context) error, logr.Logger, error) {
	flags := pflag.NewFlagSet(name+" "+selfTestCommand, pflag.ContinueOnError)
	flags.SetOutput(stderr)
	namespace := flags.String("namespace", manager.FallbackNamespace, "A namespace that the operator watches.")
	timeout := flags.Duration("timeout", 3*time.Minute, "How long to wait for the webhooks.")
	if err := parseFlags(flags, args); err != nil {
		return nil, logr.Logger{}, err
	}
	shared := manager.NewOptions(name, manager.Ports{})
	log := shared.SetLogger(stderr).WithName(selfTestCommand)
	return func(ctx context.Context) error {
		c, err := manager.NewClient(name, shared)
		if err != nil {
			return err
		}
		return selftest.AwaitWebhooks(logr.NewContext(ctx, log), c, *namespace, *timeout)
	}, log, nil
}
