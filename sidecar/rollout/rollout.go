package rollout

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"slices"
	"strconv"
	"strings"
	"time"

	"github.com/go-logr/logr"
	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/api/equality"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/types"
	"k8s.io/client-go/tools/events"
	"k8s.io/utils/clock"
	"k8s.io/utils/ptr"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/datapower-operator/datapower-operator/api/datapower"
	"github.com/datapower-operator/datapower-operator/api/datapower/v1beta1"
	"github.com/datapower-operator/datapower-operator/api/datapower/v1beta3"
	"github.com/datapower-operator/datapower-operator/internal/config"
	"github.com/datapower-operator/datapower-operator/internal/program/olm"
	"github.com/datapower-operator/datapower-operator/internal/rollout/rolloutstate"
	"github.com/datapower-operator/datapower-operator/internal/service/gatewaypod"
	"github.com/datapower-operator/datapower-operator/internal/util/text"
	"github.com/datapower-operator/datapower-operator/sidecar/gate"
	"github.com/datapower-operator/datapower-operator/sidecar/gate/errorlog"
	"github.com/datapower-operator/datapower-operator/sidecar/gate/evidencekeeper"
	"github.com/datapower-operator/datapower-operator/sidecar/gate/verifier"
	"github.com/datapower-operator/datapower-operator/sidecar/gateway"
	"github.com/datapower-operator/datapower-operator/sidecar/inspection"
	"github.com/datapower-operator/datapower-operator/sidecar/internal/owned"
	"github.com/datapower-operator/datapower-operator/sidecar/peering"
)

// maxSpec is the longest spec that a rollout records, in bytes. The API server limits all annotations to 256 KiB. Without the
// spec the rollout cannot be undone to.
const maxSpec = 200 << 10

// Roller replaces gateways and keeps the DataPowerRollouts.
type Roller struct {
	Client client.Client
	// Inspector checks that the pods are still those that a step was decided from.
	Inspector *inspection.Inspector
	Recorder  events.EventRecorder
	Log       logr.Logger
	Clock     clock.PassiveClock
	// Upgradeable holds upgrades of the operator while gateways are replaced. Nil without OLM.
	Upgradeable *olm.Upgradeable
	// Config has the chart values. It must be set if the methods get services with their effective spec.
	Config *config.Service
	// StartTimeout is how long a gateway may take to start. 0 means the time of the chart's own startup probe.
	StartTimeout time.Duration

	// evidence and logs are nil until [Roller.SetUpRequests] has run.
	evidence *evidencekeeper.Keeper
	logs     *errorlog.Reader
}

// Idle says that a service has no rollout any more, or was deleted.
func (r *Roller) Idle(ctx context.Context, service types.NamespacedName) error {
	return r.Upgradeable.Report(ctx, service.String(), false)
}

// Managed reports whether the operator replaces the pods of a service, and not Kubernetes. The StatefulSet's plan says
// so. The other arguments count only until the helm-operator has written a plan.
func Managed(service *v1beta3.DataPowerService, set *appsv1.StatefulSet, monitored bool) bool {
	plan := rolloutstate.PlanOf(set)
	if plan.IsLegacy() && !rolloutstate.PolicyOf(service, monitored).Operated {
		return false
	}
	return plan.NeedsRollout()
}

// Unblock deletes a pod that keeps Kubernetes from updating the others. It ends the rollouts that Kubernetes took over.
func (r *Roller) Unblock(
	ctx context.Context, service *v1beta3.DataPowerService, set *appsv1.StatefulSet, found *inspection.Inspection,
) error {
	history, err := r.history(ctx, service)
	if err != nil {
		return err
	}
	for i := range history {
		if err := r.end(ctx, &history[i], "Kubernetes updates the gateways now"); err != nil {
			return err
		}
	}
	if gatewaypod.IsObserved(set) {
		if err := r.expireAcceptance(ctx, service, set); err != nil {
			return err
		}
	}
	if pod := DueToUnblock(service, set, found.Pods); pod != nil {
		why := strings.TrimSuffix("the pod is not ready and has a previous revision: "+failure(pod), ": ")
		_, err = r.deleter().Delete(ctx, set, found, deletion(service, pod, corev1.EventTypeNormal, why))
	}
	return err
}

// DueToUnblock returns the pod that [Roller.Unblock] deletes unless a peering needs it, or nil.
func DueToUnblock(service *v1beta3.DataPowerService, set *appsv1.StatefulSet, pods []*corev1.Pod) *corev1.Pod {
	if rolloutstate.PlanOf(set).Stage != rolloutstate.UseDesired || Held(service) {
		return nil
	}
	return Blocking(set, pods)
}

// Current returns the rollout of the StatefulSet's newest revision and whether it has something to do. It creates the
// rollout when there is none.
func (r *Roller) Current(
	ctx context.Context, service *v1beta3.DataPowerService, set *appsv1.StatefulSet, pods []*corev1.Pod,
) (current *v1beta1.DataPowerRollout, active bool, err error) {
	if !gatewaypod.IsObserved(set) {
		return nil, false, nil
	}
	history, err := r.history(ctx, service)
	if err != nil {
		return nil, false, err
	}
	if len(history) == 0 || history[0].Name != set.Status.UpdateRevision {
		if err := r.expireAcceptance(ctx, service, set); err != nil {
			return nil, false, err
		}
		created, err := r.create(ctx, service, set, history, pods)
		if apierrors.HasStatusCause(err, corev1.NamespaceTerminatingCause) {
			return nil, false, nil // The service is about to be deleted too.
		}
		return created, err == nil, err
	}
	if err := r.correctEnded(ctx, history); err != nil {
		return nil, false, err
	}
	current = &history[0]
	unfinished := func(pod *corev1.Pod) bool {
		isUnverified := gatewaypod.AwaitsAdmission(pod) && gatewaypod.Revision(pod) != rolloutstate.PlanOf(set).Stable
		return isUnverified || inspection.Outdated(set, pod)
	}
	return current, slices.ContainsFunc(pods, unfinished) || !current.Status.WorkComplete, nil
}

// create makes the newest rollout and deletes those that are too many. When the service returns to a former revision, its
// rollout is made anew, as Kubernetes does with the revisions of a Deployment.
func (r *Roller) create(
	ctx context.Context, service *v1beta3.DataPowerService, set *appsv1.StatefulSet,
	history []v1beta1.DataPowerRollout, pods []*corev1.Pod,
) (*v1beta1.DataPowerRollout, error) {
	limit, number := r.Config.HistoryLimit(&service.Spec), int64(1)
	for at := range history {
		old := &history[at]
		number = max(number, rolloutstate.Number(old)+1)
		if surplus := limit > 0 && at >= limit-1; !surplus && old.Name != set.Status.UpdateRevision {
			if err := r.end(ctx, old, messageSuperseded); err != nil {
				return nil, err
			}
			continue
		}
		err := r.Client.Delete(ctx, old, client.Preconditions{UID: &old.UID})
		if client.IgnoreNotFound(err) != nil {
			return nil, fmt.Errorf("delete rollout %s: %w", old.Name, err)
		}
	}
	spec, err := r.storedSpec(ctx, service)
	if err != nil {
		return nil, fmt.Errorf("record the spec of the service: %w", err)
	}
	annotations := map[string]string{datapower.RevisionAnnotation: strconv.FormatInt(number, 10)}
	plan := rolloutstate.PlanOf(set)
	if cause := plan.CauseFor(set.Status.UpdateRevision); cause != "" {
		annotations[datapower.CauseAnnotation] = cause
	}
	labels := map[string]string{datapower.ServiceLabel: service.Name}
	if version := set.Labels[datapower.VersionLabel]; version != "" {
		labels[datapower.VersionLabel] = version
	}
	if slices.ContainsFunc(pods, verifier.HasResponded) && plan.Policy.Gate != nil {
		annotations[gate.ManageableAnnotation] = "true"
	}
	if len(spec) <= maxSpec {
		annotations[datapower.ServiceSpecAnnotation] = string(spec)
	}
	created := &v1beta1.DataPowerRollout{
		ObjectMeta: metav1.ObjectMeta{
			Namespace: service.Namespace, Name: set.Status.UpdateRevision,
			Labels:          labels,
			Annotations:     annotations,
			OwnerReferences: []metav1.OwnerReference{controllerReference(service)},
		},
		Spec: v1beta1.DataPowerRolloutSpec{NextPartition: max(0, ptr.Deref(set.Spec.Replicas, 1)-1)},
	}
	if err := owned.AddCommonMetadata(ctx, r.Inspector, set, created); err != nil {
		return nil, err
	}
	switch err := r.Client.Create(ctx, created); {
	case apierrors.IsNotFound(err):
		return nil, fmt.Errorf("create rollout %s: %s: install the operator's CustomResourceDefinition of DataPowerRollout", created.Name, err.Error()) // not wrapped: elsewhere it means that the cache is behind
	case err != nil:
		if apierrors.IsAlreadyExists(err) { // the cache is behind, or the service was deleted with --cascade=orphan
			err = cmp.Or(r.removeOrphan(ctx, created), err)
		}
		return nil, fmt.Errorf("create rollout %s: %w", created.Name, err)
	}
	return created, nil
}

// removeOrphan deletes the rollout of the same name if it has no owner.
func (r *Roller) removeOrphan(ctx context.Context, wanted *v1beta1.DataPowerRollout) error {
	existing := &v1beta1.DataPowerRollout{}
	err := r.Client.Get(ctx, client.ObjectKeyFromObject(wanted), existing)
	if err == nil && len(existing.OwnerReferences) == 0 {
		err = r.Client.Delete(ctx, existing, client.Preconditions{UID: &existing.UID})
	}
	return client.IgnoreNotFound(err)
}

// holdTime is how long a rollout holds an upgrade of the operator. A gateway that never starts must not hold it for ever.
const holdTime = time.Hour

// DrainTime is how long all nodes need to remove a terminating gateway from their Services. The gateway keeps accepting
// connections during that time.
const DrainTime = 5 * time.Second

// HandOverTime is how long the switchover of its primaries may take. Then the gateway must finish its requests.
const HandOverTime = 10 * time.Second

// MovePrimaries takes the primaries away from a gateway that is about to lose its connections. done means that nothing more can be
// done.
func (r *Roller) MovePrimaries(
	ctx context.Context, service *v1beta3.DataPowerService, uid types.UID, found *inspection.Inspection, patience *peering.Patience,
) (done bool) {
	moves := pending(peering.MovesFrom(found.Gateways, uid), patience.Overdue)
	r.move(ctx, service, found, moves, patience)
	return len(moves) == 0
}

// HandOver takes the primaries away from a terminating gateway. It goes on for at least [DrainTime], because a
// successor may become available meanwhile. done means that nothing more can be done, and the gateway may be quiesced.
func (r *Roller) HandOver(
	ctx context.Context, service *v1beta3.DataPowerService, gw *peering.Gateway, found *inspection.Inspection, patience *peering.Patience,
) (done bool) {
	moved := r.MovePrimaries(ctx, service, gw.UID, found, patience)
	waited := patience.Waited(peering.Drain(gw.UID))
	return waited >= HandOverTime || (moved && waited >= DrainTime)
}

// move asks gateways to become the primary, until they agree. The next inspection shows whether they are. A gateway refuses
// while it lacks data.
func (r *Roller) move(
	ctx context.Context, service *v1beta3.DataPowerService, found *inspection.Inspection, moves []peering.Move, patience *peering.Patience,
) {
	for _, move := range moves {
		connection, asked := found.Client(move.To.UID), move.Wait().Step("ask")
		if connection == nil || patience.Known(asked) {
			continue
		}
		err := connection.SwitchPrimary(ctx, move.Key.Domain, move.Key.Name)
		log := r.Log.WithValues("Pod.Name", move.To.Name, "Pod.Namespace", service.Namespace, "Peering", move.Key.String())
		if err == nil {
			log.Info("Moved the primary of a peering")
			patience.First(asked)
			continue
		}
		log.Info("Failed to move the primary of a peering", "error", err.Error())
		if errors.Is(err, gateway.ErrActionFailed) { // it lacks data
			patience.Postpone(move.Wait())
		}
		isFirstFailedConnection := errors.Is(err, gateway.ErrUnreachable) && patience.First(move.Wait().Step("retry"))
		if isFirstFailedConnection || !patience.First(move.Wait().Step("report")) {
			continue
		}
		r.Recorder.Eventf(service, nil, corev1.EventTypeWarning, datapower.ReasonPrimaryNotMoved, "MovePrimary", "%s",
			text.OneLine(fmt.Sprintf("failed to make pod %s the primary of peering %s: %v",
				move.To.Name, move.Key, err), text.MaxNote))
	}
}

// report writes the rollout's progress, if it has changed.
func (r *Roller) report(ctx context.Context, service *v1beta3.DataPowerService, current *v1beta1.DataPowerRollout, state State, step Step) error {
	wanted := current.DeepCopy()
	wanted.Spec.NextPartition = step.Ordinal
	if wanted.Spec != current.Spec {
		if err := r.Client.Patch(ctx, wanted, client.MergeFrom(current)); err != nil {
			return fmt.Errorf("update rollout %s: %w", current.Name, err)
		}
		current = wanted.DeepCopy()
	}
	wanted.Status = statusOf(current, state, step, r.Clock.Now())
	gateways := verifier.Gateways{Service: service, Set: state.Set, Pods: state.Pods}
	wanted.Status.Canary = gate.Status(r.verifier().Observe(gateways, current))
	isHolding := wanted.Status.WorkInProgress && holdsUpgrade(current, step, r.Clock.Now())
	if err := r.Upgradeable.Report(ctx, client.ObjectKeyFromObject(service).String(), isHolding); err != nil {
		return err
	}
	if !equality.Semantic.DeepEqual(wanted.Status, current.Status) {
		if err := r.Client.Status().Patch(ctx, wanted, client.MergeFrom(current)); err != nil {
			return fmt.Errorf("update the status of rollout %s: %w", current.Name, err)
		}
	}
	if err := r.expireApproval(ctx, service, current, state.Plan); err != nil {
		return err
	}
	if err := r.expirePromotion(ctx, service, state.Plan); err != nil {
		return err
	}
	return r.removeEndedVerdict(ctx, service, current, state.Plan)
}
