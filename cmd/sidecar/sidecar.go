package main

import (
	"context"
	"fmt"
	"io"
	"os"

	"github.com/go-logr/logr"
	"k8s.io/apimachinery/pkg/runtime"
	"k8s.io/apimachinery/pkg/runtime/schema"
	clientgoscheme "k8s.io/client-go/kubernetes/scheme"
	ctrl "sigs.k8s.io/controller-runtime"
	"sigs.k8s.io/controller-runtime/pkg/metrics"

	"github.com/datapower-operator/datapower-operator/api/datapower"
	"github.com/datapower-operator/datapower-operator/api/datapower/v1beta1"
	"github.com/datapower-operator/datapower-operator/api/datapower/v1beta2"
	"github.com/datapower-operator/datapower-operator/api/datapower/v1beta3"
	"github.com/datapower-operator/datapower-operator/internal/config"
	"github.com/datapower-operator/datapower-operator/internal/program/chartvalues"
	"github.com/datapower-operator/datapower-operator/internal/program/manager"
	"github.com/datapower-operator/datapower-operator/internal/program/manager/leader"
	"github.com/datapower-operator/datapower-operator/internal/program/version"
	"github.com/datapower-operator/datapower-operator/sidecar/founder"
	"github.com/datapower-operator/datapower-operator/sidecar/monitor"
	"github.com/datapower-operator/datapower-operator/sidecar/resourcemetrics"
	"github.com/datapower-operator/datapower-operator/webhooks"
)

// options are the command line flags of the sidecar.
type options struct {
	shared   *manager.Options
	webhooks webhooks.Options
	monitor  monitor.Policy
	archives archives
	values   chartvalues.Follower
	gateways gatewayAccess
}

// parseSidecar returns the function that runs the sidecar.
func parseSidecar(args []string, getenv func(string) string, stderr io.Writer) (func(context.Context) error, logr.Logger, error) {
	o := options{shared: manager.NewOptions(name, manager.Ports{Metrics: ":8444", Health: ":8082"})}
	flags, watchesFile := newFlags(name, stderr)
	o.shared.BindFlags(flags)
	o.webhooks.BindFlags(flags)
	bindPolicy(&o.monitor, flags)
	o.archives.bindFlags(flags)
	o.gateways.bindFlags(flags)
	printsVersion := version.Flag(flags)
	if err := parseFlags(flags, args); err != nil {
		return nil, logr.Logger{}, err
	}
	if *printsVersion {
		return func(context.Context) error { return version.Print(os.Stdout, name) }, logr.Discard(), nil
	}
	if err := o.gateways.complete(getenv); err != nil {
		return nil, logr.Logger{}, err
	}
	if err := o.webhooks.Complete(*watchesFile, getenv); err != nil {
		return nil, logr.Logger{}, err
	}
	if err := o.shared.ReadEnvironment(getenv); err != nil {
		return nil, logr.Logger{}, err
	}
	log := o.shared.SetLogger(stderr).WithName(name)
	return func(ctx context.Context) error {
		version.Log(log)
		service, err := o.configuration(ctx, *watchesFile, getenv)
		if err != nil {
			return err
		}
		return o.serve(ctx, service)
	}, log, nil
}

// serve runs the manager and the webhooks until ctx ends.
func (o *options) serve(ctx context.Context, service *config.Service) error {
	cached, err := monitor.CacheOptions()
	if err != nil {
		return err
	}
	resourcemetrics.AddCacheOptions(cached)
	o.shared.Cache.ByObject = cached
	scheme, err := newScheme()
	if err != nil {
		return err
	}
	err = manager.AwaitKinds(ctx, name, o.shared, v1beta3.GroupVersion.WithKind("DataPowerService"),
		v1beta2.GroupVersion.WithKind("DataPowerMonitor"), v1beta1.GroupVersion.WithKind("DataPowerRollout"),
		v1beta1.GroupVersion.WithKind("DataPowerMustGather"), v1beta1.GroupVersion.WithKind("DataPowerMustGatherManager"))
	if err != nil {
		return err
	}
	access, err := manager.CheckAccess(ctx, name, o.shared, cachedKinds)
	if err != nil {
		return err
	}
	mgr, err := manager.NewManager(name, scheme, o.shared)
	if err != nil {
		return err
	}
	if _, hasAny := access.Readable(); hasAny {
		if err := o.addControllers(mgr, service); err != nil {
			return err
		}
	}
	if err := addArchiveServer(mgr, o.archives, o.shared); err != nil {
		return err
	}
	if err := leader.Add(mgr, o.shared, leader.Label); err != nil {
		return err
	}
	withWebhooks := func(ctx context.Context) error {
		return webhooks.Run(ctx, name, mgr, o.shared, service, o.webhooks)
	}
	return access.Run(ctx, func(ctx context.Context) error { return o.values.Run(ctx, mgr, withWebhooks) })
}

// cachedKinds are the kinds that the controllers watch in each namespace.
var cachedKinds = manager.CachedKinds{Kinds: []schema.GroupKind{
	{Kind: "Pod"}, {Kind: "ResourceQuota"}, {Group: "apps", Kind: "StatefulSet"},
	{Group: datapower.Group, Kind: "DataPowerService"}, {Group: datapower.Group, Kind: "DataPowerMonitor"},
	{Group: datapower.Group, Kind: "DataPowerRollout"}, {Group: datapower.Group, Kind: "DataPowerMustGather"},
	{Group: datapower.Group, Kind: "DataPowerMustGatherManager"},
}}

// addControllers adds everything that works in the readable namespaces.
func (o *options) addControllers(mgr ctrl.Manager, service *config.Service) error {
	if err := addMonitor(mgr, o.monitor, &o.gateways, service); err != nil {
		return err
	}
	if err := founder.Add(mgr); err != nil {
		return err
	}
	if err := addMustGather(mgr, o.archives, o.shared, &o.gateways, service); err != nil {
		return err
	}
	if err := addResourceMetrics(mgr, o.shared); err != nil {
		return err
	}
	return addGatewayMetrics(mgr, &o.gateways, service)
}

// addResourceMetrics adds the metrics of services, monitors and quotas to the manager.
func addResourceMetrics(mgr ctrl.Manager, shared *manager.Options) error {
	resources := resourcemetrics.New(mgr.GetCache(), shared.Replica().Acts)
	if err := manager.Replace(metrics.Registry, resources); err != nil {
		return fmt.Errorf("registering the metrics of resources: %w", err)
	}
	return resources.SetupWithManager(mgr)
}

func newScheme() (*runtime.Scheme, error) {
	scheme := runtime.NewScheme()
	for _, add := range []func(*runtime.Scheme) error{
		clientgoscheme.AddToScheme, v1beta1.AddToScheme, v1beta2.AddToScheme, v1beta3.AddToScheme,
	} {
		if err := add(scheme); err != nil {
			return nil, fmt.Errorf("registering types: %w", err)
		}
	}
	return scheme, nil
}
