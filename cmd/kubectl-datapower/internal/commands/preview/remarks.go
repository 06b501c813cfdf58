// SPDX-License-Identifier: Apache-2.0

package preview

import (
	"fmt"
	"maps"
	"slices"
	"strings"
	"sync"

	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/util/sets"

	"github.com/datapower-operator/datapower-operator/cmd/kubectl-datapower/internal/project/manifest"
)

// remarks collects what a plan has assumed, and what it has not checked. Several workers can use it at once.
type remarks struct {
	mutex                sync.Mutex
	assumptions, skipped sets.Set[string]
	// covered has the objects of the files that a row or a remark accounts for.
	covered sets.Set[fileKey]
}

type fileKey struct{ kind, namespace, name string }

func keyOf(file *unstructured.Unstructured) fileKey {
	return fileKey{file.GetKind(), file.GetNamespace(), file.GetName()}
}

func (k fileKey) String() string { return k.kind + " " + k.namespace + "/" + k.name }

func newRemarks() *remarks {
	return &remarks{assumptions: sets.New[string](), skipped: sets.New[string](), covered: sets.New[fileKey]()}
}

func (r *remarks) clone() *remarks {
	return &remarks{assumptions: r.assumptions.Clone(), skipped: r.skipped.Clone(), covered: r.covered.Clone()}
}

// assume notes an assumption, unless the text is empty.
func (r *remarks) assume(text string) {
	r.mutex.Lock()
	defer r.mutex.Unlock()
	if text != "" {
		r.assumptions.Insert(text)
	}
}

func (r *remarks) skip(format string, args ...any) {
	r.mutex.Lock()
	defer r.mutex.Unlock()
	r.skipped.Insert(fmt.Sprintf(format, args...))
}

// cover notes that the plan accounts for an object. The user may have written that object without a namespace.
func (r *remarks) cover(file *unstructured.Unstructured) {
	r.mutex.Lock()
	defer r.mutex.Unlock()
	r.covered.Insert(keyOf(file), fileKey{kind: file.GetKind(), name: file.GetName()})
}

func (r *remarks) covers(file manifest.Object) bool { return r.covered.Has(keyOf(file.Unstructured)) }

// others returns the [Title] of each object that the plan does not check, apart from the Namespaces and the encrypted
// objects. Call it after all workers have ended.
func (r *remarks) others(files []manifest.Object) (titles []string) {
	for _, file := range files {
		if !r.covers(file) && file.GetKind() != "Namespace" && !isEncrypted(file.Unstructured) {
			titles = append(titles, Title(file.Unstructured))
		}
	}
	return titles
}

// Title returns the kind and the name of an object.
func Title(object *unstructured.Unstructured) string {
	return object.GetKind() + " " + object.GetName()
}

// unchecked names what was skipped, and counts the other objects of the files. Call it after all workers have ended.
func (r *remarks) unchecked(files []manifest.Object) []string {
	lines := sets.List(r.skipped)
	counts := map[string]int{}
	for _, file := range files {
		if isEncrypted(file.Unstructured) {
			lines = append(lines, file.GetKind()+" "+file.GetName()+", because SOPS has encrypted it")
		} else if !r.covers(file) {
			counts[file.GetKind()]++
		}
	}
	var kinds []string
	for _, kind := range slices.Sorted(maps.Keys(counts)) {
		kinds = append(kinds, fmt.Sprint(kind, ": ", counts[kind]))
	}
	if len(kinds) > 0 {
		lines = append(lines, "other objects in the files ("+strings.Join(kinds, ", ")+")")
	}
	return lines
}
