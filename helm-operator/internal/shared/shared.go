// SPDX-License-Identifier: Apache-2.0

// Package shared interns the values that stay in memory for each service, so that equal values are stored once. Most
// labels, field names, defaults and conditions are the same in all services.
//
// A result may be part of many objects, so callers must not modify a result. No function modifies a map or a list of
// its argument, so an object may be interned twice.
package shared

import (
	"hash/maphash"
	"maps"
	"reflect"
	"slices"
	"sync"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
)

const (
	// maxTableSize bounds the bytes that the table keeps alive. A full table is emptied. Frequent values are then
	// stored once more, which costs little.
	maxTableSize = 2 << 20
	// entrySize estimates the bytes of an entry of the table, a map or a list. mapSize is that of the smallest map.
	entrySize = 48
	mapSize   = 300
)

var seed = maphash.MakeSeed()

// table has recent values by their hash. The items of a map or a list are entries too, so size counts each item once.
var table = struct {
	sync.Mutex
	values map[uint64]any
	size   int
}{values: map[uint64]any{}}

// entry is a value with its hash, and with its estimated bytes without those of its parts.
type entry struct {
	value any
	hash  uint64
	size  int
}

// JSON returns a value that equals a decoded JSON value or a map[string]string.
func JSON[T any](value T) T {
	table.Lock()
	defer table.Unlock()
	interned, _ := intern(value).value.(T) // Only nil has no type.
	if table.size > maxTableSize {
		table.values, table.size = map[uint64]any{}, 0
	}
	return interned
}

// Metadata interns the labels and the annotations of an object, and the texts that other objects have too. Callers
// must not modify those two maps afterwards.
func Metadata(m *metav1.ObjectMeta) {
	m.Namespace, m.Labels, m.Annotations = JSON(m.Namespace), JSON(m.Labels), JSON(m.Annotations)
	m.OwnerReferences = slices.Clone(m.OwnerReferences)
	for i := range m.OwnerReferences {
		owner := &m.OwnerReferences[i]
		owner.APIVersion, owner.Kind, owner.Name = JSON(owner.APIVersion), JSON(owner.Kind), JSON(owner.Name)
	}
}

// Object interns the fields of an object. Its top level and the top level of its metadata may still be changed.
func Object(u *unstructured.Unstructured) {
	u.Object = maps.Clone(JSON(u.Object))
	if metadata, isSet := u.Object["metadata"].(map[string]any); isSet {
		u.Object["metadata"] = maps.Clone(metadata)
	}
}

// intern returns the value of the table that equals a value. It adds a copy if the table has none.
func intern(value any) entry {
	e := entry{value: value, size: entrySize}
	switch v := value.(type) {
	case string:
		e.hash, e.size = maphash.String(seed, v), entrySize+len(v)
	case map[string]any:
		e.value = internFields(&e, v)
	case map[string]string:
		e.value = internFields(&e, v)
	case []any:
		items := slices.Clone(v)
		for i := range items {
			item := intern(items[i])
			items[i] = item.value
			e.add(uint64(i), item)
		}
		e.value = items
	case bool, int64, float64:
		e.hash = maphash.Comparable(seed, value)
	default:
		return e
	}
	if known, isKnown := table.values[e.hash]; isKnown && equal(known, e.value) {
		e.value = known
		return e
	}
	table.values[e.hash] = e.value
	table.size += e.size
	return e
}

func internFields[T any](e *entry, fields map[string]T) map[string]T {
	if fields == nil {
		return nil
	}
	e.hash, e.size = maphash.Comparable(seed, reflect.TypeFor[T]()), mapSize
	interned := make(map[string]T, len(fields))
	for name, value := range fields {
		key, field := intern(name), intern(value)
		name, _ = key.value.(string)
		interned[name], _ = field.value.(T)
		e.add(key.hash, field)
	}
	return interned
}

// add includes a part of a map or a list. The order of the calls does not matter.
func (e *entry) add(position uint64, part entry) {
	e.hash += maphash.Comparable(seed, [2]uint64{position, part.hash})
	e.size += entrySize
}

// equal compares two values whose parts are interned. Equal parts are identical, so only one level is compared.
func equal(a, b any) bool {
	switch a := a.(type) {
	case map[string]any:
		b, isMap := b.(map[string]any)
		return isMap && (a == nil) == (b == nil) && maps.EqualFunc(a, b, identical)
	case map[string]string:
		b, isMap := b.(map[string]string)
		return isMap && (a == nil) == (b == nil) && maps.Equal(a, b)
	case []any:
		b, isList := b.([]any)
		return isList && (a == nil) == (b == nil) && slices.EqualFunc(a, b, identical)
	}
	return identical(a, b)
}

// identical reports whether two values are the same map, the same list, or equal scalars.
func identical(a, b any) bool {
	switch a.(type) {
	case string, bool, int64, float64, nil:
		return a == b
	case map[string]any, map[string]string, []any:
		x, y := reflect.ValueOf(a), reflect.ValueOf(b)
		return reflect.TypeOf(a) == reflect.TypeOf(b) && x.Pointer() == y.Pointer() && x.Len() == y.Len()
	}
	return false
}
