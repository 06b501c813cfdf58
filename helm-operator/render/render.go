// Package render renders a chart to objects, as `helm template` does. It sends no requests to the API server, so the
// same inputs always give the same objects.
package render

import (
	"bufio"
	"cmp"
	"crypto/sha256"
	"encoding/hex"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"maps"
	"path"
	"regexp"
	"slices"
	"strings"

	"helm.sh/helm/v3/pkg/chart"
	"helm.sh/helm/v3/pkg/chartutil"
	"helm.sh/helm/v3/pkg/engine"
	"helm.sh/helm/v3/pkg/release"
	"helm.sh/helm/v3/pkg/releaseutil"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	utiljson "k8s.io/apimachinery/pkg/util/json"
	utilyaml "k8s.io/apimachinery/pkg/util/yaml"
	"sigs.k8s.io/yaml"

	"github.com/datapower-operator/datapower-operator/internal/config"
)

var (
	// ErrKubeVersion is returned when the chart does not support the cluster's Kubernetes version.
	ErrKubeVersion = errors.New("chart does not support this Kubernetes version")
	// ErrRefused is returned when a template rejects the values with the function fail or required.
	ErrRefused = errors.New("chart refuses the values")
)

// Request has all inputs of a rendered chart.
type Request struct {
	// Name and Namespace of the custom resource.
	Name, Namespace string
	// Values override the chart's defaults.
	Values chartutil.Values
	// Capabilities are the templates' .Capabilities.
	Capabilities *chartutil.Capabilities
}

// digestVersion must be raised when the operator starts to add something to the rendered objects. The objects of a
// user's own chart are then applied again after an upgrade of the operator, although that chart has not changed.
const digestVersion = 1

// DigestOf returns 32 hexadecimal characters. They change with the chart and with all fields of the request except name
// and namespace.
func (c *Chart) DigestOf(r Request) (string, error) {
	values, err := json.Marshal(r.Values)
	if err != nil {
		return "", fmt.Errorf("digest of the values: %w", err)
	}
	h := sha256.New()
	versions := slices.Sorted(slices.Values(r.Capabilities.APIVersions))
	fmt.Fprintf(h, "%d %s %s %q %d ",
		digestVersion, c.digest, r.Capabilities.KubeVersion.String(), versions, len(values))
	h.Write(values)
	return hex.EncodeToString(h.Sum(nil)[:16]), nil
}

// Result is a rendered chart.
type Result struct {
	// Objects are those that `helm template` prints, in Helm's install order.
	Objects []*unstructured.Unstructured
	// Notes is the rendered NOTES.txt.
	Notes string
	// Values are the values of the request.
	Values chartutil.Values
}

// Render renders the request. Its errors are about the chart or its values, so a retry returns the same error.
func (c *Chart) Render(r Request) (Result, error) {
	private, err := c.private()
	if err != nil {
		return Result{}, err
	}
	if v := private.Metadata.KubeVersion; v != "" && !chartutil.IsCompatibleRange(v, r.Capabilities.KubeVersion.String()) {
		return Result{}, fmt.Errorf("%w: chart requires %s, the cluster is %s", ErrKubeVersion, v, r.Capabilities.KubeVersion.String())
	}
	if err := chartutil.ProcessDependenciesWithMerge(private, r.Values); err != nil {
		return Result{}, fmt.Errorf("process chart dependencies: %w", err)
	}
	merged := *private
	merged.Values = config.WithoutReplacedHandlers(private.Values, r.Values)
	files, err := c.execute(&merged, r)
	if err != nil {
		return Result{}, err
	}
	objects, err := objectsOf(files)
	return Result{Values: r.Values, Notes: files[path.Join(private.Name(), "templates", notesFile)], Objects: objects}, err
}

// execute returns the output of each template. It uses Helm's engine if the parsed templates fail.
func (c *Chart) execute(private *chart.Chart, r Request) (map[string]string, error) {
	if c.templates != nil {
		values, err := c.renderValues(private, r)
		if err != nil {
			return nil, err
		}
		if files, err := c.templates.Render(values); err == nil {
			return files, nil
		}
	}
	values, err := c.renderValues(private, r)
	if err != nil {
		return nil, err
	}
	files, err := engine.Render(private, values)
	if err != nil {
		return nil, templateError(err)
	}
	return files, nil
}

// objectsOf returns the objects of rendered templates in Helm's install order, without those of `helm test`.
func objectsOf(files map[string]string) ([]*unstructured.Unstructured, error) {
	var out []*unstructured.Unstructured
	for _, file := range slices.Sorted(maps.Keys(files)) {
		if strings.HasPrefix(path.Base(file), "_") || strings.HasSuffix(file, notesFile) {
			continue
		}
		objects, err := Parse(files[file])
		if err != nil {
			return nil, fmt.Errorf("%s: %w", file, err)
		}
		for _, u := range objects {
			events, isHook := u.GetAnnotations()[release.HookAnnotation]
			switch {
			case isTest(events):
			case isHook:
				return nil, fmt.Errorf("%w: %s renders a hook (%s)", ErrUnsupported, file, events)
			default:
				out = append(out, u)
			}
		}
	}
	slices.SortStableFunc(out, func(a, b *unstructured.Unstructured) int { return compareKinds(a.GetKind(), b.GetKind()) })
	return out, nil
}

// compareKinds sorts kinds in Helm's install order. Unknown kinds come last, by name.
func compareKinds(a, b string) int {
	position := func(kind string) int {
		if i := slices.Index(releaseutil.InstallOrder, kind); i >= 0 {
			return i
		}
		return len(releaseutil.InstallOrder)
	}
	return cmp.Or(position(a)-position(b), strings.Compare(a, b))
}

const notesFile = "NOTES.txt"

// executionError matches the errors of the template functions fail and required.
var executionError = regexp.MustCompile(`(?s)^execution error at \([^)]*\): (.*)$`)

// templateError reduces such an error to the chart author's message.
func templateError(err error) error {
	if m := executionError.FindStringSubmatch(err.Error()); m != nil {
		return fmt.Errorf("%w: %s", ErrRefused, m[1])
	}
	return fmt.Errorf("render templates: %w", err)
}

// Parse decodes a manifest into its objects, in order. It replaces lists by their items. Integers become int64, as the
// API machinery requires.
func Parse(manifest string) ([]*unstructured.Unstructured, error) {
	documents := utilyaml.NewYAMLReader(bufio.NewReader(strings.NewReader(manifest)))
	var out []*unstructured.Unstructured
	for {
		text, err := documents.Read()
		if errors.Is(err, io.EOF) {
			return out, nil
		}
		if err != nil {
			return nil, fmt.Errorf("parse manifest: %w", err)
		}
		u := &unstructured.Unstructured{}
		data, err := yaml.YAMLToJSON(text)
		if err == nil {
			err = utiljson.Unmarshal(data, &u.Object)
		}
		if err == nil && u.IsList() {
			var list *unstructured.UnstructuredList
			if list, err = u.ToList(); err == nil {
				for i := range list.Items {
					out = append(out, &list.Items[i])
				}
				continue
			}
		}
		if err != nil {
			return nil, fmt.Errorf("parse manifest: %w", err)
		}
		if len(u.Object) > 0 {
			out = append(out, u)
		}
	}
}

// maxReleaseName is the longest release name that Helm accepts.
const maxReleaseName = 53

// ReleaseName returns the name of a custom resource's Helm release: the resource's name, shortened to the length that
// Helm accepts.
func ReleaseName(resource string) string {
	if len(resource) <= maxReleaseName {
		return resource
	}
	sum := sha256.Sum256([]byte(resource))
	suffix := hex.EncodeToString(sum[:4])
	return strings.TrimRight(resource[:maxReleaseName-len(suffix)-1], "-.") + "-" + suffix
}
