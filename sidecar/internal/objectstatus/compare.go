// Package objectstatus finds the objects that a change took down. It reads the status provider ObjectStatus of an updated
// gateway and of an old one at the same time, so no baseline is stored and the outage of a back end cancels out.
// [PortCheck] finds the ports that a change closed in the same way.
package objectstatus

import (
	"cmp"
	"path"
	"slices"
	"strings"

	"github.com/datapower-operator/datapower-operator/api/datapower/v1beta3"
)

// Key identifies an object of a gateway.
type Key struct{ Domain, Class, Name string }

// Finding is an object that a change took down.
type Finding struct {
	Key
	Error string
}

// compare returns the objects that are worse off than on the old gateway. old is nil without such a gateway. declared
// reports whether the new configuration still has an object.
func compare(updated, old objects, declared func(Key) bool) []Finding {
	var found []Finding
	serviceRemoved := false
	for key, was := range old {
		switch is, exists := updated[key]; {
		case !was.up || is.enabled:
		case !exists && declared(key):
			found = append(found, Finding{key, errorNotCreated})
		case strings.HasSuffix(key.Class, "Gateway"), strings.HasSuffix(key.Class, "Service"):
			serviceRemoved = true
		}
	}
	var silent []Finding
	for key, is := range updated {
		switch result := judge(is, old[key]); {
		case result == downWithError:
			found = append(found, Finding{key, cmp.Or(is.text, is.code)})
		case serviceRemoved && strings.HasSuffix(key.Class, "Handler"): // it stops listening with its service
		case result == downWithoutError:
			silent = append(silent, Finding{key, cmp.Or(is.text, errorNone)})
		}
	}
	byName := func(a, b Finding) int { return cmp.Or(cmp.Compare(a.Class, b.Class), cmp.Compare(a.Name, b.Name)) }
	slices.SortFunc(found, byName)
	slices.SortFunc(silent, byName)
	return causesFirst(append(found, silent...))
}

// ignored reports whether an entry of spec.rolloutGate.ignore selects an object.
func ignored(rules []v1beta3.IgnoredObject, key Key) bool {
	return slices.ContainsFunc(rules, func(rule v1beta3.IgnoredObject) bool {
		return matches(rule.Domain, key.Domain) && matches(rule.Class, key.Class) && matches(rule.Name, key.Name)
	})
}

// literal escapes all that [path.Match] interprets, except "*".
var literal = strings.NewReplacer("\\", "\\\\", "[", "\\[", "?", "\\?")

func matches(pattern, name string) bool {
	matched, _ := path.Match(literal.Replace(cmp.Or(pattern, "*")), name) // an escaped pattern is valid
	return matched
}
