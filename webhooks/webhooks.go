// Package webhooks serves the operator's webhooks and installs them in the cluster.
//
// [Run] is their part of the sidecar: it serves the defaulting and validating webhooks (package admission), and manages
// the configurations, certificates and the conversion Deployment (package install). [RunConverter] is the program of
// that Deployment's pods (package conversion).
package webhooks

import (
	"context"
	"fmt"
	"net"
	"net/http"
	"os"
	"strconv"
	"sync"
	"time"

	"github.com/go-logr/logr"
	apiextensionsv1 "k8s.io/apiextensions-apiserver/pkg/apis/apiextensions/v1"
	"k8s.io/apimachinery/pkg/runtime"
	clientgoscheme "k8s.io/client-go/kubernetes/scheme"
	"k8s.io/utils/clock"
	ctrl "sigs.k8s.io/controller-runtime"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/metrics"

	"github.com/datapower-operator/datapower-operator/api/datapower/v1beta3"
	"github.com/datapower-operator/datapower-operator/internal/config"
	"github.com/datapower-operator/datapower-operator/internal/program/certs"
	"github.com/datapower-operator/datapower-operator/internal/program/manager"
	"github.com/datapower-operator/datapower-operator/internal/program/olm"
	"github.com/datapower-operator/datapower-operator/webhooks/admission"
	"github.com/datapower-operator/datapower-operator/webhooks/admission/defaults"
	"github.com/datapower-operator/datapower-operator/webhooks/conversion"
	"github.com/datapower-operator/datapower-operator/webhooks/install"
	"github.com/datapower-operator/datapower-operator/webhooks/server"
)

const (
	// lookupTimeout bounds a cache read while the API server waits.
	lookupTimeout = 100 * time.Millisecond
	// finishTimeout bounds how long pending requests may take at shutdown.
	finishTimeout = 15 * time.Second
	// leaseSuffix is the suffix of the Lease of the manager that installs webhooks.
	leaseSuffix = "-webhooks"
)

// Metrics of the program. Only what it does has series.
var (
	admissionMetrics  = sync.OnceValue(func() *admission.Metrics { return admission.NewMetrics(metrics.Registry) })
	conversionMetrics = sync.OnceValue(func() *conversion.Metrics { return conversion.NewMetrics(metrics.Registry) })
	migrationMetrics  = sync.OnceValue(func() *install.MigrationMetrics { return install.NewMigrationMetrics(metrics.Registry) })
)

// Run runs the main manager of the program called name, with the webhooks, until ctx ends.
//
// The installation of webhooks has its own manager, which stops last: while stored services cannot be converted, the
// main manager's caches cannot sync, and it cannot write during its shutdown. The admission webhooks continue until the
// cluster sends no more requests to this replica.
func Run(ctx context.Context, name string, main ctrl.Manager, shared *manager.Options, service *config.Service, o Options) error {
	if !o.admission && o.conversion == conversionOff {
		return main.Start(ctx)
	}
	installer, err := newInstaller(name, shared)
	if err != nil {
		return err
	}
	run := []func(context.Context) error{main.Start}
	install := []func(context.Context) error{installer.mgr.Start}
	if o.admission {
		served, err := installer.admission(ctx, main, service, o)
		if err != nil {
			return err
		}
		run = append(run, served.Serve)
	}
	if o.conversion != conversionOff {
		served, err := installer.conversion(ctx, service, o)
		if err != nil {
			return err
		}
		if served != nil {
			install = append(install, served.Serve)
		}
	}
	last, end := context.WithCancel(context.WithoutCancel(ctx))
	defer end()
	return manager.RunAll(ctx,
		func(ctx context.Context) error { defer end(); return manager.RunAll(ctx, run...) },
		func(context.Context) error { return manager.RunAll(last, install...) })
}

// installer adds the controllers that install webhooks to a manager.
type installer struct {
	mgr       ctrl.Manager
	name      string
	namespace string
	watched   []string // namespaces
	log       logr.Logger
}

func newInstaller(name string, shared *manager.Options) (*installer, error) {
	scheme := runtime.NewScheme()
	for _, add := range []func(*runtime.Scheme) error{clientgoscheme.AddToScheme, apiextensionsv1.AddToScheme} {
		if err := add(scheme); err != nil {
			return nil, fmt.Errorf("registering types: %w", err)
		}
	}
	mgr, err := manager.NewManager(name, scheme, shared.Beside(leaseSuffix))
	if err != nil {
		return nil, err
	}
	return &installer{
		mgr: mgr, name: name, namespace: shared.OwnNamespace(), watched: shared.Namespaces,
		log: mgr.GetLogger().WithName("webhooks"),
	}, nil
}

// rotator returns a certificate rotator with the lifetimes from the flags.
func (i *installer) rotator(o Options) certs.Rotator {
	return certs.Rotator{Metrics: certs.ProgramMetrics(), Policy: certs.PolicyFor(o.lifetime, o.overlap), Clock: clock.RealClock{}}
}

// admission starts to listen for the admission webhooks and adds their installation.
func (i *installer) admission(ctx context.Context, main ctrl.Manager, service *config.Service, o Options) (*server.Server, error) {
	handler, err := following(service, func(latest *config.Service) (http.Handler, error) {
		return admissionHandler(main.GetCache(), latest)
	})
	if err != nil {
		return nil, err
	}
	serving := &certs.Serving{}
	served, err := server.Listen(ctx, server.Options{
		Address: o.address, Handler: handler, Certificate: serving.GetCertificate, Drain: o.drain, Finish: finishTimeout, Logger: i.log,
	})
	if err != nil {
		return nil, err
	}
	target := install.Target{Service: o.service, Namespace: i.namespace}
	names := certs.ServiceNames(o.service, i.namespace)
	if o.host != "" {
		target.HostPort = net.JoinHostPort(o.host, strconv.Itoa(served.Port()))
		names = certs.NameOf(o.host)
	}
	if !o.external { // the metrics endpoints serve the same certificate
		for _, metrics := range manager.MetricsServices {
			names.DNS = append(names.DNS, certs.ServiceNames(metrics, i.namespace).DNS...)
		}
	}
	webhooks := &install.Admission{
		Scope:        install.Scope{Namespace: i.namespace, Watched: i.watched, Target: target},
		Certificates: i.rotator(o), Serving: serving, Owner: install.OwnerFrom(o.getenv, i.mgr.GetAPIReader(), i.namespace),
		Recorder: i.mgr.GetEventRecorder("datapower-" + i.name),
	}
	webhooks.Certificates.Names, webhooks.Certificates.External = names, o.external
	if err := webhooks.AddToManager(i.mgr); err != nil {
		return nil, err
	}
	return served, main.AddReadyzCheck("webhooks", webhooks.Ready)
}

// admissionHandler returns the handler for admission requests.
func admissionHandler(cached client.Reader, service *config.Service) (http.Handler, error) {
	defaults, err := defaults.FromValues(service.Values)
	if err != nil {
		return nil, err
	}
	exists := func(ctx context.Context, namespace, name string) bool {
		ctx, cancel := context.WithTimeout(ctx, lookupTimeout)
		defer cancel()
		return cached.Get(ctx, client.ObjectKey{Namespace: namespace, Name: name}, &v1beta3.DataPowerService{}) == nil
	}
	webhooks := &admission.Webhooks{
		Defaults: defaults, Catalogue: service.Catalogue, Effective: service.Decode, ServiceExists: exists,
		Metrics: admissionMetrics(), Clock: clock.RealClock{},
	}
	mux := http.NewServeMux()
	for path, handler := range webhooks.Handlers() {
		mux.Handle(path, handler)
	}
	return mux, nil
}

// conversion adds the controllers that manage the conversion webhook and migrate stored objects. The server is nil
// unless this process converts.
func (i *installer) conversion(ctx context.Context, service *config.Service, o Options) (*server.Server, error) {
	webhook := &install.Conversion{
		Namespace: i.namespace, Deployment: o.conversion != conversionProcess, Image: o.getenv(imageVariable), Command: converterCommand(o),
		Serving: &certs.Serving{}, Certificates: i.rotator(o), Recorder: i.mgr.GetEventRecorder("datapower-" + i.name),
		ServeOlderVersions: install.InstalledByClassicOLM(o.getenv),
	}
	var served *server.Server
	if o.conversion != conversionDeployment {
		var err error
		served, err = server.Listen(ctx, server.Options{
			Address: o.converter, Handler: conversionHandler(service, i.log), Certificate: webhook.Serving.GetCertificate, Finish: finishTimeout, Logger: i.log,
		})
		if err != nil {
			return nil, err
		}
		webhook.Address = served.LocalAddress()
	}
	upgradeable, err := olm.NewUpgradeable(i.mgr.GetConfig(), "StorageMigration", "objects are being rewritten in the storage version")
	if err != nil {
		return nil, err
	}
	migration := &install.Migration{Namespace: i.namespace, Rate: o.rate, Upgradeable: upgradeable, Metrics: migrationMetrics()}
	if err := webhook.AddToManager(i.mgr); err != nil {
		return nil, err
	}
	return served, migration.AddToManager(i.mgr)
}

// conversionHandler returns the handler for ConversionReviews.
func conversionHandler(service *config.Service, log logr.Logger) http.Handler {
	mux := http.NewServeMux()
	mux.HandleFunc(conversion.Path, func(w http.ResponseWriter, r *http.Request) {
		known := service.Latest().Catalogue
		converter := conversion.Converter{CurrentName: known.CurrentName, LicenseID: known.OnlyLicense}
		conversion.NewHandler(converter, conversionMetrics(), log).ServeHTTP(w, r)
	})
	return mux
}

// converterCommand returns the command of the conversion webhook in the operator's image.
func converterCommand(o Options) []string {
	executable := "sidecar"
	if path, err := os.Executable(); o.inPod() && err == nil {
		executable = path
	}
	return []string{executable, ConverterCommand, "--watches-file=" + o.watchesFile}
}
