// SPDX-License-Identifier: Apache-2.0

package histories

import (
	"fmt"
	"maps"
	"slices"
	"strconv"
	"strings"
)

// option is a part of a shape that is on or off.
type option struct {
	name string
	on   *bool
}

func (s *Shape) options() []option {
	return []option{
		{"gate", &s.Gate}, {"peering", &s.Peering}, {"volumes", &s.Volumes}, {"ordered", &s.OrderedReady},
		{"exposed", &s.Exposed}, {"restricted", &s.Restricted}, {"requests", &s.Requests},
		{"ingress", &s.Ingress}, {"route", &s.Route}, {"wrong-start", &s.WrongStart}, {"surge", &s.Surge},
		{"held", &s.Held}, {"site-gate", &s.SiteGate}, {"node-ports", &s.NodePorts},
		{"soak", &s.Soak}, {"supervised", &s.Supervised},
	}
}

// String returns the history on one line, such as "replicas=3 gate: bad-file/pod delete-pod=0/quiet".
func (h History) String() string {
	text := fmt.Sprintf("replicas=%d", h.Shape.Replicas)
	for _, option := range h.Shape.options() {
		if *option.on {
			text += " " + option.name
		}
	}
	if h.Shape.Manual() {
		text += fmt.Sprintf(" partition=%d", h.Shape.Partition)
	}
	words := []string{text + ":"}
	for _, event := range h.Events {
		words = append(words, event.String())
	}
	return strings.Join(words, " ")
}

// String returns the event as one word, such as "scale=2/quiet".
func (e Event) String() string {
	if e.Kind.hasNumber() {
		return fmt.Sprintf("%s=%d/%s", e.Kind, e.Number, e.Wait)
	}
	if e.Subject != "" {
		return fmt.Sprintf("%s=%s/%s", e.Kind, e.Subject, e.Wait)
	}
	return fmt.Sprintf("%s/%s", e.Kind, e.Wait)
}

func (k Kind) hasNumber() bool {
	return k == Scale || k == OutsideScale || k == DeletePod || k == EvictPod
}

// Parse reads what [History.String] prints.
func Parse(text string) (History, error) {
	shape, events, found := strings.Cut(text, ":")
	if !found {
		return History{}, fmt.Errorf("the history %q has no colon: write it as \"replicas=2 gate: undo/quiet\"", text)
	}
	var h History
	for word := range strings.FieldsSeq(shape) {
		if !h.Shape.set(word) {
			return History{}, fmt.Errorf("%q is not part of a shape: use replicas=N, partition=N, surge, held, "+
				"gate, site-gate, peering, volumes, ordered, exposed, node-ports, restricted, requests, ingress, "+
				"route, soak, supervised or wrong-start", word)
		}
	}
	if h.Shape.Replicas == 0 {
		return History{}, fmt.Errorf("the shape %q has no gateway: add replicas=N", shape)
	}
	for word := range strings.FieldsSeq(events) {
		event, err := parseEvent(word)
		if err != nil {
			return History{}, err
		}
		h.Events = append(h.Events, event)
	}
	return h, nil
}

// set applies one word of a shape's text form, and reports whether the word is valid.
func (s *Shape) set(word string) bool {
	for _, option := range s.options() {
		if option.name == word {
			*option.on = true
			return true
		}
	}
	name, digits, _ := strings.Cut(word, "=")
	field := map[string]*int{"replicas": &s.Replicas, "partition": &s.Partition}[name]
	number, valid := parseNumber(digits)
	if field == nil || !valid {
		return false
	}
	*field = number
	return true
}

func parseEvent(word string) (Event, error) {
	action, wait, _ := strings.Cut(word, "/")
	kind, digits, hasNumber := strings.Cut(action, "=")
	number, valid := parseNumber(digits)
	event := Event{Kind: Kind(kind), Number: number, Wait: Wait(wait)}
	subjects := event.Kind.subjects()
	if subjects != nil || event.Kind.editsDoor() {
		event.Subject, hasNumber = digits, false
	}
	waits := []Wait{NoWait, Briefly, UntilPod, UntilReady, UntilQuiet}
	switch {
	case !slices.Contains(Kinds(), event.Kind):
		return Event{}, fmt.Errorf("the event %q is unknown: use one of %v", word, Kinds())
	case !slices.Contains(waits, event.Wait):
		return Event{}, fmt.Errorf("the event %q has no known wait: end it with a slash and one of %v", word, waits)
	case subjects != nil && !slices.Contains(subjects, event.Subject):
		return Event{}, fmt.Errorf("the event %q needs an equals sign and one of %v", word, subjects)
	case event.Kind.editsDoor() && !areDoorEdits(event.Subject):
		return Event{}, fmt.Errorf("the event %q needs an equals sign and up to %d of %v, joined by plus signs",
			word, maxDoorEdits, slices.Sorted(maps.Keys(doorEdits)))
	case event.Kind.hasNumber() && !valid:
		return Event{}, fmt.Errorf("the event %q needs a number from 0 to %d, as in %s=1", word, MaxReplicas, kind)
	case !event.Kind.hasNumber() && hasNumber:
		return Event{}, fmt.Errorf("the event %q takes no number: remove it", word)
	}
	return event, nil
}

func parseNumber(digits string) (number int, valid bool) {
	number, err := strconv.Atoi(digits)
	return number, err == nil && number >= 0 && number <= MaxReplicas
}
