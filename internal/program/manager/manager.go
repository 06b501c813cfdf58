package manager

import (
	"context"
	"crypto/tls"
	"errors"
	"fmt"
	"net/http"
	"os"
	"path/filepath"
	"time"

	"github.com/go-logr/logr"
	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/runtime"
	"k8s.io/client-go/rest"
	ctrl "sigs.k8s.io/controller-runtime"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/healthz"
	"sigs.k8s.io/controller-runtime/pkg/manager"
	"sigs.k8s.io/controller-runtime/pkg/metrics"
	"sigs.k8s.io/controller-runtime/pkg/metrics/filters"
	metricsserver "sigs.k8s.io/controller-runtime/pkg/metrics/server"
)

// inClusterNamespaceFile exists in every pod that has a service account token.
const inClusterNamespaceFile = "/var/run/secrets/kubernetes.io/serviceaccount/namespace"

// syncCheckTimeout bounds a readiness check. It is shorter than the kubelet's default probe timeout of one second.
const syncCheckTimeout = 500 * time.Millisecond

// ErrCachesNotSynced is the readiness error until the caches have synced.
var ErrCachesNotSynced = errors.New("caches are not synced")

// NewManager creates the controller manager of a program. name is also the user agent and the name in the logs. The
// manager serves health probes and metrics, and takes part in leader election if enabled. It releases the Lease on a
// clean stop, so the process must exit when the manager's Start returns.
//
// NewManager fails when it finds no API server configuration, or when discovery fails.
func NewManager(name string, scheme *runtime.Scheme, opts *Options) (manager.Manager, error) {
	cfg, err := opts.restConfig(name)
	if err != nil {
		return nil, err
	}
	if err := opts.checkCertDir(); err != nil {
		return nil, err
	}
	limitMemory()
	mgr, err := ctrl.NewManager(cfg, opts.managerOptions(name, scheme, fileExists(inClusterNamespaceFile)))
	if err != nil {
		return nil, fmt.Errorf("making the manager: %w", err)
	}
	mgr = eventLogging{mgr}
	if err := mgr.AddHealthzCheck("ping", healthz.Ping); err != nil {
		return nil, fmt.Errorf("adding the health check: %w", err)
	}
	if err := mgr.AddReadyzCheck("caches", cachesSynced(mgr.GetCache())); err != nil {
		return nil, fmt.Errorf("adding the readiness check: %w", err)
	}
	if err := opts.replica.follow(mgr, opts.LeaderElect); err != nil {
		return nil, fmt.Errorf("following the lease: %w", err)
	}
	if !opts.auxiliary {
		if err := Replace(metrics.Registry, NewReplicaMetrics(name, opts.replica)); err != nil {
			return nil, fmt.Errorf("registering metrics: %w", err)
		}
		metrics.RegisterRESTClientMetrics(metrics.MetricRequestLatency)
	}
	if secret, enabled := opts.MetricsSecret(); enabled {
		return mgr, opts.followCertificate(mgr, secret)
	}
	return mgr, nil
}

// NewClient returns a client without a cache for Kubernetes' own kinds, for what a program needs before its manager.
func NewClient(name string, opts *Options) (client.Client, error) {
	cfg, err := opts.restConfig(name)
	if err != nil {
		return nil, err
	}
	return client.New(cfg, client.Options{})
}

// checkCertDir returns an error for missing certificate files. Otherwise controller-runtime would serve a self-signed
// certificate.
func (o *Options) checkCertDir() error {
	if o.MetricsCertDir == "" || !o.MetricsSecure || o.MetricsBindAddress == disabled {
		return nil
	}
	for _, file := range []string{corev1.TLSCertKey, corev1.TLSPrivateKeyKey} {
		if _, err := os.Stat(filepath.Join(o.MetricsCertDir, file)); err != nil {
			return fmt.Errorf("%w: --metrics-cert-dir lacks a file: %w", ErrInvalidMetrics, err)
		}
	}
	return nil
}

func (o *Options) restConfig(name string) (*rest.Config, error) {
	cfg := o.RESTConfig
	if cfg == nil {
		found, err := ctrl.GetConfig()
		if err != nil {
			return nil, fmt.Errorf("finding the API server: %w", err)
		}
		cfg = found
	}
	return rest.AddUserAgent(rest.CopyConfig(cfg), name), nil
}

// managerOptions is a pure function. inCluster says whether the program runs in a pod.
func (o *Options) managerOptions(name string, scheme *runtime.Scheme, inCluster bool) ctrl.Options {
	cacheOptions := o.Cache
	cacheOptions.DefaultNamespaces = CacheNamespaces(o.Namespaces)
	if o.access != nil {
		cacheOptions = o.access.limit(cacheOptions)
	}
	return ctrl.Options{
		Scheme:                        scheme,
		Logger:                        o.namedLogger(name),
		MapperProvider:                newMapper,
		Cache:                         cacheOptions,
		NewCache:                      o.NewCache,
		Metrics:                       o.metricsOptions(),
		HealthProbeBindAddress:        o.HealthProbeBindAddress,
		PprofBindAddress:              o.PprofBindAddress,
		LeaderElection:                o.LeaderElect,
		LeaderElectionID:              o.LeaderElectionID,
		LeaderElectionNamespace:       o.leaseNamespace(inCluster),
		LeaderElectionReleaseOnCancel: true,
		LeaseDuration:                 &o.LeaseDuration,
		RenewDeadline:                 &o.RenewDeadline,
		RetryPeriod:                   &o.RetryPeriod,
		GracefulShutdownTimeout:       &o.GracefulShutdownTimeout,
	}
}

// namedLogger returns the logger of [Options.SetLogger], or that of controller-runtime if SetLogger was not called.
func (o *Options) namedLogger(name string) logr.Logger {
	if o.logger.GetSink() == nil {
		return ctrl.Log.WithName(name)
	}
	return o.logger.WithName(name)
}

// LogLevelPath is the path of the metrics endpoint that returns (GET) and changes (PUT) the log level as JSON:
// {"level":"debug"}. It requires TLS, and the right to use this non-resource URL.
const LogLevelPath = "/log-level"

func (o *Options) metricsOptions() metricsserver.Options {
	options := metricsserver.Options{
		BindAddress:   o.MetricsBindAddress,
		SecureServing: o.MetricsSecure,
		CertDir:       o.MetricsCertDir,
		TLSOpts: []func(*tls.Config){func(c *tls.Config) {
			// Scrapers do not need HTTP/2, which has had denial-of-service vulnerabilities
			// (CVE-2023-44487).
			c.NextProtos, c.MinVersion = []string{"http/1.1"}, tls.VersionTLS12
			if _, enabled := o.MetricsSecret(); enabled {
				c.GetCertificate = o.certificate.GetCertificate
			}
		}},
	}
	if o.MetricsSecure {
		options.FilterProvider = filters.WithAuthenticationAndAuthorization
		options.ExtraHandlers = map[string]http.Handler{LogLevelPath: o.level}
	}
	return options
}

// leaseNamespace returns "" only in a pod with an unknown namespace. controller-runtime then reads the namespace
// itself.
func (o *Options) leaseNamespace(inCluster bool) string {
	switch {
	case o.LeaderElectionNamespace != "":
		return o.LeaderElectionNamespace
	case o.podNamespace != "":
		return o.podNamespace
	case inCluster:
		return ""
	default:
		return FallbackNamespace
	}
}

// syncWaiter is the part of a cache that cachesSynced uses.
type syncWaiter interface {
	WaitForCacheSync(ctx context.Context) bool
}

// cachesSynced is ready once all started informers have synced. A follower has no informers yet and is ready as soon as
// its cache runs.
func cachesSynced(cache syncWaiter) healthz.Checker {
	return func(req *http.Request) error {
		ctx, cancel := context.WithTimeout(req.Context(), syncCheckTimeout)
		defer cancel()
		if !cache.WaitForCacheSync(ctx) {
			return ErrCachesNotSynced
		}
		return nil
	}
}

func fileExists(path string) bool {
	_, err := os.Stat(path)
	return err == nil
}
