// SPDX-License-Identifier: Apache-2.0

package claims

import (
	"context"
	"fmt"
	"maps"
	"slices"
	"strings"
	"time"

	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/datapower-operator/datapower-operator/api/datapower"
	"github.com/datapower-operator/datapower-operator/api/datapower/v1beta3"
	"github.com/datapower-operator/datapower-operator/helm-operator/kind"
	"github.com/datapower-operator/datapower-operator/internal/rollout/rolloutrecord"
	"github.com/datapower-operator/datapower-operator/internal/service/foreign"
)

// admissionLifetime is how long the admission of a service counts. By then the cache has the service's rollout record,
// or the service has not been deployed, and must be admitted again.
const admissionLifetime = 10 * time.Minute

// Check returns a *kind.BlockedError if a service must not use its claims yet. It writes nothing. standing may send
// requests, so it is called only for a service with claims and without a record.
func (r *Reconciler) Check(
	ctx context.Context, cr *unstructured.Unstructured, standing func() (foreign.Standing, error),
) error {
	s, err := r.service(ctx, cr)
	if err != nil || len(s.deletes) == 0 {
		return err
	}
	if !r.isListed(ctx, cr.GetNamespace()) {
		return &kind.BlockedError{Reason: datapower.ReasonKindNotListed, Waits: true, Message: fmt.Sprintf(
			"the API server does not list %s: check the operator's list and watch permissions", claimGVK.Kind)}
	}
	claims, err := r.cached(ctx, cr.GetNamespace())
	if err != nil {
		return err
	}
	d := decide(s, claims, true)
	if len(d.inherited) > 0 {
		const waiting = "waiting until the claims of a deleted DataPowerService of the same name are gone: "
		message := waiting + strings.Join(d.inherited, ", ")
		return &kind.BlockedError{Reason: datapower.ReasonClaimsOfDeletedService, Waits: true, Message: message}
	}
	if r.recordOf(cr).HasDesired() {
		return nil
	}
	if found, err := standing(); err != nil || found != foreign.New {
		return err
	}
	if err := r.waitForUnknown(ctx, client.ObjectKeyFromObject(cr), s); err != nil {
		return err
	}
	return r.waitForShared(ctx, cr, s, d)
}

// waitForShared stops a new service that would use a claim of another service. The path /data/logs of "gw" and the path
// /data of "logs-gw" lead to the same claim. A service that has run before may have its data on that claim, so it only
// gets a warning from [Reconciler.Compare].
func (r *Reconciler) waitForShared(
	ctx context.Context, cr *unstructured.Unstructured, s service, d decision,
) error {
	if len(d.shared) > 0 {
		return sharingError(s.describeShared(d.shared[0])) // The next message names the next claim.
	}
	return r.admit(ctx, cr, s, d.labelled)
}

func sharingError(message string) error {
	return &kind.BlockedError{Reason: datapower.ReasonClaimOfAnotherService, Waits: true, Message: message}
}

// admit lets a new service go on, unless another service would create the same claims, and has run or was admitted
// first. labelled are the templates whose claims the service has already.
//
// Neither the age nor the name of the services can decide, because the first service may be deployed before the
// operator sees the second one.
func (r *Reconciler) admit(ctx context.Context, cr *unstructured.Unstructured, s service, labelled []string) error {
	r.admission.Lock()
	defer r.admission.Unlock()
	for _, template := range slices.Sorted(maps.Keys(s.deletes)) {
		if slices.Contains(labelled, template) {
			continue
		}
		prefix := template + "-" + s.name
		holder, err := r.holderOf(ctx, cr, prefix)
		if err != nil {
			return err
		}
		if holder != "" {
			return sharingError(fmt.Sprintf("the service %s uses the same PVCs, such as %s-0. Create %s again with "+
				"another name, or with another path in spec.storage", holder, prefix, s.name))
		}
	}
	r.admitted.Set(s.uid, true, admissionLifetime)
	return nil
}

// holderOf returns another service that may use the claims <prefix>-<ordinal>, or "". The name of such a service is
// what follows one of the dashes in the prefix.
func (r *Reconciler) holderOf(ctx context.Context, cr *unstructured.Unstructured, prefix string) (string, error) {
	for at, character := range prefix {
		name := prefix[at+1:]
		if character != '-' || name == cr.GetName() {
			continue
		}
		other := &unstructured.Unstructured{}
		other.SetGroupVersionKind(cr.GroupVersionKind())
		err := r.cache.Get(ctx, client.ObjectKey{Namespace: cr.GetNamespace(), Name: name}, other)
		if apierrors.IsNotFound(err) {
			continue
		}
		if err != nil {
			return "", fmt.Errorf("read the service %s: %w", name, err)
		}
		if holds, err := r.holds(ctx, other, prefix[:at]); err != nil || holds {
			return name, err
		}
	}
	return "", nil
}

// holds reports whether a service has a claim template, and has run or was admitted.
func (r *Reconciler) holds(ctx context.Context, cr *unstructured.Unstructured, template string) (bool, error) {
	s, err := r.serviceWith(cr, rolloutrecord.Record{}, r.listed(ctx, cr.GetNamespace()))
	if _, hasTemplate := s.deletes[template]; err != nil || !hasTemplate {
		return false, err
	}
	if _, isAdmitted := r.admitted.Get(s.uid); isAdmitted {
		return true, nil
	}
	other := &v1beta3.DataPowerService{Name: cr.GetName(), Namespace: cr.GetNamespace(), UID: cr.GetUID()}
	origin, err := foreign.CachedOrigin(ctx, r.cache, other)
	return origin.Standing() != foreign.New, err
}

// describeShared offers no deletion of the claim, because the claim has the data of the other service.
func (s service) describeShared(claim metav1.Object) string {
	name := claim.GetName()
	relabel := fmt.Sprintf("kubectl label --overwrite -n %s pvc/%s %s=%s",
		claim.GetNamespace(), name, datapower.ServiceLabel, s.name)
	return fmt.Sprintf("PVC %[1]s belongs to the service %[2]s. Create %[3]s again with another path in spec.storage, "+
		"as %[4]s shows. If the PVC has the data of %[3]s, run instead: %[5]s",
		name, s.otherService(claim), s.name, guide, relabel)
}
