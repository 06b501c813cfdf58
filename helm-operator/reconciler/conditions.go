package reconciler

import (
	"cmp"
	"context"
	"fmt"
	"maps"
	"slices"
	"time"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/client-go/tools/events"
	"k8s.io/utils/ptr"
	"sigs.k8s.io/controller-runtime/pkg/log"

	"github.com/datapower-operator/datapower-operator/api/datapower"
	"github.com/datapower-operator/datapower-operator/helm-operator/apply"
	"github.com/datapower-operator/datapower-operator/helm-operator/reconciler/inventory"
	"github.com/datapower-operator/datapower-operator/helm-operator/reconciler/metrics"
	"github.com/datapower-operator/datapower-operator/helm-operator/reconciler/status"
	"github.com/datapower-operator/datapower-operator/internal/service/operating"
	"github.com/datapower-operator/datapower-operator/internal/util/text"
)

const (
	// maxWarned bounds how many warnings are remembered, because users can cause a new one with every change.
	maxWarned = 50
	// maxAction is the events API's limit of an action, in bytes.
	maxAction = 128
)

// successReasons and errorReasons have the reasons of installs and upgrades. All other refusals are a RepairError.
var (
	successReasons = map[state]string{
		stateInstall: datapower.ReasonInstallSuccessful, stateUpgrade: datapower.ReasonUpgradeSuccessful,
	}
	errorReasons = map[state]string{
		stateInstall: datapower.ReasonInstallError, stateUpgrade: datapower.ReasonUpgradeError,
	}
)

// reporter collects the status of one reconcile, and records its events.
type reporter struct {
	recorder events.EventRecorder
	cr       *unstructured.Unstructured
	known    *known
	// status starts as the status of the last reconcile. So the next write reverts the changes of another writer.
	status status.Status
	// warnings are the Warning events of this reconcile, and storeWarnings are for the status.
	warnings      map[string]bool
	storeWarnings []string
	// fallbackWarning says why the best fallback is not deployed, or is empty.
	fallbackWarning string
}

func newReporter(recorder events.EventRecorder, cr *unstructured.Unstructured, k *known) *reporter {
	r := &reporter{recorder: recorder, cr: cr, known: k, status: k.status.Copy(), warnings: map[string]bool{}}
	r.set(datapower.ConditionInitialized, metav1.ConditionTrue, datapower.ReasonAccepted, "")
	k.fights.expire(operating.Of(cr.GetAnnotations()).IgnoreDrift, time.Now())
	return r
}

// statusWarnings returns the warnings that the kind adds to its status.
func (r *reporter) statusWarnings() []string {
	warnings := slices.Concat(r.known.fights.warnings(r.cr.GetKind()), r.storeWarnings, []string{r.fallbackWarning})
	return slices.DeleteFunc(warnings, func(warning string) bool { return warning == "" })
}

// deployedDigest returns the digest in the status. It is the zero value before the first deployment.
func (r *reporter) deployedDigest() inventory.Digest {
	return inventory.ParseDigest(ptr.Deref(r.status.DeployedRelease, status.DeployedRelease{}).InventoryDigest)
}

// wasDeployed reports whether the resource has a release, or had one before it hibernated.
func (r *reporter) wasDeployed() bool {
	deployed := meta.FindStatusCondition(r.status.Conditions, datapower.ConditionDeployed)
	return r.status.DeployedRelease != nil || (deployed != nil && deployed.Reason == datapower.ReasonHibernated)
}

// setConditions turns the result of an action into the conditions Deployed, ReleaseFailed and Irreconcilable.
func (r *reporter) setConditions(ctx context.Context, s state, res result, missingKinds string) {
	switch res.outcome {
	case unchanged, busy:
		return
	case applied:
		d := r.status.DeployedRelease
		if missingKinds == "" {
			r.set(datapower.ConditionDeployed, metav1.ConditionTrue, datapower.ReasonUpToDate,
				fmt.Sprintf("release %s revision %d, chart %s", d.Name, d.Revision, d.Chart))
		} else {
			r.set(datapower.ConditionDeployed, metav1.ConditionFalse, datapower.ReasonKindNotServed, missingKinds)
			r.warn(datapower.ReasonKindNotServed, missingKinds)
		}
		r.set(datapower.ConditionReleaseFailed, metav1.ConditionFalse, datapower.ReasonUpToDate, "")
		r.set(datapower.ConditionIrreconcilable, metav1.ConditionFalse, datapower.ReasonUpToDate, "")
		r.known.warned = r.warnings // A warning that went away is recorded again when it returns.
	case refused:
		reason, message := cmp.Or(errorReasons[s], datapower.ReasonRepairError), res.refusal.Error()
		r.set(datapower.ConditionReleaseFailed, metav1.ConditionTrue, reason, message)
		r.set(datapower.ConditionIrreconcilable, metav1.ConditionFalse, reason, "")
		r.set(datapower.ConditionDeployed, metav1.ConditionFalse, reason,
			"the spec is not deployed: see the condition ReleaseFailed")
		r.warn(datapower.ReasonReleaseFailed, message)
		log.FromContext(ctx).Info("release failed", "action", s, "attempt", r.known.failure.attempts, "error", message)
	case blocked:
		r.known.failure = failure{} // An earlier refusal was about other inputs, and would hide the present problem.
		if meta.IsStatusConditionTrue(r.status.Conditions, datapower.ConditionReleaseFailed) {
			r.set(datapower.ConditionReleaseFailed, metav1.ConditionFalse, res.block.Reason, "")
		}
		irreconcilable := metav1.ConditionFalse
		if !res.block.Waits {
			irreconcilable = metav1.ConditionTrue
			r.warn(res.block.Reason, res.block.Message)
		}
		r.set(datapower.ConditionIrreconcilable, irreconcilable, res.block.Reason, res.block.Message)
		r.set(datapower.ConditionDeployed, metav1.ConditionFalse, res.block.Reason, res.block.Message)
	case hibernated:
		r.set(datapower.ConditionDeployed, metav1.ConditionFalse, datapower.ReasonHibernated,
			"the objects are deleted until annotation "+datapower.HibernateAnnotation+" is removed")
		r.set(datapower.ConditionReleaseFailed, metav1.ConditionFalse, datapower.ReasonHibernated, "")
		r.set(datapower.ConditionIrreconcilable, metav1.ConditionFalse, datapower.ReasonHibernated, "")
	}
	r.status.ObservedGeneration = r.cr.GetGeneration()
}

func (r *reporter) set(conditionType string, s metav1.ConditionStatus, reason, message string) {
	r.status.Set(r.cr.GetGeneration(), conditionType, s, reason, message)
}

// recordChanges records events about what was changed.
func (r *reporter) recordChanges(ctx context.Context, m metrics.Kind, s state, inputs string, changes []apply.Change) {
	if len(changes) == 0 {
		return
	}
	log.FromContext(ctx).Info("deployed", "action", s, "changes", apply.Describe(changes, 20))
	if s != stateRepair {
		r.event(corev1.EventTypeNormal, successReasons[s], string(s)+" to "+inputs, apply.Describe(changes, 15))
		return
	}
	for _, change := range changes {
		text := apply.Describe([]apply.Change{change}, 1)
		r.event(corev1.EventTypeNormal, datapower.ReasonDriftCorrected, text, text)
		m.CountCorrection(change.Ref.Kind)
		if r.known.fights.count(change, time.Now()) {
			for _, warning := range r.known.fights.warnings(r.cr.GetKind()) {
				r.warn(datapower.ReasonFieldConflict, warning)
			}
		}
	}
}

// warn records a Warning event unless the same one was recorded since the resource was last deployed.
func (r *reporter) warn(reason, message string) {
	key := text.Cut(reason+": "+message, text.MaxNote)
	if len(r.known.warned) >= maxWarned {
		r.known.warned = maps.Clone(r.warnings)
	}
	if !r.known.warned[key] {
		r.event(corev1.EventTypeWarning, reason, message, message)
	}
	r.known.warned[key], r.warnings[key] = true, true
}

// event records an event. Kubernetes merges events with the same reason and action and keeps the note of the first, so
// action must contain whatever distinguishes two events.
func (r *reporter) event(eventType, reason, action, note string) {
	r.recorder.Eventf(r.cr, nil, eventType, reason, text.Cut(action, maxAction), "%s", text.Cut(note, text.MaxNote))
}
