package reconciler

import (
	"context"
	"fmt"
	"path"
	"slices"
	"strings"

	"helm.sh/helm/v3/pkg/chartutil"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"

	"github.com/datapower-operator/datapower-operator/api/datapower"
	"github.com/datapower-operator/datapower-operator/helm-operator/reconciler/values"
	"github.com/datapower-operator/datapower-operator/helm-operator/render"
)

// desired collects everything that the chart depends on. missing names the kinds that the API server does not serve;
// the chart leaves them out.
func (q *request) desired(ctx context.Context) (desired render.Request, missing string, err error) {
	if err := q.ensureGenerated(ctx); err != nil {
		return desired, "", err
	}
	fromCluster, err := q.source.Values(ctx, q.cr, q.known.references)
	if err != nil {
		return desired, "", err
	}
	if fromCluster != nil {
		fromCluster = map[string]any{values.Key: fromCluster}
	}
	spec, _, err := unstructured.NestedMap(q.cr.Object, "spec")
	if err != nil {
		return desired, "", fmt.Errorf("read spec: %w", err)
	}
	if fromCluster != nil {
		delete(spec, values.Key) // A CRD without a schema would let users supply the operator's values.
	}
	desired = render.Request{Name: q.cr.GetName(), Namespace: q.cr.GetNamespace()}
	if desired.Values, err = q.overrides.Merge(spec, fromCluster); err != nil {
		return desired, "", &values.BlockedError{Reason: datapower.ReasonValuesError, Message: err.Error()}
	}
	if desired.Capabilities, err = q.discovery.Get(); err != nil {
		return desired, "", err
	}
	missing, err = q.missingKinds(desired.Capabilities.APIVersions)
	return desired, missing, err
}

// missingKinds describes the required kinds that the API server does not serve, "" when it serves all.
func (q *request) missingKinds(served chartutil.VersionSet) (string, error) {
	requirer, ok := q.source.(values.KindRequirer)
	if !ok {
		return "", nil
	}
	required, err := requirer.RequiredKinds(q.cr)
	if err != nil {
		return "", err
	}
	var missing []string
	for _, n := range required {
		if !slices.ContainsFunc(n.Versions, func(v string) bool { return served.Has(path.Join(n.Group, v, n.Kind)) }) {
			missing = append(missing, fmt.Sprintf("%s (CustomResourceDefinition %s, version %s)",
				n.Kind, n.CRD, strings.Join(n.Versions, " or ")))
		}
	}
	if len(missing) == 0 {
		return "", nil
	}
	return fmt.Sprintf("the API server does not serve %s: install the CRD; all other objects are deployed",
		strings.Join(missing, ", ")), nil
}
