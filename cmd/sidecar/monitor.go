package main

import (
	"fmt"
	"sync"

	"github.com/spf13/pflag"
	"k8s.io/utils/clock"
	ctrl "sigs.k8s.io/controller-runtime"
	"sigs.k8s.io/controller-runtime/pkg/metrics"

	"github.com/datapower-operator/datapower-operator/internal/config"
	"github.com/datapower-operator/datapower-operator/internal/program/olm"
	"github.com/datapower-operator/datapower-operator/sidecar/gateway"
	"github.com/datapower-operator/datapower-operator/sidecar/monitor"
	"github.com/datapower-operator/datapower-operator/sidecar/rollout"
	"github.com/datapower-operator/datapower-operator/webhooks/conversion"
)

// monitorMetrics are registered once per process.
var monitorMetrics = sync.OnceValues(func() (*monitor.Metrics, error) { return monitor.NewMetrics(metrics.Registry) })

// bindPolicy adds the flags for DataPowerMonitors.
func bindPolicy(policy *monitor.Policy, flags *pflag.FlagSet) {
	*policy = monitor.DefaultPolicy
	flags.DurationVar(&policy.Interval, "monitor-inspection-interval", policy.Interval,
		"How often to inspect gateways without pod events.")
	flags.DurationVar(&policy.Retry, "monitor-retry-interval", policy.Retry,
		"How soon to inspect gateways again after a problem or a reset; it doubles each time, up to the inspection interval.")
	flags.IntVar(&policy.Workers, "monitor-workers", policy.Workers,
		"Maximum number of services whose gateways are inspected at the same time.")
}

// addMonitor adds the controller of DataPowerMonitors and rollouts to a manager.
func addMonitor(mgr ctrl.Manager, policy monitor.Policy, gateways *gatewayAccess, service *config.Service) error {
	counters, err := monitorMetrics()
	if err != nil {
		return fmt.Errorf("registering the metrics of the monitors: %w", err)
	}
	upgradeable, err := olm.NewUpgradeable(mgr.GetConfig(), "GatewaysReplaced", "gateways are being replaced")
	if err != nil {
		return err
	}
	log, recorder, clock := mgr.GetLogger().WithName("monitor"), mgr.GetEventRecorder("datapower-"+name), clock.RealClock{}
	inspector := gateways.inspector(mgr, gateway.Options{Log: log.WithName("gateway"), Observe: counters.Called})
	return (&monitor.Reconciler{
		Client: mgr.GetClient(), Recorder: recorder, Log: log, Metrics: counters, Clock: clock, Policy: policy,
		LegacySettings: conversion.MonitorSpec, Inspector: inspector, Config: service,
		Rollout: &rollout.Roller{
			Client: mgr.GetClient(), Inspector: inspector, Recorder: recorder, Log: log.WithName("rollout"), Clock: clock, Upgradeable: upgradeable,
			Config: service, StartTimeout: service.StartTimeout(),
		},
	}).SetupWithManager(mgr)
}
