package reconciler

import (
	"context"
	"errors"
	"fmt"
	"maps"
	"slices"
	"strings"

	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/runtime/schema"

	"github.com/datapower-operator/datapower-operator/api/datapower"
	"github.com/datapower-operator/datapower-operator/helm-operator/apply"
	"github.com/datapower-operator/datapower-operator/helm-operator/reconciler/status"
	"github.com/datapower-operator/datapower-operator/helm-operator/reconciler/values"
	"github.com/datapower-operator/datapower-operator/helm-operator/render"
)

// Verbs of a deployment, in events, conditions and metrics.
const (
	install   = "Install"
	upgrade   = "Upgrade"
	repair    = "Repair"
	hibernate = "Hibernate"
)

// successReasons and errorReasons have the reason for the result of each verb.
var (
	successReasons = map[string]string{
		install: datapower.ReasonInstallSuccessful, upgrade: datapower.ReasonUpgradeSuccessful,
	}
	errorReasons = map[string]string{
		install: datapower.ReasonInstallError, upgrade: datapower.ReasonUpgradeError,
		repair: datapower.ReasonRepairError,
	}
)

// errDeleted is returned when the custom resource was deleted during the reconcile.
var errDeleted = errors.New("the resource was deleted")

// converge deploys the chart unless the objects are up to date.
func (q *request) converge(ctx context.Context) error {
	if kind := q.read.waitUntilListed(ctx); kind != "" {
		return q.blocked(&values.BlockedError{Reason: datapower.ReasonKindNotListed, Waits: true, Message: fmt.Sprintf(
			"the API server does not list %s: check the operator's list and watch permissions, "+
				"and the CRD's conversion webhook", kind)})
	}
	if preparer, ok := q.source.(values.Preparer); ok {
		if err := preparer.BeforeApply(ctx, q.cr); err != nil {
			return q.blocked(err)
		}
	}
	desired, missing, err := q.desired(ctx)
	if err != nil {
		return errors.Join(q.blocked(err), q.repairDeployed(ctx))
	}
	inputs, err := q.chart.DigestOf(desired)
	if err != nil {
		return err
	}
	now, err := q.observe(ctx)
	if err != nil {
		return err
	}
	if q.upToDate(inputs, now) {
		q.metrics.CountSkip()
		q.requeue = max(q.requeue, now.lag)
		q.known.failure = failure{} // a spec that was refused is tried at once when it returns
		return errors.Join(q.repairStored(ctx, missing), q.rememberValues(desired))
	}
	if wait := q.known.failure.wait(inputs, now.digest(), q.clock.Now()); wait > 0 {
		if q.requeue = wait; now.lag > 0 {
			q.requeue = min(wait, now.lag)
		}
		return nil
	}
	start := q.clock.Now()
	result, err := q.chart.Render(desired)
	q.metrics.ObserveRender(q.clock.Since(start))
	if err != nil {
		block := &values.BlockedError{Reason: datapower.ReasonRenderError, Message: err.Error()}
		return errors.Join(q.blocked(block), q.repairDeployed(ctx))
	}
	if err := q.deploy(ctx, inputs, now, result, missing); err != nil || q.known.inputs != inputs {
		return err
	}
	q.known.values = nil
	return q.rememberValues(desired)
}

func (q *request) observe(ctx context.Context) (current, error) {
	cached, err := q.objects.owned(ctx, q.cr, q.kinds())
	if err != nil {
		return current{}, err
	}
	cached = slices.DeleteFunc(cached, func(m *metav1.PartialObjectMetadata) bool { return q.store.Has(q.cr, m) })
	secrets, err := q.objects.owned(ctx, q.cr, secretKinds)
	if err != nil {
		return current{}, err
	}
	for _, s := range secrets {
		if isRecord(s) { // the others are generated or stored, and never change
			cached = append(cached, s)
		}
	}
	listed := q.objects.listed(append(slices.Clone(q.kinds()), secretGVK))
	isListed := func(kind schema.GroupKind) bool {
		return slices.ContainsFunc(listed, func(gvk schema.GroupVersionKind) bool { return gvk.GroupKind() == kind })
	}
	return q.known.compare(cached, isListed, q.clock.Now()), nil
}

// upToDate reports whether the objects were rendered from these inputs and have not changed since. A new process reads
// that from the status, without a request.
func (q *request) upToDate(inputs string, now current) bool {
	if q.known.inputs != "" {
		q.status.DeployedRelease = q.known.release
		return q.known.inputs == inputs && q.known.digest() == now.digest()
	}
	deployed := q.status.DeployedRelease
	if deployed == nil || deployed.InventoryDigest != inputs+"-"+now.digest() {
		return false
	}
	q.known.inputs, q.known.release = inputs, deployed
	for ref, m := range now.cached {
		q.known.remember(ref, "", m)
	}
	return true
}

// deploy applies the rendered objects and reports the result.
func (q *request) deploy(ctx context.Context, inputs string, now current, result render.Result, missing string) error {
	verb := q.verb(inputs)
	start, written := q.clock.Now(), q.known.written
	before := maps.Clone(q.known.objects)
	changes, err := q.write(ctx, now, result, all)
	changed := len(changes) > 0
	if verb == repair {
		// A write to an object without drift only advances its rollout, so it is not reported as DriftCorrected.
		changes = slices.DeleteFunc(changes, func(c apply.Change) bool {
			return c.Verb == apply.Changed && now.fingerprints[c.Ref] != "" &&
				now.fingerprints[c.Ref] == before[c.Ref].fingerprint
		})
	}
	if errors.Is(err, errDeleted) {
		q.status = q.known.status.Copy() // nothing is written for a deleted resource
		return nil
	}
	q.metrics.ObserveAction(verb, q.clock.Since(start), err)
	if err == nil {
		q.recordChanges(verb, inputs, changes)
		err = q.writeRelease(ctx, now, result, changed)
	}
	if err != nil {
		state := now
		if q.known.written != written { // some objects were written before the error
			var observeErr error
			if state, observeErr = q.observe(ctx); observeErr != nil {
				return errors.Join(err, observeErr)
			}
		}
		return q.refused(ctx, verb, inputs, state, err)
	}
	q.known.inputs, q.known.failure = inputs, failure{}
	q.known.release = &status.DeployedRelease{
		Name: render.ReleaseName(q.cr.GetName()), Revision: q.cr.GetGeneration(),
		Chart: q.chart.Name() + "-" + q.chart.Version(), InventoryDigest: inputs + "-" + q.known.digest(),
	}
	q.status.DeployedRelease = q.known.release
	q.deployed(missing)
	return nil
}

func (q *request) verb(inputs string) string {
	switch d := q.status.DeployedRelease; {
	case d == nil:
		return install
	case strings.HasPrefix(d.InventoryDigest, inputs+"-"):
		return repair
	}
	return upgrade
}

// refused reports errors that a retry would repeat, and returns all others. state is the state of the objects after the
// attempt; when it changes, the next attempt starts at once.
func (q *request) refused(ctx context.Context, verb, inputs string, state current, cause error) error {
	switch {
	case errors.Is(cause, apply.ErrFormerOwner):
		return q.blocked(&values.BlockedError{
			Reason: datapower.ReasonWaitingForDeletion, Message: cause.Error(), Waits: true,
		})
	case !apply.Refused(cause) && !errors.Is(cause, render.ErrUnsupported):
		return cause
	}
	if err := q.repairDeployed(ctx); err != nil {
		return errors.Join(cause, err)
	}
	q.known.failure.count(inputs, state.digest(), q.clock.Now())
	q.requeue = backoff(q.known.failure.attempts)
	q.failed(verb, cause)
	return nil
}

// recordChanges records events about what was changed.
func (q *request) recordChanges(verb, inputs string, changes []apply.Change) {
	if len(changes) == 0 {
		return
	}
	q.log.Info("deployed", "action", verb, "changes", apply.Describe(changes, 20))
	if verb != repair {
		q.event(corev1.EventTypeNormal, successReasons[verb], verb+" to "+inputs, apply.Describe(changes, 15))
		return
	}
	for _, change := range changes {
		text := apply.Describe([]apply.Change{change}, 1)
		q.event(corev1.EventTypeNormal, datapower.ReasonDriftCorrected, text, text)
		q.metrics.CountCorrection(change.Ref.Kind)
	}
}
