// SPDX-License-Identifier: Apache-2.0

package manifest

import (
	"cmp"
	"errors"
	"io"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strconv"
	"strings"

	"go.yaml.in/yaml/v3"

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
	// documents and byKey have the indexes for [origin.definitionsFor].
	documents []int
	byKey     map[string][]int
	// patchedBy are the kustomizations that can change values.
	patchedBy []string
	// keys has the results of [Object.findKey], which reads files.
	keys map[objectKey]definition
	// depths has the results of [Layer.Depth] by folder, and built has the result for [Object.History].
	depths map[string]int
	built  *accumulation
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
	// isPatch is true for a document that changes an object. A patch with a target has no name.
	isPatch bool
	// layer is the kustomization that lists the file, or nil.
	layer *Layer
}

// Field returns the position of a field such as spec.users[0].name, or of its nearest parent that the file has.
func (o Object) Field(field string) Position {
	steps := strings.FieldsFunc(field, func(r rune) bool { return strings.ContainsRune(".[]", r) })
	d := o.findField(steps)
	if d.node == nil {
		return o.origin.whole()
	}
	line, _ := descend(d.node, steps...)
	return Position{d.file, line}
}

// Key returns the position of a line in a value of a ConfigMap or Secret. Line 0 stands for the whole value.
func (o Object) Key(key string, line int) Position {
	d := o.findKey(key)
	if d.file == "" {
		return o.origin.whole()
	}
	if d.key != "" {
		return Position{d.file, line}
	}
	for _, field := range keyFields {
		if at, value := descend(d.node, field, key); value != nil && value.Style == yaml.LiteralStyle {
			return Position{d.file, value.Line + line}
		} else if value != nil {
			return Position{d.file, at}
		}
	}
	return o.Field("")
}

// LayerOf returns the folder and the [Layer.Depth] of the kustomization that gives a key of a ConfigMap or Secret its
// content. If that kustomization is unknown, it returns the folder of the build and the depth 0.
func (o Object) LayerOf(key string) (folder string, depth int) {
	if layer := o.findKey(key).layer; layer != nil {
		return layer.Folder, o.DepthOf(*layer)
	}
	return o.origin.source, 0
}

// Home returns the folder of the kustomization that lists the object's file. If that kustomization is unknown or not
// local, it returns the folder of the build.
func (o Object) Home() string {
	if layer := o.findField(nil).layer; layer != nil {
		return layer.Folder
	}
	return o.origin.source
}

// DepthOf returns the [Layer.Depth] of a layer in the object's build.
func (o Object) DepthOf(layer Layer) int {
	if o.origin.depths == nil {
		o.origin.depths = map[string]int{}
	}
	if _, isKnown := o.origin.depths[layer.Folder]; !isKnown {
		o.origin.depths[layer.Folder] = layer.Depth(o.origin.source)
	}
	return o.origin.depths[layer.Folder]
}

// whole returns the position of a value that no single file has.
func (o *origin) whole() Position {
	if len(o.patchedBy) == 1 {
		return Position{File: o.patchedBy[0]}
	}
	return Position{File: cmp.Or(kustomizationIn(o.source), o.source)}
}

func (o *origin) parse(file string) {
	absolute, _ := filepath.Abs(file)
	if slices.Contains(o.parsed, absolute) {
		return
	}
	o.parsed = append(o.parsed, absolute)
	if layer, exists := ReadLayer(file); exists {
		o.parseLayer(layer)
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

func (o *origin) parseLayer(layer Layer) {
	start := len(o.definitions)
	for _, resource := range layer.paths(layer.Resources, layer.Components) {
		o.parse(resource)
	}
	for _, generator := range layer.DataGenerators() {
		for _, key := range generator.Keys {
			o.definitions = append(o.definitions,
				definition{kind: generator.Kind, name: generator.Name, key: key.Key, file: key.Path})
		}
	}
	if layer.changesValues() {
		o.patchedBy = append(o.patchedBy, layer.File)
	}
	for _, patch := range layer.patches() {
		if patch.Path == "" {
			continue
		}
		first := len(o.definitions)
		o.parse(layer.path(patch.Path))
		for i := first; i < len(o.definitions); i++ {
			o.definitions[i].isPatch = true
			if patch.Target != nil {
				o.definitions[i].name = ""
			}
		}
	}
	for i := start; i < len(o.definitions); i++ {
		o.definitions[i].layer = cmp.Or(o.definitions[i].layer, &layer)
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
	if listed := (listError{}); errors.As(err, &listed) {
		return listed.Position
	}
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
