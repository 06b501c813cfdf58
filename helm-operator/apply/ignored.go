package apply

import (
	"slices"
	"strconv"
	"strings"

	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"

	"github.com/datapower-operator/datapower-operator/internal/config"
)

// Ignored are fields of rendered objects that the operator sets at creation and never changes afterwards.
type Ignored []config.IgnoreRule

func (rules Ignored) pointers(kind string) []string {
	var out []string
	for _, r := range rules {
		if r.Kind == "*" || r.Kind == kind {
			out = append(out, r.Paths...)
		}
	}
	return out
}

// Covers reports whether a rule ignores the field at a JSON pointer.
func (rules Ignored) Covers(kind, pointer string) bool {
	return slices.ContainsFunc(rules.pointers(kind), func(p string) bool {
		rule, steps := strings.Split(p, "/"), strings.Split(pointer, "/")
		return slices.EqualFunc(rule, steps[:min(len(steps), len(rule))], func(r, step string) bool { return r == step || r == "*" })
	})
}

// keepLive copies the live value of each ignored field into desired, or removes the field if the live object lacks it.
// In an ignored map it changes only the fields that desired has, because the operator must not own fields that the
// chart does not render.
func (rules Ignored) keepLive(desired, live *unstructured.Unstructured) {
	for _, pointer := range rules.pointers(desired.GetKind()) {
		keepPath(desired.Object, live.Object, stepsOf(pointer))
	}
}

var unescapeStep = strings.NewReplacer("~1", "/", "~0", "~")

// stepsOf returns the keys of a JSON pointer.
func stepsOf(pointer string) []string {
	steps := strings.Split(pointer[1:], "/")
	for i, s := range steps {
		steps[i] = unescapeStep.Replace(s)
	}
	return steps
}

// keepPath keeps the live value at a path. The step "*" stands for each item that both lists have.
func keepPath(desired, live any, steps []string) {
	parents, last := steps[:len(steps)-1], steps[len(steps)-1]
	if at := slices.Index(parents, "*"); at >= 0 {
		items, _ := walk(desired, steps[:at]).([]any)
		liveItems, _ := walk(live, steps[:at]).([]any)
		for i := range min(len(items), len(liveItems)) {
			keepPath(items[i], liveItems[i], steps[at+1:])
		}
		return
	}
	if into, ok := walk(desired, parents).(map[string]any); ok && into[last] != nil {
		from, _ := walk(live, parents).(map[string]any)
		keepField(into, from, last)
	}
}

func keepField(into, from map[string]any, field string) {
	inner, isMap := into[field].(map[string]any)
	liveInner, liveIsMap := from[field].(map[string]any)
	switch {
	case isMap && liveIsMap:
		for k := range inner {
			keepField(inner, liveInner, k)
		}
	case from[field] == nil:
		delete(into, field)
	default:
		into[field] = from[field]
	}
}

func walk(current any, steps []string) any {
	for _, s := range steps {
		switch c := current.(type) {
		case map[string]any:
			current = c[s]
		case []any:
			i, err := strconv.Atoi(s)
			if err != nil || i < 0 || i >= len(c) {
				return nil
			}
			current = c[i]
		default:
			return nil
		}
	}
	return current
}
