// Package config reads what administrators configure: watches.yaml, the default values of the charts that it names, the
// [ChartValues] over them, and the environment.
//
// Both programs call [Load] with the same file in the same environment. So the chart, the webhooks, the conversion and
// the controllers agree on defaults, catalogue, users and settings. No other package opens these files or applies
// overrideValues.
package config

import (
	"errors"
	"fmt"
	"io/fs"
	"os"
	"path/filepath"

	"helm.sh/helm/v3/pkg/chart/loader"
	utiljson "k8s.io/apimachinery/pkg/util/json"
	"sigs.k8s.io/yaml"

	"github.com/datapower-operator/datapower-operator/api/datapower/v1beta3"
	"github.com/datapower-operator/datapower-operator/api/oda"
)

// ErrMalformed is returned for chart values that do not have the required form.
var ErrMalformed = errors.New("malformed chart values")

// Config is the configuration for one set of chart values. It is read-only.
type Config struct {
	// Watches are the entries of watches.yaml.
	Watches []Watch
	// Service is the configuration of DataPowerService; nil when watches.yaml does not contain this kind.
	Service *Service
	// APIs are the settings of the watched kinds of oda.tmforum.org, by kind.
	APIs map[string]APISettings
}

// Service is the configuration for all DataPowerServices.
type Service struct {
	// Values are the default values of the chart with the overrides applied.
	Values map[string]any
	// Overrides are the overrideValues of the kind.
	Overrides *Overrides
	// Catalogue has the known versions, channels and licences.
	Catalogue *Catalogue
	// Users are the users of services without users.
	Users []v1beta3.User
	// ChartFiles are those of the kind's [Watch].
	ChartFiles []*loader.BufferedFile

	// OperatorNamespace is the namespace of the operator's pods. It is empty if the operator runs outside of a cluster.
	OperatorNamespace string
	// IsAssumed is true if the default values only stand in for chart values that a preview could not read.
	IsAssumed bool
	// specDefaults are the chart's values for the fields of the spec, without the overrides.
	specDefaults map[string]any
	latest       func() *Service
}

// Follow sets the source of [Service.Latest]. Call it before the configuration is shared.
func (s *Service) Follow(latest func() *Service) { s.latest = latest }

// Latest returns the configuration with the chart values that are in force now.
func (s *Service) Latest() *Service {
	if s.latest == nil {
		return s
	}
	return s.latest()
}

// Load reads watches.yaml at path, and its charts.
func Load(path string, getenv func(string) string) (*Config, error) {
	return LoadWith(path, getenv, nil)
}

// LoadWith is [Load] with an administrator's values merged over those of the charts.
func LoadWith(path string, getenv func(string) string, values ChartValues) (*Config, error) {
	data, err := os.ReadFile(path)
	if err != nil {
		return nil, fmt.Errorf("read watches: %w", err)
	}
	absolute, err := filepath.Abs(path)
	if err != nil {
		return nil, fmt.Errorf("read watches %s: %w", path, err)
	}
	return load(absolute, data, loader.Load, getenv, values)
}

// LoadFS is [LoadWith] for a file system that has the watches file and the folders of its charts.
func LoadFS(fsys fs.FS, path string, getenv func(string) string, values ChartValues) (*Config, error) {
	data, err := fs.ReadFile(fsys, path)
	if err != nil {
		return nil, fmt.Errorf("read watches: %w", err)
	}
	return load(path, data, chartsIn(fsys), getenv, values)
}

func load(path string, data []byte, open chartOpener, getenv func(string) string, values ChartValues) (*Config, error) {
	if getenv == nil {
		getenv = os.Getenv
	}
	watches, err := ParseWatches(data, filepath.Dir(path))
	if err != nil {
		return nil, fmt.Errorf("%s: %w", path, err)
	}
	c := &Config{APIs: map[string]APISettings{}}
	charts := map[string]loadedChart{}
	var keys []string
	for _, w := range watches {
		chart, loaded := charts[w.ChartPath]
		if !loaded {
			if chart, err = open.load(w.ChartPath, values); err != nil {
				return nil, err
			}
			charts[w.ChartPath], keys = chart, append(keys, keyOf(chart.Chart))
		}
		w.ChartFiles, w.OverrideValues = chart.files, withGivenFallbacks(w.OverrideValues, chart.given, getenv)
		if w.Group == oda.Group {
			w.OverrideValues = withChartFallbacks(w.OverrideValues, chart.own)
		}
		err := c.add(w, chart.Values, getenv)
		if errors.Is(err, oda.ErrSettings) {
			return nil, err // The error names the variable, which is in neither file.
		}
		if err != nil {
			return nil, fmt.Errorf("%s: %s: values of chart %s: %w", path, w.Kind, w.ChartPath, err)
		}
	}
	if err := values.checkKeys(keys); err != nil {
		return nil, err
	}
	return c, nil
}

// ErrNoService is returned when a watches file does not contain DataPowerService.
var ErrNoService = errors.New("the watches file does not name DataPowerService of datapower.ibm.com/v1beta3")

// LoadService is [Load] for programs that need the configuration of DataPowerService. It also returns [ErrNoService].
func LoadService(path string, getenv func(string) string) (*Service, error) {
	c, err := Load(path, getenv)
	if err != nil {
		return nil, fmt.Errorf("loading the configuration: %w", err)
	}
	if c.Service == nil {
		return nil, fmt.Errorf("%w: %s", ErrNoService, path)
	}
	return c.Service, nil
}

// add adds a watch with the configuration of its kind. Other kinds than those of the operator have none.
func (c *Config) add(w Watch, defaults map[string]any, getenv func(string) string) (err error) {
	c.Watches = append(c.Watches, w)
	switch {
	case w.Group == oda.Group:
		var settings APISettings
		settings, err = ReadAPISettings(defaults, w.OverrideValues, getenv)
		settings.IgnoreDrift = w.IgnoreDrift
		c.APIs[w.Kind] = settings
	case w.GroupVersionKind == v1beta3.GroupVersion.WithKind("DataPowerService"):
		if c.Service, err = NewService(defaults, w.OverrideValues, getenv); err == nil {
			c.Service.ChartFiles = w.ChartFiles
		}
	}
	return err
}

// PodNamespaceVariable is the environment variable with the namespace of the operator's pod.
const PodNamespaceVariable = "POD_NAMESPACE"

// NewService returns the configuration of DataPowerService for the default values of its chart and overrideValues.
func NewService(chartValues, overrideValues map[string]any, getenv func(string) string) (*Service, error) {
	overrides, err := ParseOverrides(overrideValues, getenv)
	if err != nil {
		return nil, err
	}
	text, err := overrides.overChart(chartValues)
	if err != nil {
		return nil, err
	}
	s := &Service{Overrides: overrides, specDefaults: specFieldsOf(chartValues)}
	if getenv != nil {
		s.OperatorNamespace = getenv(PodNamespaceVariable)
	}
	// This decoder preserves integers. encoding/json would convert them to floating-point numbers.
	if err := utiljson.Unmarshal(text, &s.Values); err != nil {
		return nil, fmt.Errorf("%w: %w", ErrMalformed, err)
	}
	if s.Catalogue, err = ParseCatalogue(text); err != nil {
		return nil, err
	}
	var file struct {
		Defaults struct {
			Users []v1beta3.User `json:"users"`
		} `json:"defaults"`
	}
	if err := yaml.Unmarshal(text, &file); err != nil {
		return nil, fmt.Errorf("%w: defaults.users: %w", ErrMalformed, err)
	}
	s.Users = file.Defaults.Users
	return s, nil
}
