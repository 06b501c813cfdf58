package parsed

import (
	"encoding/json"
	"maps"
	"regexp"
	"strings"
	"text/template"

	"github.com/Masterminds/sprig/v3"
	"k8s.io/utils/lru"
	"sigs.k8s.io/yaml"
)

// maxPatterns bounds the compiled regular expressions of a chart, because a template can build patterns from values.
const maxPatterns = 64

// These bound the remembered results of toYaml: their number, and the size of each value as JSON and as YAML.
const (
	maxDocuments    = 256
	maxDocumentSize = 2 << 10
)

// functions returns the sprig functions that Helm offers, and those of Helm's own functions that our charts use. A
// template with any other function does not parse. Where Helm's function hides an error, the function here returns it.
func functions() template.FuncMap {
	all := sprig.TxtFuncMap()
	for _, disabledByHelm := range []string{"env", "expandenv", "getHostByName"} {
		delete(all, disabledByHelm)
	}
	maps.Copy(all, template.FuncMap{
		"include":       (*execution)(nil).include, // Each render replaces this function.
		"required":      required,
		"regexMatch":    patterns{lru.New(maxPatterns)}.match,
		"toJson":        encoder(json.Marshal),
		"toYaml":        encoder(documents{lru.New(maxDocuments)}.marshal),
		"fromJson":      func(text string) (dict, error) { return decode(json.Unmarshal, text, dict{}) },
		"fromYaml":      func(text string) (dict, error) { return decode(unmarshalYAML, text, dict{}) },
		"fromJsonArray": func(text string) ([]any, error) { return decode(json.Unmarshal, text, []any{}) },
	})
	return all
}

type dict = map[string]any

func required(_ string, value any) (any, error) {
	if value == nil || value == "" {
		return nil, errNeedsHelm
	}
	return value, nil
}

func encoder(marshal func(any) ([]byte, error)) func(any) (string, error) {
	return func(value any) (string, error) {
		data, err := marshal(value)
		return strings.TrimSuffix(string(data), "\n"), err
	}
}

func decode[T any](unmarshal func([]byte, any) error, text string, into T) (T, error) {
	err := unmarshal([]byte(text), &into)
	return into, err
}

func unmarshalYAML(data []byte, into any) error { return yaml.Unmarshal(data, into) }

// documents has the YAML of small values by their JSON. Charts print the same labels and defaults many times.
type documents struct{ *lru.Cache }

// marshal returns the result of [yaml.Marshal], which must not be changed.
func (d documents) marshal(value any) ([]byte, error) {
	data, err := json.Marshal(value)
	if err != nil {
		return nil, err
	}
	if document, isKnown := d.Get(string(data)); isKnown {
		return document.([]byte), nil
	}
	document, err := yaml.JSONToYAML(data)
	if err == nil && max(len(data), len(document)) <= maxDocumentSize {
		d.Add(string(data), document)
	}
	return document, err
}

// patterns has compiled regular expressions by their text.
type patterns struct{ *lru.Cache }

func (p patterns) match(pattern, text string) (bool, error) {
	found, _ := p.Get(pattern)
	compiled, isKnown := found.(*regexp.Regexp)
	if !isKnown {
		var err error
		if compiled, err = regexp.Compile(pattern); err != nil {
			return false, err
		}
		p.Add(pattern, compiled)
	}
	return compiled.MatchString(text), nil
}
