package exposedapi

import (
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"

	"github.com/datapower-operator/datapower-operator/api/oda"
	"github.com/datapower-operator/datapower-operator/helm-operator/exposedapi/status"
	"github.com/datapower-operator/datapower-operator/internal/config"
)

// unenforced lists the policies of a routed API that its route does not enforce, each with the reason.
func unenforced(cr *unstructured.Unstructured, api oda.API, s config.APISettings) []string {
	if _, exposure := s.Route(api); exposure != oda.Routed {
		return nil
	}
	var out []string
	for _, p := range api.Policies {
		out = append(out, p.String())
	}
	return append(out, readCORS(cr).problems(s)...)
}

// isUnprotected reports whether an API is open although its route lacks a policy that would keep callers out. CORS does
// not count, because only browsers obey CORS. A route can serve even while the condition Routed is False.
func isUnprotected(in status.Input) bool {
	_, exposure := in.Settings.Route(in.API)
	isOpen := in.Route != "" && exposure == oda.Routed && !in.Settings.Closes(in.API)
	return isOpen && len(in.API.Policies) > 0
}
