package apply

import (
	"slices"
	"strings"

	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"

	"github.com/datapower-operator/datapower-operator/helm-operator/apply/driftrule"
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
	suspended := driftrule.TakeSuspended(desired)
	if desired.GetKind() == virtualService && rules.pointIntoHTTPRules() {
		live = withPairedRules(desired, live)
	}
	for _, pointer := range rules.pointers(desired.GetKind()) {
		if !slices.Contains(suspended, pointer) {
			driftrule.Keep(desired.Object, live.Object, pointer)
		}
	}
}
