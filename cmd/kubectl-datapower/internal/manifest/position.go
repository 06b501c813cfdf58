// SPDX-License-Identifier: Apache-2.0

package manifest

import (
	"cmp"
	"errors"
	"io"
	"os"
	"path"
	"path/filepath"
	"regexp"
	"slices"
	"strconv"
	"strings"

	"go.yaml.in/yaml/v3"
	"sigs.k8s.io/kustomize/api/types"

	"github.com/datapower-operator/datapower-operator/internal/gatewayconfig/textfile"
)

// Position is a place in a user's file. Line is 0 if it is unknown.
type Position struct {
	File string `json:"file"`
	Line int    `json:"line,omitempty"`
}

// origin is a file or kustomization. It is parsed again when a position is needed; where that fails, positions are less exact.
type origin struct {
	source      string
	stdin       []byte
	definitions []definition
	parsed      []string
	folders     []string
	// invalid is the position of a syntax error.
	invalid Position
	// hint names the character that may have caused the error.
	hint string
}

// definition is a YAML document, or one file of a kustomize generator.
type definition struct {
	kind, name, namespace, file string
	node                        *yaml.Node
	key                         string
}

// Field returns the position of a field such as spec.users[0].name, or of its nearest parent that the file has.
func (o Object) Field(field string) Position {
	d := o.find(func(d definition) bool { return d.node != nil })
	if d.node == nil {
		return Position{File: o.origin.source}
	}
	line, _ := descend(d.node, strings.FieldsFunc(field, func(r rune) bool { return strings.ContainsRune(".[]", r) })...)
	return Position{d.file, line}
}

// Key returns the position of a line in a value of a ConfigMap or Secret. Line 0 stands for the whole value.
func (o Object) Key(key string, line int) Position {
	d := o.find(func(d definition) bool { return d.node != nil || d.key == key })
	if d.key != "" {
		return Position{d.file, line}
	}
	for _, field := range []string{"data", "binaryData", "stringData"} {
		if at, value := descend(d.node, field, key); value != nil && value.Style == yaml.LiteralStyle {
			return Position{d.file, value.Line + line}
		} else if value != nil {
			return Position{d.file, at}
		}
	}
	return o.Field("")
}

// find returns the definition with the longest part of the object's name, because kustomize adds prefixes and suffixes.
func (o Object) find(fits func(definition) bool) (best definition) {
	o.origin.parse(o.origin.source)
	for _, d := range o.origin.definitions {
		if d.kind == o.GetKind() && strings.Contains(o.GetName(), d.name) && fits(d) &&
			(len(d.name) > len(best.name) || d.name == best.name && (d.namespace == o.GetNamespace() || d.key != "")) {
			best = d
		}
	}
	return best
}

// Folders returns a path and, if it is a kustomization, the local ones that it builds on.
func Folders(source string) []string {
	o := &origin{}
	if !IsKustomization(source) {
		return []string{source}
	}
	o.parse(source)
	return o.folders
}

// GeneratedFrom returns the files from which a kustomization makes ConfigMaps and Secrets.
func GeneratedFrom(folder string) (files []string) {
	o := &origin{}
	o.parse(folder)
	for _, d := range o.definitions {
		if d.key != "" {
			files = append(files, d.file)
		}
	}
	return files
}

func (o *origin) parse(file string) {
	absolute, _ := filepath.Abs(file)
	if slices.Contains(o.parsed, absolute) {
		return
	}
	o.parsed = append(o.parsed, absolute)
	if kustomization := kustomizationIn(file); kustomization != "" {
		o.folders = append(o.folders, file)
		o.parseKustomization(kustomization)
		return
	}
	data := o.stdin
	if data == nil {
		data, _ = os.ReadFile(file)
	}
	text, _ := textfile.Decode(data)
	for decoder := yaml.NewDecoder(strings.NewReader(text)); ; {
		var document yaml.Node
		if err := decoder.Decode(&document); err != nil {
			if match := lineOfError.FindStringSubmatch(err.Error()); match != nil {
				o.invalid.File = file
				o.invalid.Line, _ = strconv.Atoi(match[1])
			}
			if !errors.Is(err, io.EOF) {
				o.hint = hintAt(text, o.invalid.Line)
			}
			return
		}
		o.add(file, document.Content)
	}
}

func (o *origin) add(file string, nodes []*yaml.Node) {
	for _, node := range nodes {
		text := func(steps ...string) string {
			if _, value := descend(node, steps...); value != nil {
				return value.Value
			}
			return ""
		}
		o.definitions = append(o.definitions, definition{
			kind: text("kind"), name: text("metadata", "name"), namespace: text("metadata", "namespace"), file: file, node: node,
		})
		if _, items := descend(node, "items"); items != nil {
			o.add(file, items.Content)
		}
	}
}

func (o *origin) parseKustomization(file string) {
	var k types.Kustomization
	if data, err := os.ReadFile(file); err != nil || k.Unmarshal(data) != nil {
		return
	}
	k.FixKustomization()
	for _, resource := range slices.Concat(k.Resources, k.Components) {
		o.parse(filepath.Join(filepath.Dir(file), resource))
	}
	generate := func(kind string, generator types.GeneratorArgs) {
		for _, source := range generator.FileSources {
			key, name, named := strings.Cut(source, "=")
			if !named {
				key, name = path.Base(source), source
			}
			o.definitions = append(o.definitions,
				definition{kind: kind, name: generator.Name, key: key, file: filepath.Join(filepath.Dir(file), name)})
		}
	}
	for _, generator := range k.ConfigMapGenerator {
		generate("ConfigMap", generator.GeneratorArgs)
	}
	for _, generator := range k.SecretGenerator {
		generate("Secret", generator.GeneratorArgs)
	}
}

// descend follows keys and indexes. It returns the line of the last one that exists, and the value if all do.
func descend(node *yaml.Node, steps ...string) (line int, value *yaml.Node) {
	if node == nil {
		return 0, nil
	}
	line = node.Line
	for _, step := range steps {
		var next *yaml.Node
		for i, child := range node.Content {
			if node.Kind == yaml.SequenceNode && strconv.Itoa(i) == step {
				line, next = child.Line, child
			} else if node.Kind == yaml.MappingNode && i%2 == 0 && child.Value == step {
				line, next = child.Line, node.Content[i+1]
			}
		}
		if node = next; node == nil {
			break
		}
	}
	return line, node
}

var (
	fileOfError = regexp.MustCompile(`^error parsing (.+?): `)
	lineOfError = regexp.MustCompile(`^yaml: line (\d+)`)
)

// Locate returns the position of an error of Read. kubectl's own message counts lines within a document, not within the file.
func Locate(source string, err error) Position {
	o := invalidOrigin(origin{source: source}, err)
	return cmp.Or(o.invalid, Position{File: o.source})
}

// invalidOrigin parses the file that an error of Read is about. o is what Read was given.
func invalidOrigin(o origin, err error) origin {
	if match := fileOfError.FindStringSubmatch(err.Error()); match != nil {
		o.source = match[1]
	}
	o.parse(o.source)
	return o
}
