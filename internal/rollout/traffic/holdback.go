// SPDX-License-Identifier: Apache-2.0

package traffic

import (
	"reflect"
	"slices"

	"github.com/datapower-operator/datapower-operator/internal/service/expose"
)

// holdBack returns the wanted entries, but replaces each entry that waits by its predecessors among the former entries.
// Only an entry that isServed can be a predecessor, and an entry without a predecessor stays.
func holdBack(wanted, former []expose.Entry, waits, isServed func(expose.Entry) bool) (chosen []expose.Entry) {
	removed := filter(former, func(old expose.Entry) bool { return !slices.ContainsFunc(wanted, old.Overlaps) })
	predecessors := map[string][]expose.Entry{}
	successors := map[string][]expose.Entry{}
	for queue := filter(wanted, waits); len(queue) > 0; queue = queue[1:] {
		e := queue[0]
		if _, isDone := predecessors[e.Name]; isDone {
			continue
		}
		replaced := filter(former, e.Overlaps)
		if len(replaced) == 0 { // A new entry may be meant for the clients of any removed entry.
			replaced = removed
		}
		predecessors[e.Name] = filter(replaced, isServed)
		for _, old := range predecessors[e.Name] {
			successors[old.Name] = append(successors[old.Name], e)
			// The old entry keeps its name, its ports and its hosts. So each entry that wants one of them waits too.
			queue = append(queue, filter(wanted, old.Overlaps)...)
		}
	}
	for _, e := range wanted {
		if len(predecessors[e.Name]) == 0 {
			chosen = append(chosen, e)
		}
		for _, old := range predecessors[e.Name] {
			if !slices.ContainsFunc(chosen, func(other expose.Entry) bool { return other.Name == old.Name }) {
				chosen = append(chosen, withoutWithdrawn(old, successors[old.Name]))
			}
		}
	}
	return chosen
}

// withoutWithdrawn returns an edited entry without the Ingress and the route that nothing will replace. An entry that
// is replaced by a different one stays as a whole.
func withoutWithdrawn(old expose.Entry, successors []expose.Entry) expose.Entry {
	getsIngress := slices.ContainsFunc(successors, func(e expose.Entry) bool { return e.Ingress != nil })
	getsRoute := slices.ContainsFunc(successors, func(e expose.Entry) bool { return e.Route != nil })
	changesKind := (getsIngress && old.Ingress == nil) || (getsRoute && old.Route == nil)
	isReplaced := changesKind || !slices.ContainsFunc(successors, old.Overlaps)
	if !getsIngress && !isReplaced {
		old.Ingress = nil
	}
	if !getsRoute && !isReplaced {
		old.Route = nil
	}
	return old
}

// Follow returns the needs of an older revision after an edit of the desired revision. The older revision keeps the
// entries that were in effect just before the edit, so nothing returns that an earlier edit has ended. An edit that
// brings no new entry replaces nothing, so what that edit removes does not stay for the sake of a waiting entry.
// For example, a move from port 80 to 443 waits at the gate, and the user then removes port 9000. The older revision
// keeps port 80, and loses port 9000 at once.
func (n Needs) Follow(before, after Needs) Needs {
	isEdited := !reflect.DeepEqual(before.Entries, after.Entries) && !reflect.DeepEqual(n.Entries, after.Entries)
	if !isEdited || len(n.Entries) == 0 || len(before.Entries) == 0 {
		return n
	}
	served := filter(before.Entries, before.Serves)
	isNew := func(e expose.Entry) bool { return after.Serves(e) && !slices.ContainsFunc(served, e.Overlaps) }
	unpublished := expose.Entry{ServicePort: n.Entries[0].ServicePort}
	n.Entries = filter(entriesFor(n, before, nil), func(e expose.Entry) bool {
		isRemoved := slices.ContainsFunc(before.Entries, e.Overlaps) && !slices.ContainsFunc(after.Entries, e.Overlaps)
		return !isRemoved || slices.ContainsFunc(after.Entries, isNew)
	})
	if len(n.Entries) == 0 { // A Service needs a port while all other entries wait.
		n.Entries = []expose.Entry{unpublished}
	}
	return n
}

// filter returns a new slice with the items that match.
func filter[T any](items []T, matches func(T) bool) []T {
	return slices.DeleteFunc(slices.Clone(items), not(matches))
}

func not[T any](matches func(T) bool) func(T) bool {
	return func(item T) bool { return !matches(item) }
}
