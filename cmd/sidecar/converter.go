package main

import (
	"context"
	"flag"
	"io"

	"github.com/go-logr/logr"
	ctrl "sigs.k8s.io/controller-runtime"
	"sigs.k8s.io/controller-runtime/pkg/log/zap"

	"github.com/datapower-operator/datapower-operator/internal/config"
	"github.com/datapower-operator/datapower-operator/internal/program/chartvalues"
	"github.com/datapower-operator/datapower-operator/internal/program/version"
	"github.com/datapower-operator/datapower-operator/webhooks"
)

// parseConverter returns the function that only serves conversions. It does not use the API server.
func parseConverter(args []string, getenv func(string) string, stderr io.Writer) (func(context.Context) error, logr.Logger, error) {
	flags, watchesFile := newFlags(name+" "+webhooks.ConverterCommand, stderr)
	var options webhooks.ConverterOptions
	options.BindFlags(flags)
	var logging zap.Options
	goFlags := flag.NewFlagSet("", flag.ContinueOnError)
	logging.BindFlags(goFlags)
	flags.AddGoFlagSet(goFlags)
	if err := parseFlags(flags, args); err != nil {
		return nil, logr.Logger{}, err
	}
	log := zap.New(zap.UseFlagOptions(&logging), zap.WriteTo(stderr)).WithName(webhooks.ConverterCommand)
	ctrl.SetLogger(log)
	return func(ctx context.Context) error {
		version.Log(log)
		service, err := config.LoadService(*watchesFile, getenv)
		if err != nil {
			return err
		}
		service.Follow(chartvalues.Mounted(chartvalues.MountPath, service, *watchesFile, getenv, log))
		return webhooks.RunConverter(ctx, service, log, options)
	}, log, nil
}
