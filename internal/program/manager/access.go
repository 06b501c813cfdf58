// SPDX-License-Identifier: Apache-2.0

package manager

import (
	"context"
	"errors"
	"fmt"
	"slices"
	"time"

	"github.com/go-logr/logr"
	"github.com/prometheus/client_golang/prometheus"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/apimachinery/pkg/util/sets"
	"k8s.io/apimachinery/pkg/util/wait"
	toolscache "k8s.io/client-go/tools/cache"
	"sigs.k8s.io/controller-runtime/pkg/cache"
	"sigs.k8s.io/controller-runtime/pkg/metrics"
)

const (
	// accessInterval is the shortest time between two checks of the permissions.
	accessInterval = 10 * time.Second
	// accessJitter lengthens that time by a random share, so that the replicas rarely restart at the same moment.
	accessJitter = 0.5
	// accessTimeout bounds the check of one namespace.
	accessTimeout = 5 * time.Second
)

var errAccessChanged = errors.New("the readable namespaces changed")

// Access says which of the watched namespaces a program can read.
//
// The controllers wait for the whole cache, so one forbidden namespace in the cache would stop them for all namespaces.
// A deleted namespace is forbidden too, because the operator's RoleBinding is deleted with it. So the cache gets only
// the readable namespaces. A cache cannot change its namespaces, so the program restarts when that set changes.
type Access struct {
	// listed are the configured namespaces, or nil for all namespaces.
	listed []string
	// leftOut are the listed namespaces that were forbidden at the start.
	leftOut sets.Set[string]
	// denied gets a value when the API server forbids a list or a watch of the cache.
	denied chan struct{}
	probe  func(ctx context.Context, namespace string) error
	log    logr.Logger
}

// CheckAccess finds the watched namespaces in which the program called name may list and watch all cached kinds that
// the cluster serves, and reports the others. Call it before [NewManager], whose cache it limits. It sends no request
// if the program watches all namespaces.
func CheckAccess(ctx context.Context, name string, opts *Options, cached ...CachedKinds) (*Access, error) {
	cfg, err := opts.restConfig(name)
	if err != nil {
		return nil, err
	}
	check, err := newPermissionCheck(cfg, cached)
	if err != nil {
		return nil, fmt.Errorf("making a client to check the namespaces: %w", err)
	}
	opts.access = newAccess(ctx, opts.Namespaces, check.probe, opts.namedLogger(name))
	if err := Replace(metrics.Registry, opts.access.gauge()); err != nil {
		return nil, fmt.Errorf("registering the metric of the namespaces: %w", err)
	}
	return opts.access, nil
}

func newAccess(
	ctx context.Context, listed []string, probe func(context.Context, string) error, log logr.Logger,
) *Access {
	a := &Access{listed: listed, leftOut: sets.New[string](), denied: make(chan struct{}, 1), probe: probe, log: log}
	for _, namespace := range listed {
		// After any other error the namespace stays. If it is forbidden, the cache will find that out.
		if err := probe(ctx, namespace); apierrors.IsForbidden(err) {
			a.leftOut.Insert(namespace)
			log.Error(err, "Skipping a watched namespace that is absent or forbidden. "+
				"Restore the operator's RoleBinding in it, or remove it from "+WatchNamespaceVariable,
				"namespace", namespace)
		}
	}
	if _, hasAny := a.Readable(); !hasAny {
		log.Error(nil, "No watched namespace is readable. The controllers will start when one becomes readable",
			"namespaces", listed)
	}
	return a
}

// Readable returns the namespaces that the controllers work for, or nil for all namespaces. hasAny is false if no
// listed namespace is readable. The program must then add no controller that reads the manager's cache.
func (a *Access) Readable() (namespaces []string, hasAny bool) {
	namespaces = slices.DeleteFunc(slices.Clone(a.listed), a.leftOut.Has)
	return namespaces, len(a.listed) == 0 || len(namespaces) > 0
}

// limit returns the options of a cache for the readable namespaces.
func (a *Access) limit(options cache.Options) cache.Options {
	namespaces, hasAny := a.Readable()
	if !hasAny {
		// A cache without namespaces would watch all namespaces. This cache watches nothing, and each read fails.
		options.DefaultNamespaces = CacheNamespaces(a.listed)
		options.ReaderFailOnMissingInformer = true
		return options
	}
	options.DefaultNamespaces = CacheNamespaces(namespaces)
	options.DefaultWatchErrorHandler = a.noteWatchError
	return options
}

func (a *Access) noteWatchError(ctx context.Context, reflector *toolscache.Reflector, err error) {
	toolscache.DefaultWatchErrorHandler(ctx, reflector, err)
	if !apierrors.IsForbidden(err) {
		return
	}
	select {
	case a.denied <- struct{}{}:
	default: // A check is due already.
	}
}

// Run calls run, which starts the manager. When a namespace is lost or returns, Run stops run and executes the program
// again.
func (a *Access) Run(ctx context.Context, run func(context.Context) error) error {
	running, stop := context.WithCancelCause(ctx)
	defer stop(nil)
	go func() { stop(a.awaitChange(running)) }()
	err := run(running)
	isRestart := ctx.Err() == nil && errors.Is(context.Cause(running), errAccessChanged)
	if !isRestart {
		return err
	}
	return fmt.Errorf("restarting with other namespaces: %w", ExecuteAgain())
}

// awaitChange returns errAccessChanged when a namespace is lost or returns, or else the error of ctx. It sends no
// request while all namespaces are readable.
func (a *Access) awaitChange(ctx context.Context) error {
	for {
		var retry <-chan time.Time
		if len(a.leftOut) > 0 {
			retry = time.After(wait.Jitter(accessInterval, accessJitter))
		}
		select {
		case <-ctx.Done():
			return ctx.Err()
		case <-retry:
			if a.hasChanged(ctx, sets.List(a.leftOut)) {
				return errAccessChanged
			}
		case <-a.denied:
			if a.hasChanged(ctx, a.listed) {
				return errAccessChanged
			}
			// A kind without a namespace may be forbidden. The cache then reports denials again and again.
			select {
			case <-ctx.Done():
			case <-time.After(accessInterval):
			}
		}
	}
}

// hasChanged reports whether one of the namespaces is lost or has returned since the start.
func (a *Access) hasChanged(ctx context.Context, namespaces []string) bool {
	for _, namespace := range namespaces {
		err := a.probe(ctx, namespace)
		switch wasLeftOut := a.leftOut.Has(namespace); {
		case wasLeftOut && err == nil:
			a.log.Info("Restarting, because a watched namespace has become readable", "namespace", namespace)
			return true
		case !wasLeftOut && apierrors.IsForbidden(err):
			a.log.Info("Restarting, because a watched namespace is no longer readable", "namespace", namespace)
			return true
		}
	}
	return false
}

// NewUnreadableNamespaces returns the metric of the namespaces that a program has left out.
func NewUnreadableNamespaces() *prometheus.GaugeVec {
	return prometheus.NewGaugeVec(prometheus.GaugeOpts{
		Name: "datapower_operator_namespace_unreadable",
		Help: "1 for a watched namespace that the program skips because it is absent or forbidden, else 0. " +
			"An operator for all namespaces has no series.",
	}, []string{"watched_namespace"})
}

func (a *Access) gauge() *prometheus.GaugeVec {
	gauge := NewUnreadableNamespaces()
	for _, namespace := range a.listed {
		series := gauge.WithLabelValues(namespace)
		if a.leftOut.Has(namespace) {
			series.Set(1)
		}
	}
	return gauge
}
