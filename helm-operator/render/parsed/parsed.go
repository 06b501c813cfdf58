// Package parsed executes the templates of a chart that were parsed once. Helm's engine has no such mode: it parses all
// templates and compiles each regular expression again for every render. In `make bench` with 1,000 services, this
// package saves a quarter of the CPU time of an install.
//
// The package either returns exactly what Helm's engine returns, or fails. After a failure, the caller must render with
// Helm. So Helm still handles subcharts and rare functions such as tpl, and users only ever see Helm's error messages.
package parsed

import (
	"cmp"
	"errors"
	"fmt"
	"maps"
	"path"
	"slices"
	"strings"
	"text/template"

	"helm.sh/helm/v3/pkg/chart"
	"helm.sh/helm/v3/pkg/chartutil"
	"helm.sh/helm/v3/pkg/engine"
)

// maxIncludeDepth ends an endless recursion. It is below Helm's own limit.
const maxIncludeDepth = 100

var errNeedsHelm = errors.New("only Helm's engine can render this")

// Templates are the parsed templates of a chart. They are safe for concurrent use.
type Templates struct {
	all *template.Template
	// printed has the names of the files that give output, in the order in which Helm executes them.
	printed  []string
	basePath string
	// builtins has the objects that are the same in each render, such as .Chart and .Files.
	builtins map[string]any
}

// New parses the templates of a chart.
func New(c *chart.Chart) (*Templates, error) {
	if len(c.Dependencies()) > 0 || len(c.Metadata.Dependencies) > 0 || strings.EqualFold(c.Metadata.Type, "library") {
		return nil, errNeedsHelm
	}
	builtins, err := builtinsOf(c)
	if err != nil {
		return nil, err
	}
	t := &Templates{
		all: template.New("").Funcs(functions()), basePath: path.Join(c.Name(), "templates"), builtins: builtins,
	}
	for _, file := range slices.SortedFunc(slices.Values(c.Templates), inHelmOrder) {
		name := path.Join(c.Name(), file.Name)
		if _, err := t.all.New(name).Parse(string(file.Data)); err != nil {
			return nil, err
		}
		if !strings.HasPrefix(path.Base(name), "_") {
			t.printed = append(t.printed, name)
		}
	}
	return t, nil
}

// inHelmOrder sorts deeper files first, and then by descending name. The order matters if two files define the same
// template, or if a template changes the values.
func inHelmOrder(a, b *chart.File) int {
	return cmp.Or(strings.Count(b.Name, "/")-strings.Count(a.Name, "/"), strings.Compare(b.Name, a.Name))
}

// builtinsOf returns Helm's own objects .Chart and .Files. Their types are not exported, so a template hands them over.
func builtinsOf(c *chart.Chart) (map[string]any, error) {
	const handOver = `{{ $_ := set .Values "Chart" .Chart }}{{ $_ = set .Values "Files" .Files }}`
	builtins := map[string]any{}
	probe := &chart.Chart{
		Metadata: c.Metadata, Files: c.Files, Templates: []*chart.File{{Name: "probe", Data: []byte(handOver)}},
	}
	if _, err := engine.Render(probe, chartutil.Values{"Values": builtins}); err != nil {
		return nil, fmt.Errorf("read the built-in objects of chart %s: %w", c.Name(), err)
	}
	return builtins, nil
}

// Render returns the output of each file for the result of [chartutil.ToRenderValues]. Templates can change the values,
// so the caller must compute the values again before it passes them to Helm.
func (t *Templates) Render(values chartutil.Values) (files map[string]string, err error) {
	defer func() {
		if recover() != nil { // Helm reports the panic of a template as an error too.
			files, err = nil, errNeedsHelm
		}
	}()
	private, err := t.all.Clone() // The clone shares the parse trees, and has its own function include.
	if err != nil {
		return nil, err
	}
	run := &execution{templates: private}
	private.Option("missingkey=zero").Funcs(template.FuncMap{"include": run.include})
	top := chartutil.Values{
		"Values": values["Values"], "Release": values["Release"], "Capabilities": values["Capabilities"],
		"Subcharts": map[string]any{},
	}
	maps.Copy(top, t.builtins)
	files = make(map[string]string, len(t.printed))
	for _, name := range t.printed {
		top["Template"] = chartutil.Values{"Name": name, "BasePath": t.basePath}
		text, err := run.include(name, top)
		if err != nil {
			return nil, err
		}
		files[name] = strings.ReplaceAll(text, "<no value>", "")
	}
	return files, nil
}

// execution is the state of one render.
type execution struct {
	templates *template.Template
	depth     int
}

func (e *execution) include(name string, data any) (string, error) {
	if e.depth == maxIncludeDepth {
		return "", errNeedsHelm
	}
	e.depth++
	defer func() { e.depth-- }()
	var out strings.Builder
	err := e.templates.ExecuteTemplate(&out, name, data)
	return out.String(), err
}
