// SPDX-License-Identifier: Apache-2.0

package manifest

import (
	"bytes"
	"cmp"
	"fmt"
	"maps"
	"os"
	"slices"
	"strconv"
	"strings"

	"go.yaml.in/yaml/v3"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
)

// This file chooses the definition from which a value of an object comes. A base and its overlays define objects of
// the same name, so a definition counts only if it has the object's value.

// keyFields are the fields in which ConfigMaps and Secrets have their keys.
var keyFields = []string{"data", "binaryData", "stringData"}

type objectKey struct {
	object *unstructured.Unstructured
	key    string
}

// candidates returns the definitions that may be the object's, and the patches that may change the object. The most
// likely one comes first. The longest part of the object's name wins, because Kustomize adds prefixes and suffixes.
// The files of generators count only if they have the key, which may be empty.
func (o Object) candidates(key string) (whole, patches []definition) {
	kind := o.GetKind()
	name := o.GetName()
	for _, at := range slices.Backward(o.origin.definitionsFor(key)) {
		switch d := o.origin.definitions[at]; {
		case d.kind != kind, !strings.Contains(name, d.name):
		case d.isPatch:
			patches = append(patches, d)
		default:
			whole = append(whole, d)
		}
	}
	distance := func(d definition) int {
		if d.namespace == o.GetNamespace() || d.key != "" {
			return 0
		}
		return 1
	}
	slices.SortStableFunc(whole, func(a, b definition) int {
		return cmp.Or(len(b.name)-len(a.name), distance(a)-distance(b))
	})
	return whole, patches
}

// definitionsFor returns the indexes of all documents, and of the files that generators list for a key, in order.
func (o *origin) definitionsFor(key string) []int {
	if o.byKey == nil {
		o.parse(o.source)
		o.byKey = map[string][]int{}
		for at, d := range o.definitions {
			if d.node != nil {
				o.documents = append(o.documents, at)
			} else if d.key != "" {
				o.byKey[d.key] = append(o.byKey[d.key], at)
			}
		}
	}
	indexes := slices.Concat(o.documents, o.byKey[key])
	slices.Sort(indexes)
	return indexes
}

// choose returns the first definition that has a value. Without patches, the most likely definition is good enough.
func (o *origin) choose(candidates []definition, hasValue func(definition) bool) definition {
	if at := slices.IndexFunc(candidates, hasValue); at >= 0 {
		return candidates[at]
	}
	if len(o.patchedBy) == 0 && len(candidates) > 0 {
		return candidates[0]
	}
	return definition{}
}

// findField returns the document that gives a field its value, or that lacks the field as the object does.
func (o Object) findField(steps []string) definition {
	whole, patches := o.candidates("")
	if len(steps) == 0 {
		return o.origin.choose(whole, func(definition) bool { return true })
	}
	value, depth := valueAt(o.Object, steps)
	if depth < len(steps) {
		return o.origin.choose(slices.Concat(whole, patches), func(d definition) bool {
			_, ownDepth := valueAt(decodeNode(d.node), steps)
			return ownDepth == depth
		})
	}
	return o.origin.choose(slices.Concat(patches, whole), func(d definition) bool {
		written, ownDepth := valueAt(decodeNode(d.node), steps)
		return ownDepth == depth && o.origin.isBuiltFrom(value, written)
	})
}

// findKey returns the file or the document that gives a key of a ConfigMap or Secret its content.
func (o Object) findKey(key string) definition {
	id := objectKey{o.Unstructured, key}
	if known, isKnown := o.origin.keys[id]; isKnown {
		return known
	}
	whole, patches := o.candidates(key)
	built, hasKey := o.contentOf(key)
	found := o.origin.choose(slices.Concat(patches, whole), func(d definition) bool {
		switch {
		case !hasKey:
			return !d.isPatch
		case d.node == nil:
			content, err := os.ReadFile(d.file)
			return err == nil && bytes.Equal(content, built)
		}
		return slices.ContainsFunc(keyFields, func(field string) bool {
			_, written := descend(d.node, field, key)
			value, _ := valueAt(o.Object, []string{field, key})
			return written != nil && written.Value == value
		})
	})
	if o.origin.keys == nil {
		o.origin.keys = map[objectKey]definition{}
	}
	o.origin.keys[id] = found
	return found
}

// isBuiltFrom reports whether a value of an object equals a written value, except for names that Kustomize extends.
func (o *origin) isBuiltFrom(value, written any) bool {
	switch value := value.(type) {
	case map[string]any:
		fields, isMap := written.(map[string]any)
		return isMap && maps.EqualFunc(value, fields, o.isBuiltFrom)
	case []any:
		items, isList := written.([]any)
		return isList && slices.EqualFunc(value, items, o.isBuiltFrom)
	}
	built := fmt.Sprint(value)
	text := fmt.Sprint(written)
	isName := func(d definition) bool { return d.name != "" && d.name == text }
	return built == text || strings.Contains(built, text) && slices.ContainsFunc(o.definitions, isName)
}

// decodeNode returns nil for a document that cannot be decoded.
func decodeNode(node *yaml.Node) (value any) {
	_ = node.Decode(&value)
	return value
}

// valueAt follows keys and indexes. It returns how many steps exist, and the value if all steps exist.
func valueAt(value any, steps []string) (found any, depth int) {
	for depth, step := range steps {
		fields, _ := value.(map[string]any)
		items, _ := value.([]any)
		index, err := strconv.ParseUint(step, 10, 31)
		value = fields[step]
		if err == nil && int(index) < len(items) {
			value = items[index]
		}
		if value == nil {
			return nil, depth
		}
	}
	return value, len(steps)
}
