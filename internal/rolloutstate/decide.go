package rolloutstate

import (
	"cmp"
	"slices"
	"strings"

	"github.com/datapower-operator/datapower-operator/api/datapower"
)

// Decide returns the state of the rollout, and how the StatefulSet must be written. Call [Record.Next] first.
func Decide(r Record, o Observation) Plan {
	r = r.due(o)
	plan := Plan{Policy: r.Policy, Desired: r.Desired.Name, Hash: r.Desired.Hash, FirstInstallation: r.Stable == nil}
	plan.State, plan.Verdict = stateOf(r, o)
	plan.Cause = CleanCause(r.Cause)
	plan.Stage, plan.Splits, plan.IsNarrowed = stageOf(r, o, plan.State), r.splits(o), r.IsNarrowed
	if r.Stable != nil {
		plan.Stable = r.Stable.Name
	}
	if plan.Stage.HasStableTemplate() {
		plan.Hash = r.Stable.Hash
	}
	isUnnamedRejection := plan.State == Rejected && plan.Desired == ""
	if plan.Stage == UseStable && (plan.State == Blocked || isUnnamedRejection) {
		plan.Withheld = r.Desired.Hash
		if plan.Verdict.Reason == datapower.ReasonPeeringIncompatible {
			plan.Verdict.Message += "; the annotation " + datapower.AcceptRevisionAnnotation + "=" + plan.Withheld +
				" accepts this change"
		}
	}
	plan.FreesRoom = freesRoom(r, o)
	if !plan.FreesRoom && needsExtraPod(r, o, plan) {
		plan.ExtraPod = o.Replicas // A stopped service gets 0, which means no extra pod.
		plan.TriesExtraPod = triesExtraPod(r, o, plan)
	}
	isFirstAndSelected := func(pod Pod) bool {
		return strings.HasSuffix(pod.Name, "-0") && pod.runs(r.Selected) && pod.Ready
	}
	hasSeveralPods := o.Replicas > 1 || plan.ExtraPod > 0
	if hasSeveralPods && (r.Policy.Operated || slices.ContainsFunc(o.Pods, isFirstAndSelected)) {
		plan.Selected = r.Selected
	}
	needsSidecar := r.Policy.Operated || plan.FreesRoom || r.Place == PlaceAwaited // Stable pods may have a gate.
	if !needsSidecar && plan.Stage == UseDesired {
		// Kubernetes updates the pods by itself. The StatefulSet is not written again only to show the progress.
		return Plan{
			Policy: plan.Policy, Selected: plan.Selected, Splits: plan.Splits, Hash: plan.Hash, ExtraPod: plan.ExtraPod,
		}
	}
	return plan
}

func stateOf(r Record, o Observation) (State, Verdict) {
	unverified := r.Policy.Gate != nil && r.HasCandidate()
	upToDate := !r.HasCandidate() && !o.anyOutdated(r.Desired.Name)
	rejection, added := r.Rejection.Under(r.Policy), r.addedMistakes()
	obstacle := cmp.Or(obstacleAmong(added, o.Replicas == 1 && !r.Policy.Surge), r.expiryObstacle(o))
	split := r.peeringObstacle(o)
	switch {
	case rejection.Rejected():
		if rejection.IsKept && r.HasSitePart() {
			rejection.Message += "; a site change waits, and would be rolled out together with this change"
		}
		return Rejected, rejection.because(added)
	case unverified && anyRuns(o.Pods, r.Desired.Name):
		return Verifying, Verdict{} // A pause does not interrupt the check of an existing canary.
	case split != "":
		if unverified && obstacle != "" { // Accepting overrides both obstacles.
			split += "; also, " + obstacle
		}
		return Blocked, Verdict{Reason: datapower.ReasonPeeringIncompatible, Message: split}
	case unverified && obstacle != "":
		return Blocked, Reject(r.Policy.Gate, datapower.ReasonLintFailed, obstacle)
	case upToDate:
		return Stable, Verdict{}
	case r.Place == PlaceAwaited && r.HasCandidate():
		return Waiting, Verdict{}
	case isPaused(r, o):
		return Paused, Verdict{}
	case unverified:
		return Verifying, Verdict{}
	}
	return Progressing, Verdict{}
}

func isPaused(r Record, o Observation) bool { return o.Paused && !r.Policy.Manual }

func stageOf(r Record, o Observation, state State) Stage {
	if r.Stable == nil {
		if isPaused(r, o) || isRestoring(o.Pods) {
			return HoldDesired
		}
		return UseDesired
	}
	keep := keepStable(r, o)
	isHeldWithoutGate := r.Policy.Gate == nil && (state == Paused || state == Rejected)
	switch {
	case state == Waiting: // Kubernetes does not see the candidate, so the StatefulSet is complete.
		return UseStable
	case isRestoring(o.Pods):
		return keep
	case isHeldWithoutGate && keep == HoldDesired && r.Desired.Name != "":
		// A StatefulSet that is restored from a backup loses its current revision. Without a gate, the pods that it
		// creates from the desired template would get traffic.
		return UseStable
	case state == Rejected:
		return keep
	case r.Policy.Manual:
		return manualStage(r, o, keep)
	case awaitsCurrentRevision(r, o, keep):
		return keep
	case state == Verifying && mayCreateCanary(r, o, keep):
		return UseDesired
	case state == Verifying, state == Blocked, isPaused(r, o):
		return keep
	case r.Policy.Operated && !r.HasCandidate() && keep == AdvanceCurrent:
		return AdvanceCurrent
	}
	return UseDesired
}

// keepStable returns the stage in which no pod is replaced, and every new pod starts from the stable revision.
func keepStable(r Record, o Observation) Stage {
	stable := r.Stable.Name
	switch {
	case o.Set == nil || stable == "":
		return UseStable
	case o.Set.Current == stable && o.Replicas > 0:
		return HoldDesired
	case o.Set.Current != stable && o.Set.InSync && o.Set.Update == stable && o.allServe(stable):
		return AdvanceCurrent
	}
	// This includes a StatefulSet without pods, in which Kubernetes makes any template current at once.
	return UseStable
}

// manualStage makes sure that the pods below the user's partition start from the stable revision. Kubernetes creates
// these pods from its current revision.
func manualStage(r Record, o Observation, keep Stage) Stage {
	wouldResetCurrent := o.Set == nil || o.Set.Current == "" || o.Replicas == 0
	if r.Policy.Partition > 0 && r.HasCandidate() && (wouldResetCurrent || keep == AdvanceCurrent) {
		return keep
	}
	return UseDesired
}

// mayCreateCanary reports whether the next pod may start from the candidate. It is false whenever Kubernetes may be
// about to create several pods.
func mayCreateCanary(r Record, o Observation, keep Stage) bool {
	switch {
	case o.Set == nil || o.Replicas == 0 || anyRuns(o.Pods, r.Desired.Name):
		return false
	case r.Stable.Name == "":
		return false // After a restore, the stable revision needs its new name first.
	case slices.ContainsFunc(o.Pods, func(pod Pod) bool { return pod.GateClosed && pod.Revision != r.Stable.Name }):
		return false // The pods of an earlier candidate are discarded first.
	case keep == AdvanceCurrent, keep == HoldDesired && r.Desired.Name == "":
		return false // Kubernetes needs only a moment for either. The template may also turn out to be the stable one.
	}
	isAllowedAlready := o.Set.Plan.Stage == UseDesired && o.Set.Plan.Hash == r.Desired.Hash
	createsAtMostOnePod := o.Replicas <= o.Set.Replicas && o.terminating() <= 1
	return (o.Set.InSync || isAllowedAlready) && createsAtMostOnePod && !wouldTakeCanaryRole(r, o, isAllowedAlready)
}
