package webhooks

import (
	"context"
	"errors"
	"fmt"
	"net/http"
	"path/filepath"
	"time"

	"github.com/go-logr/logr"
	"github.com/prometheus/client_golang/prometheus/promhttp"
	"github.com/spf13/pflag"
	corev1 "k8s.io/api/core/v1"
	"sigs.k8s.io/controller-runtime/pkg/certwatcher"
	"sigs.k8s.io/controller-runtime/pkg/metrics"

	"github.com/datapower-operator/datapower-operator/internal/config"
	"github.com/datapower-operator/datapower-operator/internal/program/manager"
	"github.com/datapower-operator/datapower-operator/webhooks/install"
	"github.com/datapower-operator/datapower-operator/webhooks/server"
)

// ConverterCommand is the first argument with which the sidecar only serves conversions.
const ConverterCommand = "conversion-webhook"

// probeTimeout bounds the response to a health probe.
const probeTimeout = 5 * time.Second

// ConverterOptions are the command line flags of the conversion webhook.
type ConverterOptions struct {
	certDir, address, health string
	drain                    time.Duration
}

func (o *ConverterOptions) BindFlags(flags *pflag.FlagSet) {
	flags.StringVar(&o.certDir, "cert-dir", install.CertDir, "Directory with tls.crt and tls.key, which may change at any time.")
	flags.StringVar(&o.address, "bind-address", fmt.Sprintf(":%d", install.ConversionPort), "Address of the conversion webhook.")
	flags.StringVar(&o.health, "health-probe-bind-address", fmt.Sprintf(":%d", install.HealthPort),
		"Address of /healthz, /readyz and /metrics; 0 disables them.")
	flags.DurationVar(&o.drain, "drain", 5*time.Second,
		"How long to accept new connections after SIGTERM, while the cluster still sends requests.")
}

// RunConverter serves conversions until ctx ends. It does not use the API server.
func RunConverter(ctx context.Context, service *config.Service, log logr.Logger, o ConverterOptions) error {
	certificate, err := certwatcher.New(filepath.Join(o.certDir, corev1.TLSCertKey), filepath.Join(o.certDir, corev1.TLSPrivateKeyKey))
	if err != nil {
		return fmt.Errorf("reading the certificate in %s: %w", o.certDir, err)
	}
	served, err := server.Listen(ctx, server.Options{
		Address: o.address, Handler: conversionHandler(service, log), Certificate: certificate.GetCertificate, Drain: o.drain, Finish: finishTimeout, Logger: log,
	})
	if err != nil {
		return err
	}
	log.Info("serving conversions", "address", served.LocalAddress())
	// The certificate and the probes stay available until the last request ends.
	last, end := context.WithCancel(context.WithoutCancel(ctx))
	defer end()
	return manager.RunAll(ctx,
		func(ctx context.Context) error { defer end(); return served.Serve(ctx) },
		func(context.Context) error {
			return manager.RunAll(last, certificate.Start, func(last context.Context) error { return o.serveHealth(last, ctx) })
		})
}

// serveHealth serves probes and metrics until ctx ends. It reports not ready once serving ends.
func (o ConverterOptions) serveHealth(ctx, serving context.Context) error {
	if o.health == "0" {
		<-ctx.Done()
		return nil
	}
	mux := http.NewServeMux()
	mux.HandleFunc("GET /healthz", func(http.ResponseWriter, *http.Request) {})
	mux.HandleFunc("GET /readyz", func(w http.ResponseWriter, _ *http.Request) {
		if serving.Err() != nil {
			http.Error(w, "the conversion webhook is stopping", http.StatusServiceUnavailable)
		}
	})
	// Anonymous access is fine, because the metrics only count conversions. Authentication would need the API server.
	mux.Handle("GET /metrics", promhttp.HandlerFor(metrics.Registry, promhttp.HandlerOpts{}))
	probes := &http.Server{Addr: o.health, Handler: mux, ReadTimeout: probeTimeout, WriteTimeout: probeTimeout}
	return manager.RunAll(ctx,
		func(ctx context.Context) error { <-ctx.Done(); return probes.Close() },
		func(context.Context) error {
			if err := probes.ListenAndServe(); !errors.Is(err, http.ErrServerClosed) {
				return fmt.Errorf("serving health probes: %w", err)
			}
			return nil
		})
}
