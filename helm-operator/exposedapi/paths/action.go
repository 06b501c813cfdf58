package paths

import (
	"crypto/sha256"
	"fmt"
	"maps"
	"strings"
)

// action identifies what a rule does with a request: its destination and its policies.
type action struct {
	// whole covers all fields. The other members only explain a difference.
	whole, cors   [sha256.Size]byte
	service, port string
	isRefusal     bool
}

// actionOf includes the namespace, because Istio resolves the name of a destination in it.
func actionOf(r rule, namespace string) action {
	rest := maps.Clone(r.fields)
	delete(rest, "match")
	delete(rest, "name")
	service, port, _ := strings.Cut(r.target, ":")
	if !strings.Contains(service, ".") {
		service += "." + namespace
	}
	service, _, _ = strings.Cut(service, ".svc.")
	return action{
		whole:   sha256.Sum256(fmt.Appendf(nil, "%s %#v", namespace, rest)), // fmt sorts the keys of maps.
		cors:    sha256.Sum256(fmt.Appendf(nil, "%#v", r.fields["corsPolicy"])),
		service: service, port: port, isRefusal: r.isRefusal,
	}
}

// difference names the parts in which two actions differ. It returns "" for equal actions.
func (a action) difference(other action) string {
	if a.isRefusal != other.isRefusal {
		return "whether the path is closed"
	}
	var parts []string
	if a.service != other.service {
		parts = append(parts, "the Service")
	}
	if a.port != other.port {
		parts = append(parts, "the port")
	}
	if a.cors != other.cors {
		parts = append(parts, "the CORS policy")
	}
	if len(parts) == 0 && a != other {
		return "other fields"
	}
	return strings.Join(parts, " and ")
}
