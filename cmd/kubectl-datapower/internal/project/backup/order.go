// SPDX-License-Identifier: Apache-2.0

package backup

import "github.com/datapower-operator/datapower-operator/internal/gatewayconfig/importpackage"

// byNeed puts each export of a folder after those that define the objects which it needs. Otherwise the order stays.
// Exports that the user has named keep their order, because a later export replaces the objects of an earlier one.
func byNeed(exports []Export) []Export {
	// definedBy has the first export with each object.
	definedBy := map[string]int{}
	for i := len(exports) - 1; i >= 0; i-- {
		for _, o := range exports[i].Objects() {
			definedBy[o.Title()] = i
		}
	}
	var ordered []Export
	visited := make([]bool, len(exports))
	var visit func(i int)
	visit = func(i int) {
		if visited[i] {
			return
		}
		visited[i] = true
		for _, title := range needs(exports[i]) {
			if other, exists := definedBy[title]; exists && exports[i].isFound && exports[other].isFound {
				visit(other)
			}
		}
		ordered = append(ordered, exports[i])
	}
	for i := range exports {
		visit(i)
	}
	return ordered
}

// needs returns the titles of the objects that an export uses but does not have.
func needs(e Export) (titles []string) {
	own := map[string]bool{}
	for _, o := range e.Objects() {
		own[o.Title()] = true
	}
	for _, o := range e.Objects() {
		for _, r := range importpackage.References(o) {
			if !own[r.Title()] {
				titles = append(titles, r.Title())
			}
		}
	}
	return titles
}
