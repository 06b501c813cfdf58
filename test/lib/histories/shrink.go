// SPDX-License-Identifier: Apache-2.0

package histories

import (
	"slices"
	"strings"
)

// Shrink returns a simpler history that still fails. It takes one simplification at a time and keeps it if the history
// then fails. It ends when no simplification is left, or when it has called fails budget times.
func Shrink(h History, budget int, fails func(History) bool) History {
	tried := map[string]bool{}
	for shrunk := true; shrunk; {
		shrunk = false
		// After a success, the same index names the next simplification. That saves runs, which can take a minute each.
		for i, candidates := 0, simpler(h); i < len(candidates) && len(tried) < budget; {
			text := candidates[i].String()
			if tried[text] {
				i++
				continue
			}
			tried[text] = true
			if fails(candidates[i]) {
				h, candidates, shrunk = candidates[i], simpler(candidates[i]), true
			}
		}
	}
	return h
}

// simpler returns the histories that are one step simpler than h. Those with fewer events come first.
func simpler(h History) []History {
	var out []History
	for i := range slices.Backward(h.Events) {
		out = append(out, History{Shape: h.Shape, Events: slices.Delete(slices.Clone(h.Events), i, i+1)})
	}
	out = append(out, withFewerEdits(h)...)
	for _, shape := range simplerShapes(h.Shape) {
		out = append(out, History{Shape: shape, Events: h.Events})
	}
	// A history that waits until all is quiet depends least on timing, so its replay is the most reliable.
	for i, event := range h.Events {
		if event.Wait != UntilQuiet {
			events := slices.Clone(h.Events)
			events[i].Wait = UntilQuiet
			out = append(out, History{Shape: h.Shape, Events: events})
		}
	}
	return out
}

// withFewerEdits returns the histories in which an event lacks one of its several edits of the front door.
func withFewerEdits(h History) (out []History) {
	for i, event := range h.Events {
		edits := strings.Split(event.Subject, "+")
		if len(edits) == 1 {
			continue
		}
		for j := range edits {
			events := slices.Clone(h.Events)
			events[i].Subject = strings.Join(slices.Delete(slices.Clone(edits), j, j+1), "+")
			out = append(out, History{Shape: h.Shape, Events: events})
		}
	}
	return out
}

func simplerShapes(s Shape) []Shape {
	var out []Shape
	for i, option := range s.options() {
		if *option.on {
			without := s
			*without.options()[i].on = false
			out = append(out, without)
		}
	}
	if s.Manual() {
		automatic := s
		automatic.Partition = 0
		out = append(out, automatic)
	}
	if s.Replicas > s.Partition+1 {
		s.Replicas--
		out = append(out, s)
	}
	return out
}
