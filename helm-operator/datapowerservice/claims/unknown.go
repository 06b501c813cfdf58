// SPDX-License-Identifier: Apache-2.0

package claims

import (
	"context"
	"fmt"
	"slices"
	"strings"

	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/runtime/schema"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/datapower-operator/datapower-operator/api/datapower"
	"github.com/datapower-operator/datapower-operator/helm-operator/kind"
	"github.com/datapower-operator/datapower-operator/internal/rollout/rolloutrecord"
)

// Unknown says which paths would start with empty volumes, although PVCs may have their data. Only a person knows which
// PVC belongs to which path. Either both lists are empty, or neither is.
type Unknown struct {
	// Paths have no PVC.
	Paths []string
	// Candidates are the PVCs of the first gateway that no path uses.
	Candidates []string
}

// UnknownVolumes compares the persistent paths of a service without a record with all PVCs of its namespace. It asks
// live only about a PVC whose name would also fit a longer name of a service.
func UnknownVolumes(
	ctx context.Context, live client.Reader, service client.ObjectKey, paths []string,
	claims []metav1.PartialObjectMetadata,
) (found Unknown, _ error) {
	list := func() ([]metav1.PartialObjectMetadata, error) { return claims, nil }
	names, _ := NamesOf(service.Name, paths, rolloutrecord.Record{}, list) // The chart's values report a contradiction.
	used := map[string]bool{}
	for _, path := range paths {
		template := names.Of(path)
		used[template] = true
		isOfPath := func(claim metav1.PartialObjectMetadata) bool {
			return TemplateOf(claim.Name, service.Name) == template
		}
		if !slices.ContainsFunc(claims, isOfPath) {
			found.Paths = append(found.Paths, path)
		}
	}
	if len(found.Paths) == 0 {
		return Unknown{}, nil
	}
	for _, claim := range claims {
		template := TemplateOf(claim.Name, service.Name)
		isOfFirstPod := isVolumeName(template) && strings.HasSuffix(claim.Name, "-0")
		if !isOfFirstPod || used[template] || !isUnassigned(&claim, service.Name) {
			continue
		}
		isOfOther, err := fitsLongerName(ctx, live, service, template)
		if err != nil {
			return Unknown{}, err
		}
		if !isOfOther {
			found.Candidates = append(found.Candidates, claim.Name)
		}
	}
	if len(found.Candidates) == 0 {
		return Unknown{}, nil
	}
	slices.Sort(found.Candidates)
	return found, nil
}

// isUnassigned reports whether nothing says what a PVC is for. With the service's label and a default name, the PVC is
// that of a removed entry of spec.storage. With that label and another name, the PVC has lost its mark.
func isUnassigned(claim metav1.Object, service string) bool {
	if claim.GetLabels()[datapower.StorageLabel] != "" || claim.GetDeletionTimestamp() != nil {
		return false
	}
	owner := claim.GetLabels()[datapower.ServiceLabel]
	return owner == "" || (owner == service && !claimName.MatchString(claim.GetName()))
}

// fitsLongerName reports whether a service or a StatefulSet exists whose name begins within a claim template. The PVC
// data-shop-gw-0 fits both gw and shop-gw. The cache has no StatefulSets of others.
func fitsLongerName(ctx context.Context, live client.Reader, service client.ObjectKey, template string) (bool, error) {
	for _, start, found := strings.Cut(template, "-"); found; _, start, found = strings.Cut(start, "-") {
		key := client.ObjectKey{Namespace: service.Namespace, Name: start + "-" + service.Name}
		for _, gvk := range []schema.GroupVersionKind{serviceGVK, statefulSetGVK} {
			other := &metav1.PartialObjectMetadata{}
			other.SetGroupVersionKind(gvk)
			switch err := live.Get(ctx, key, other); {
			case err == nil:
				return true, nil
			case !apierrors.IsNotFound(err):
				return false, fmt.Errorf("read %s %s: %w", gvk.Kind, key.Name, err)
			}
		}
	}
	return false, nil
}

// LabelCommand returns the command that gives a PVC a value of the [datapower.StorageLabel].
func LabelCommand(namespace, claim, value string) string {
	return fmt.Sprintf("kubectl label pvc %s -n %s %s=%s", claim, namespace, datapower.StorageLabel, value)
}

// waitForUnknown stops a new service that may have been restored without the labels of its PVCs. The record keeps the
// names of the first start, so a later label would come too late.
func (r *Reconciler) waitForUnknown(ctx context.Context, service client.ObjectKey, s service) error {
	claims, err := List(ctx, r.live, service.Namespace) // The cache may lack a claim that is applied with the service.
	if err != nil {
		return err
	}
	unknown, err := UnknownVolumes(ctx, r.live, service, s.paths, claims)
	if err != nil || len(unknown.Candidates) == 0 {
		return err
	}
	claim := unknown.Candidates[0] // The next message names the next claim.
	mark := func(path string) string { return datapower.StorageMark(s.name, path) }
	first := unknown.Paths[0]
	choices := []string{fmt.Sprintf("If that PVC has the data of %s, run: %s",
		first, LabelCommand(service.Namespace, claim, mark(first)))}
	for _, path := range unknown.Paths[1:] { // Whole commands would not fit into the status.
		choices = append(choices, fmt.Sprintf("for %s, use the value %s instead", path, mark(path)))
	}
	choices = append(choices, "if that PVC belongs to another service, create that service first",
		"if no service needs that PVC, run: "+LabelCommand(service.Namespace, claim, datapower.StorageUnused))
	return &kind.BlockedError{Reason: datapower.ReasonClaimUnassigned, Waits: true, Message: fmt.Sprintf(
		"the service would start with empty volumes, although PVC %s may have its data. %s",
		claim, strings.Join(choices, "; "))}
}
