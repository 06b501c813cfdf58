package render

import (
	"bytes"
	"cmp"
	"crypto/sha256"
	"encoding/hex"
	"errors"
	"fmt"
	"regexp"
	"slices"
	"strings"

	"github.com/santhosh-tekuri/jsonschema/v6"
	"helm.sh/helm/v3/pkg/chart"
	"helm.sh/helm/v3/pkg/chart/loader"

	"github.com/datapower-operator/datapower-operator/helm-operator/render/parsed"
)

// ErrUnsupported is returned for charts with hooks, CustomResourceDefinitions or other features that the operator does
// not support.
var ErrUnsupported = errors.New("the operator cannot use the chart")

// Chart is a chart in the state in which it was loaded. It never changes and is safe for concurrent use.
type Chart struct {
	chart  *chart.Chart
	files  []*loader.BufferedFile
	digest string
	schema *jsonschema.Schema
	// templates is nil if only Helm's engine can render the chart.
	templates *parsed.Templates
}

// Load reads the chart in the directory or archive at path. It returns ErrUnsupported for charts with hooks, with a
// crds folder, or with the annotation that makes Helm keep objects.
func Load(path string) (*Chart, error) {
	c, err := loader.Load(path)
	if err != nil {
		return nil, fmt.Errorf("load chart %s: %w", path, err)
	}
	return newChart(c, path)
}

// LoadFiles is [Load] for a chart in memory.
func LoadFiles(files []*loader.BufferedFile) (*Chart, error) {
	c, err := loader.LoadFiles(files)
	if err != nil {
		return nil, fmt.Errorf("load chart: %w", err)
	}
	return newChart(c, c.Name())
}

func newChart(c *chart.Chart, name string) (*Chart, error) {
	if err := cmp.Or(c.Validate(), supported(c)); err != nil {
		return nil, fmt.Errorf("load chart %s: %w", name, err)
	}
	out := &Chart{chart: c, digest: digest(c.Raw), schema: compileSchema(c)}
	out.templates, _ = parsed.New(c) // Helm reports the errors of templates when it renders them.
	for _, f := range c.Raw {
		out.files = append(out.files, &loader.BufferedFile{Name: f.Name, Data: f.Data})
	}
	return out, nil
}

// Name returns the name from Chart.yaml.
func (c *Chart) Name() string { return c.chart.Name() }

// Version returns the version from Chart.yaml.
func (c *Chart) Version() string { return c.chart.Metadata.Version }

// Digest returns the hexadecimal SHA-256 of names and data of all files.
func (c *Chart) Digest() string { return c.digest }

// Values returns the chart's default values. They are shared and must not be changed.
func (c *Chart) Values() map[string]any { return c.chart.Values }

// File returns a file by its path in the chart, nil when there is none. It is shared and must not be changed.
func (c *Chart) File(name string) []byte {
	for _, f := range c.files {
		if f.Name == name {
			return f.Data
		}
	}
	return nil
}

// private returns a chart that Helm may change. Helm removes disabled subcharts from the chart itself. It does not
// change a chart without subcharts.
func (c *Chart) private() (*chart.Chart, error) {
	if len(c.chart.Metadata.Dependencies) == 0 {
		return c.chart, nil
	}
	return loader.LoadFiles(c.files)
}

var (
	hook         = regexp.MustCompile(`helm\.sh/hook["']?\s*:\s*["']?([^"'\n]*)`)
	keepsObjects = "helm.sh/resource-policy"
)

func supported(c *chart.Chart) error {
	if crds := c.CRDObjects(); len(crds) > 0 {
		return fmt.Errorf("%w: %s is a CustomResourceDefinition; install it together with the operator", ErrUnsupported, crds[0].Filename)
	}
	for _, f := range c.Templates {
		for _, match := range hook.FindAllSubmatch(f.Data, -1) {
			if events := strings.TrimSpace(string(match[1])); !isTest(events) {
				return fmt.Errorf("%w: %s is a hook (%s); render a Job without the annotation instead", ErrUnsupported, f.Name, events)
			}
		}
		if bytes.Contains(f.Data, []byte(keepsObjects)) {
			return fmt.Errorf("%w: %s has the annotation %s, but everything that the chart renders is deleted with the custom resource",
				ErrUnsupported, f.Name, keepsObjects)
		}
	}
	for _, sub := range c.Dependencies() {
		if err := supported(sub); err != nil {
			return fmt.Errorf("subchart %s: %w", sub.Name(), err)
		}
	}
	return nil
}

// isTest reports whether a hook runs only with `helm test`. The operator ignores these hooks.
func isTest(events string) bool { return events == "test" || events == "test-success" }

func digest(raw []*chart.File) string {
	files := slices.Clone(raw)
	slices.SortFunc(files, func(a, b *chart.File) int { return cmp.Compare(a.Name, b.Name) })
	h := sha256.New()
	for _, f := range files {
		fmt.Fprintf(h, "%d:%s%d:", len(f.Name), f.Name, len(f.Data))
		h.Write(f.Data)
	}
	return hex.EncodeToString(h.Sum(nil))
}
