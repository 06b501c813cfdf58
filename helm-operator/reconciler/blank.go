package reconciler

import (
	"context"

	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime/schema"

	"github.com/datapower-operator/datapower-operator/helm-operator/apply"
)

// isBlank reports whether an object has no content that a user's spec could make invalid.
// That is true for a ServiceAccount, and for a resource whose spec is empty. A first install creates such objects
// without a dry run.
func isBlank(u *unstructured.Unstructured) bool {
	spec, hasSpec := u.Object["spec"].(map[string]any)
	return (hasSpec && len(spec) == 0) || u.GroupVersionKind().GroupKind() == schema.GroupKind{Kind: "ServiceAccount"}
}

// writeBlank creates blank objects. It runs after all other objects have passed their dry runs, and before any of them
// is written. So if a quota or a policy refuses a blank object, only other blank objects can have been created.
func (q *request) writeBlank(ctx context.Context, w apply.Writer, c checked) ([]apply.Change, error) {
	var changes []apply.Change
	for _, u := range c.blank {
		change, err := w.Write(ctx, u, false)
		if err != nil {
			return changes, err
		}
		q.known.written = q.clock.Now()
		q.known.remember(change.Ref, c.digests[change.Ref], change.Metadata)
		changes = append(changes, change)
	}
	return changes, nil
}
