package manager

import (
	"errors"
	"fmt"
	"slices"
	"strings"

	"k8s.io/apimachinery/pkg/util/validation"
	"sigs.k8s.io/controller-runtime/pkg/cache"
)

// WatchNamespaceVariable is the environment variable with the watched namespaces. It has the format of the Operator SDK
// and of OLM's downward API: empty for all namespaces, else a comma-separated list.
const WatchNamespaceVariable = "WATCH_NAMESPACE"

// ErrInvalidNamespace is returned by [ParseNamespaces] for an invalid name.
var ErrInvalidNamespace = errors.New("not a namespace name")

// ParseNamespaces parses the value of [WatchNamespaceVariable]. The result is sorted and has no duplicates; nil means
// all namespaces. Blanks around entries and empty entries are ignored. It returns [ErrInvalidNamespace] when an entry
// is not a DNS label.
func ParseNamespaces(value string) ([]string, error) {
	var names []string
	for entry := range strings.SplitSeq(value, ",") {
		name := strings.TrimSpace(entry)
		if name == "" {
			continue
		}
		if problems := validation.IsDNS1123Label(name); len(problems) > 0 {
			return nil, fmt.Errorf("%w: %q: %s", ErrInvalidNamespace, name, strings.Join(problems, "; "))
		}
		names = append(names, name)
	}
	slices.Sort(names)
	return slices.Compact(names), nil
}

// CacheNamespaces returns the watched namespaces as controller-runtime's cache option: nil for all.
func CacheNamespaces(names []string) map[string]cache.Config {
	if len(names) == 0 {
		return nil
	}
	configs := make(map[string]cache.Config, len(names))
	for _, name := range names {
		configs[name] = cache.Config{}
	}
	return configs
}
