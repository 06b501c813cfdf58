// Package chartvalues keeps a program's configuration in step with the administrator's ConfigMap of chart values.
//
// Valid values are copied to a second ConfigMap before they are used. Invalid ones are reported, and the copy stays in
// force, also for a program that starts meanwhile.
package chartvalues

import (
	"context"
	"errors"
	"fmt"
	"maps"
	"sync/atomic"
	"time"

	corev1 "k8s.io/api/core/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/util/wait"
	"k8s.io/client-go/util/retry"
	ctrl "sigs.k8s.io/controller-runtime"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/datapower-operator/datapower-operator/internal/config"
	"github.com/datapower-operator/datapower-operator/internal/program/manager"
)

// Variable names the ConfigMap. Without it a program reads none, and needs no permission for it.
const Variable = "CHART_VALUES_CONFIGMAP"

const (
	// deletionGrace keeps the values while the ConfigMap is recreated, or deleted together with the operator.
	deletionGrace = 30 * time.Second
	// reminder repeats the warning before its event expires.
	reminder = 30 * time.Minute
)

var errRestart = errors.New("the chart values changed")

// Follower loads the configuration, and loads it again when the chart values change.
type Follower struct {
	// WatchesFile and Getenv are the arguments of [config.LoadWith].
	WatchesFile string
	Getenv      func(string) string
	// Validate rejects a configuration of DataPowerService, but [config.Mistakes] reject only the edit that adds them.
	// It must be the same in all programs.
	Validate func(*config.Service) error
	// CheckCharts rejects charts that would block every resource. It must be the same in all programs.
	CheckCharts func(*config.Config) error
	// Restarts reports whether a change needs a restart of the program. Nil means that every change does.
	Restarts func(before, after *config.Config) bool
	// RecordsEvents lets the leader among this program's replicas record the events on the ConfigMap. Every replica of
	// every program follows the values, so only one program sets this field.
	RecordsEvents bool

	client       client.Client
	announcer    announcer
	namespace    string
	values       config.ChartValues // in force
	current      atomic.Pointer[config.Config]
	missingSince time.Time
	restart      context.CancelCauseFunc
}

// Load returns the configuration with which the program called name starts.
func (f *Follower) Load(ctx context.Context, name string, shared *manager.Options) (*config.Config, error) {
	if f.Getenv(Variable) == "" {
		return f.loadCharts(nil)
	}
	var err error
	if f.client, err = manager.NewClient(name, shared); err != nil {
		return nil, err
	}
	f.namespace = shared.OwnNamespace()
	// Other replicas write the copy too, and a new installation's role takes a moment.
	transient := func(err error) bool { return lostRace(err) || apierrors.IsForbidden(err) }
	err = retry.OnError(wait.Backoff{Steps: 8, Duration: 100 * time.Millisecond, Factor: 2}, transient, func() error {
		found, err := read(ctx, f.client, f.namespace, f.Getenv(Variable))
		if err == nil {
			_, err = f.adopt(ctx, found)
		}
		return err
	})
	return f.current.Load(), err
}

func lostRace(err error) bool { return apierrors.IsConflict(err) || apierrors.IsAlreadyExists(err) }

// Run calls run, which starts mgr. After a change that needs a restart it stops run and executes the program again, so
// that the container neither restarts nor waits for the kubelet's back-off.
func (f *Follower) Run(ctx context.Context, mgr ctrl.Manager, run func(context.Context) error) error {
	if f.client == nil {
		return run(ctx)
	}
	running, stop := context.WithCancelCause(ctx)
	defer stop(nil)
	f.restart = stop
	if f.RecordsEvents {
		f.announcer.recorder = mgr.GetEventRecorder("datapower-operator")
		if err := mgr.Add(&f.announcer); err != nil {
			return fmt.Errorf("adding the events about chart values: %w", err)
		}
	}
	desired := &corev1.ConfigMap{ObjectMeta: metav1.ObjectMeta{Name: f.Getenv(Variable)}}
	accepted := &corev1.ConfigMap{ObjectMeta: metav1.ObjectMeta{Name: config.AcceptedValuesConfigMap}}
	watched, err := manager.NewNamedClient(mgr, f.namespace, desired.Name, accepted.Name)
	if err != nil {
		return err
	}
	if err := watched.Reconcile(mgr, "chart-values", true, f.reconcile, desired, accepted); err != nil {
		return err
	}
	if err := run(running); ctx.Err() != nil || !errors.Is(context.Cause(running), errRestart) {
		return err
	}
	return fmt.Errorf("restarting with new chart values: %w", manager.ExecuteAgain())
}

func (f *Follower) reconcile(ctx context.Context, _ ctrl.Request) (ctrl.Result, error) {
	found, err := read(ctx, f.client, f.namespace, f.Getenv(Variable))
	if err != nil {
		return ctrl.Result{}, err
	}
	if left := f.graceLeft(found, time.Now()); left > 0 {
		return ctrl.Result{RequeueAfter: left}, nil
	}
	before := f.current.Load()
	rejected, err := f.adopt(ctx, found)
	if lostRace(err) {
		return ctrl.Result{}, nil // the winner's write triggers another reconcile
	}
	if err != nil {
		return ctrl.Result{}, err
	}
	if after := f.current.Load(); after != before {
		restarts := f.Restarts == nil || f.Restarts(before, after)
		ctrl.LoggerFrom(ctx).Info("the chart values changed", "restart", restarts)
		if rejected == nil && exists(&found.desired) {
			f.announcer.accepted(&found.desired)
		}
		if restarts {
			f.restart(errRestart)
		}
	}
	warnings := f.values.NullWarnings()
	if mistakes := f.mistakesOf(f.values, f.current.Load()); mistakes != nil {
		warnings = append(warnings, mistakes.Error())
	}
	f.announcer.setProblems(&found.desired, rejected, warnings)
	log := ctrl.LoggerFrom(ctx).WithValues("configMap", found.desired.Name)
	switch {
	case rejected != nil:
		log.Info("rejected the chart values", "problem", rejected.Error())
	case len(warnings) > 0:
		log.Info("The chart values in force can harm services", "warnings", warnings)
	default:
		return ctrl.Result{}, nil
	}
	return ctrl.Result{RequeueAfter: reminder}, nil
}

// graceLeft returns how long the values of a deleted ConfigMap stay in force.
func (f *Follower) graceLeft(found *stored, now time.Time) time.Duration {
	if exists(&found.desired) || len(f.values) == 0 {
		f.missingSince = time.Time{}
		return 0
	}
	if f.missingSince.IsZero() {
		f.missingSince = now
	}
	return deletionGrace - now.Sub(f.missingSince)
}

// adopt puts the desired values in force, or else the last valid ones. rejected says why the desired ones are invalid.
func (f *Follower) adopt(ctx context.Context, found *stored) (rejected, err error) {
	values := Of(&found.desired)
	loaded, rejected := f.load(values)
	if rejected == nil {
		rejected = f.refuseEdit(values, loaded, f.installed(found))
	}
	if rejected != nil {
		if values, loaded = f.lastValid(found); loaded == nil {
			// The chart's own defaults would change gateways that run with the values of an earlier installation.
			return rejected, f.blame(found, rejected)
		}
	}
	if err := found.accept(ctx, f.client, values); err != nil {
		return rejected, fmt.Errorf("writing ConfigMap %s/%s: %w", f.namespace, config.AcceptedValuesConfigMap, err)
	}
	f.values = values
	f.current.Store(loaded)
	return rejected, nil
}

// refuseEdit returns an error if values add a harmful null or a mistake to the installed values.
func (f *Follower) refuseEdit(values config.ChartValues, loaded *config.Config, installed config.ChartValues) error {
	if err := values.RefuseNewNulls(installed); err != nil {
		return err
	}
	mistakes := f.mistakesOf(values, loaded)
	if mistakes == nil || maps.Equal(values, installed) {
		return nil
	}
	var known config.Mistakes
	if before, err := f.load(installed); err == nil {
		known = f.mistakesOf(installed, before)
	}
	return mistakes.RefuseNew(known)
}

// mistakesOf returns the mistakes in some values. loaded is the configuration with these values.
func (f *Follower) mistakesOf(values config.ChartValues, loaded *config.Config) config.Mistakes {
	if len(values) == 0 || loaded.Service == nil {
		return nil
	}
	return config.MistakesIn(f.Validate(loaded.Service))
}

// installed returns the values that were in force last.
func (f *Follower) installed(found *stored) config.ChartValues {
	if exists(&found.accepted) {
		return Of(&found.accepted)
	}
	return f.values
}

// blame returns the error for a configuration that cannot be loaded. The error names the ConfigMap only if the
// configuration is valid without the ConfigMap. Otherwise, the cause is elsewhere, in a chart or the environment.
func (f *Follower) blame(found *stored, rejected error) error {
	if _, err := f.loadCharts(nil); err != nil {
		return err
	}
	return fmt.Errorf("correct or delete ConfigMap %s/%s: %w", f.namespace, found.desired.Name, rejected)
}

// lastValid returns the values that stay in force after a mistake. There is no configuration in a new installation, or if
// only another version of the operator accepts them.
func (f *Follower) lastValid(found *stored) (config.ChartValues, *config.Config) {
	if !exists(&found.accepted) {
		return f.values, f.current.Load()
	}
	values := Of(&found.accepted)
	loaded, err := f.load(values)
	if err != nil {
		return nil, nil
	}
	return values, loaded
}

// load returns the configuration for some values: the current one, if they are those in force.
func (f *Follower) load(values config.ChartValues) (*config.Config, error) {
	if current := f.current.Load(); current != nil && maps.Equal(values, f.values) {
		return current, nil
	}
	loaded, err := f.loadCharts(values)
	if err != nil || loaded.Service == nil {
		return loaded, err
	}
	loaded.Service.Follow(func() *config.Service { return f.current.Load().Service })
	if len(values) == 0 {
		return loaded, nil
	}
	err = f.Validate(loaded.Service)
	if config.MistakesIn(err) != nil { // See [Follower.refuseEdit].
		return loaded, nil
	}
	return loaded, err
}

// loadCharts reads the charts with some values, and checks the result.
func (f *Follower) loadCharts(values config.ChartValues) (*config.Config, error) {
	loaded, err := config.LoadWith(f.WatchesFile, f.Getenv, values)
	if err != nil {
		return nil, err
	}
	return loaded, f.CheckCharts(loaded)
}
