package config

import (
	"errors"
	"fmt"
	"maps"
	"path"
	"path/filepath"
	"slices"
	"time"

	"helm.sh/helm/v3/pkg/chart/loader"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/labels"
	"k8s.io/apimachinery/pkg/runtime/schema"
	"sigs.k8s.io/yaml"
)

// Watch is an entry of watches.yaml: a kind of custom resources, its chart, and how it is reconciled.
type Watch struct {
	// GroupVersionKind of the custom resources.
	schema.GroupVersionKind
	// ChartPath is the chart's directory or archive, made absolute from the folder of watches.yaml.
	ChartPath string
	// ChartFiles are the chart's files, with the administrator's values merged into values.yaml. ParseWatches leaves it nil.
	ChartFiles []*loader.BufferedFile
	// Kinds are all kinds that the chart renders, or that a former version rendered. The operator caches and prunes only
	// objects of these kinds.
	Kinds []schema.GroupVersionKind
	// OverrideValues override the custom resource's values. The keys are Helm value paths such as "image.tag" or
	// "domains[0].name". Values keep their YAML type.
	OverrideValues map[string]any
	// ReconcilePeriod is how often a resource is reconciled without any event; 0 means never.
	ReconcilePeriod time.Duration
	// WatchDependentResources is false when the operator must not repair changes of rendered objects at once.
	WatchDependentResources bool
	// Selector selects the custom resources; by default all.
	Selector labels.Selector
	// MaxConcurrentReconciles of this kind; 0 means the program's default.
	MaxConcurrentReconciles int
	// IgnoreDrift are fields of rendered objects that the operator sets at creation and never changes afterwards.
	IgnoreDrift []IgnoreRule
	// DriftManagers are patterns ([path.Match]) of field managers. The operator removes the fields that they add to
	// rendered objects. Nil means the default patterns, empty means none.
	DriftManagers []string
	// FallbackVersions are used in their order when the API server does not serve Version.
	FallbackVersions []string
}

// entry is an entry of the file.
type entry struct {
	Group                   string                `json:"group"`
	Version                 string                `json:"version"`
	Kind                    string                `json:"kind"`
	Chart                   string                `json:"chart"`
	Kinds                   map[string][]string   `json:"kinds"`
	OverrideValues          map[string]any        `json:"overrideValues,omitempty"`
	ReconcilePeriod         *metav1.Duration      `json:"reconcilePeriod,omitempty"`
	WatchDependentResources *bool                 `json:"watchDependentResources,omitempty"`
	Selector                *metav1.LabelSelector `json:"selector,omitempty"`
	MaxConcurrentReconciles *int                  `json:"maxConcurrentReconciles,omitempty"`
	IgnoreDrift             []IgnoreRule          `json:"ignoreDrift,omitempty"`
	DriftManagers           []string              `json:"driftManagers,omitempty"`
	FallbackVersions        []string              `json:"fallbackVersions,omitempty"`

	// DryRunOption is a key of operator-sdk. It is only checked.
	DryRunOption string `json:"dryRunOption,omitempty"`
}

// ParseWatches parses a watches file. Relative chart paths start at dir. Errors contain the position and kind of each
// invalid entry, and all its faults. Unknown keys are errors, because a misspelt key would have no effect.
func ParseWatches(data []byte, dir string) ([]Watch, error) {
	var entries []entry
	if err := yaml.UnmarshalStrict(data, &entries); err != nil {
		return nil, fmt.Errorf("parse watches: %w", err)
	}
	if len(entries) == 0 {
		return nil, errors.New("no watches: the file must list at least one group, version, kind and chart")
	}
	var (
		out     []Watch
		errs    []error
		watched = map[schema.GroupKind]int{}
	)
	for i, e := range entries {
		w, err := e.watch(dir)
		if err != nil {
			errs = append(errs, fmt.Errorf("entry %d (%s): %w", i, e.Kind, err))
			continue
		}
		if first, ok := watched[w.GroupKind()]; ok {
			errs = append(errs, fmt.Errorf("entry %d (%s): kind is watched by entry %d already", i, e.Kind, first))
			continue
		}
		watched[w.GroupKind()] = i
		out = append(out, w)
	}
	return out, errors.Join(errs...)
}

func (e entry) watch(dir string) (Watch, error) {
	w := Watch{
		GroupVersionKind:        schema.GroupVersionKind{Group: e.Group, Version: e.Version, Kind: e.Kind},
		ChartPath:               e.Chart,
		OverrideValues:          e.OverrideValues,
		WatchDependentResources: e.WatchDependentResources == nil || *e.WatchDependentResources,
		Selector:                labels.Everything(),
		IgnoreDrift:             e.IgnoreDrift,
		DriftManagers:           e.DriftManagers,
		FallbackVersions:        e.FallbackVersions,
	}
	var errs []error
	for field, value := range map[string]string{"version": e.Version, "kind": e.Kind, "chart": e.Chart} {
		if value == "" {
			errs = append(errs, fmt.Errorf("%s must not be empty", field))
		}
	}
	if e.Chart != "" && !filepath.IsAbs(e.Chart) {
		w.ChartPath = filepath.Join(dir, e.Chart)
	}
	errs = append(errs, e.readKinds(&w), e.readNumbers(&w), e.readOptions(&w), e.checkDryRunOption())
	return w, errors.Join(errs...)
}

func (e entry) readKinds(w *Watch) error {
	if len(e.Kinds) == 0 {
		return errors.New("kinds must list the kinds that the chart renders, by apiVersion: {v1: [Service], apps/v1: [StatefulSet]}")
	}
	for _, apiVersion := range slices.Sorted(maps.Keys(e.Kinds)) {
		gv, err := schema.ParseGroupVersion(apiVersion)
		if err != nil || gv.Version == "" {
			return fmt.Errorf("kinds: %q is no apiVersion such as apps/v1", apiVersion)
		}
		for _, kind := range e.Kinds[apiVersion] {
			if HoldsData(gv.WithKind(kind).GroupKind()) {
				return fmt.Errorf("kinds: a chart must not render a %s: pruning it would lose data", kind)
			}
			w.Kinds = append(w.Kinds, gv.WithKind(kind))
		}
	}
	return nil
}

// HoldsData reports whether pruning an object of a kind would lose data. A chart must not render such a kind.
func HoldsData(kind schema.GroupKind) bool {
	return kind.Group == "" && (kind.Kind == "Secret" || kind.Kind == "PersistentVolumeClaim")
}

func (e entry) readNumbers(w *Watch) error {
	var errs []error
	if e.ReconcilePeriod != nil {
		if w.ReconcilePeriod = e.ReconcilePeriod.Duration; w.ReconcilePeriod < 0 {
			errs = append(errs, fmt.Errorf("reconcilePeriod must not be negative, is %s", w.ReconcilePeriod))
		}
	}
	if e.MaxConcurrentReconciles != nil {
		if w.MaxConcurrentReconciles = *e.MaxConcurrentReconciles; w.MaxConcurrentReconciles < 1 {
			errs = append(errs, fmt.Errorf("maxConcurrentReconciles must be at least 1, is %d", w.MaxConcurrentReconciles))
		}
	}
	return errors.Join(errs...)
}

func (e entry) readOptions(w *Watch) error {
	var errs []error
	for i, rule := range e.IgnoreDrift {
		if err := rule.Validate(); err != nil {
			errs = append(errs, fmt.Errorf("ignoreDrift[%d]: %w", i, err))
		}
	}
	for i, pattern := range e.DriftManagers {
		if _, err := path.Match(pattern, ""); err != nil {
			errs = append(errs, fmt.Errorf("driftManagers[%d]: %q is no pattern: %w", i, pattern, err))
		}
	}
	if e.Selector != nil {
		s, err := metav1.LabelSelectorAsSelector(e.Selector)
		if err != nil {
			errs = append(errs, fmt.Errorf("selector: %w", err))
		} else {
			w.Selector = s
		}
	}
	return errors.Join(errs...)
}

// checkDryRunOption rejects "server", because a chart's lookup would silently find nothing.
func (e entry) checkDryRunOption() error {
	if slices.Contains([]string{"", "client", "none"}, e.DryRunOption) {
		return nil
	}
	return fmt.Errorf("dryRunOption must be client, is %q: templates cannot read the cluster, so that "+
		"'helm template' prints what is applied", e.DryRunOption)
}
