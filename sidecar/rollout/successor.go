package rollout

import (
	"context"
	"errors"
	"maps"
	"slices"
	"strings"
	"time"

	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/apimachinery/pkg/api/meta"

	"github.com/datapower-operator/datapower-operator/api/datapower"
	"github.com/datapower-operator/datapower-operator/api/datapower/v1beta1"
	"github.com/datapower-operator/datapower-operator/internal/rollout/rolloutstate"
	"github.com/datapower-operator/datapower-operator/internal/rollout/successor"
	"github.com/datapower-operator/datapower-operator/internal/service/foreign"
	"github.com/datapower-operator/datapower-operator/internal/service/gatewaypod"
	"github.com/datapower-operator/datapower-operator/sidecar/inspection"
	"github.com/datapower-operator/datapower-operator/sidecar/internal/owned"
)

// successorRetry is the time between two dry runs of a refused pod. Nothing announces that a policy or a quota has changed.
const successorRetry = 30 * time.Second

// checkSuccessor returns [successor.ErrRefused] if a ready pod must stay, because the namespace would not admit its
// successor. The helm-operator checked the template, but the rules can change during a rollout. pod may be nil.
//
// The error is a conflict if the plan has changed since the decision. The pod could then return unchanged.
func (r *Roller) checkSuccessor(ctx context.Context, cached *appsv1.StatefulSet, pod *corev1.Pod) error {
	if pod == nil || !gatewaypod.Serves(pod) {
		return nil
	}
	set, err := owned.WithTemplate(ctx, r.Inspector.Live, cached)
	if err != nil {
		return err
	}
	if !maps.Equal(rolloutstate.PlanAnnotations(set), rolloutstate.PlanAnnotations(cached)) {
		return apierrors.NewConflict(appsv1.Resource("statefulsets"), set.Name, errors.New("the plan has changed"))
	}
	return successor.Check(ctx, r.Inspector.Live, r.Client, set, nil)
}

// retrySuccessor shortens a wait, where 0 means for ever, while the rollout's next pod is refused.
func retrySuccessor(current *v1beta1.DataPowerRollout, wait time.Duration) time.Duration {
	if current != nil && successorRefused(current) && (wait == 0 || wait > successorRetry) {
		return successorRetry
	}
	return wait
}

func successorRefused(rollout *v1beta1.DataPowerRollout) bool {
	progressing := meta.FindStatusCondition(rollout.Status.Conditions, datapower.ConditionProgressing)
	return progressing != nil && progressing.Reason == datapower.ReasonSuccessorRefused
}

// Actionable reports whether the update of a rollout gives the [Roller] something to do.
func Actionable(before, after *v1beta1.DataPowerRollout) bool {
	if hasEnded(after) && before.Generation != after.Generation {
		return true
	}
	return before.Annotations[datapower.VerdictAnnotation] != after.Annotations[datapower.VerdictAnnotation] ||
		before.UID != after.UID || successorRefused(before) != successorRefused(after)
}

// changesAccess reports whether the newest revision differs from an outdated pod in something that REST management
// depends on. A pod of another operator differs in everything, which proves nothing. So the result is false while such
// a pod cannot be inspected.
func (r *Roller) changesAccess(
	ctx context.Context, cached *appsv1.StatefulSet, found *inspection.Inspection,
) (bool, error) {
	set, err := owned.WithTemplate(ctx, r.Inspector.Live, cached)
	if err != nil {
		return false, err
	}
	pods, err := inspection.Pods(ctx, r.Inspector.Live, set)
	desired := accessOf(set.Spec.Template.Annotations, set.Spec.Template.Spec)
	differs := false
	for _, pod := range pods {
		if foreign.HasRevision(pod, set.Name) {
			hasOtherAccess := !maps.Equal(accessOf(pod.Annotations, pod.Spec), desired)
			differs = differs || (inspection.Outdated(set, pod) && hasOtherAccess)
		} else if found.Problems[pod.UID].Reason != "" {
			return false, err
		}
	}
	return differs, err
}

// accessOf returns the hashes of the users and of the domain default, the image, and whether spec.peering turns REST
// management on.
func accessOf(annotations map[string]string, spec corev1.PodSpec) map[string]string {
	found := map[string]string{}
	for key, hash := range annotations {
		if strings.HasPrefix(key, datapower.Group+"/user.") || key == datapower.Group+"/domains.default.reconciled" {
			found[key] = hash
		}
	}
	gateway := gatewaypod.ContainerSpec(spec)
	found["image"] = gateway.Image
	namesPeers := func(env corev1.EnvVar) bool { return env.Name == "DATAPOWER_OPERATOR_PEERS" }
	if slices.ContainsFunc(gateway.Env, namesPeers) {
		found["peering"] = "true"
	}
	return found
}
