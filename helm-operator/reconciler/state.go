package reconciler

import (
	"errors"
	"time"

	"github.com/datapower-operator/datapower-operator/helm-operator/kind"
	"github.com/datapower-operator/datapower-operator/helm-operator/reconciler/inventory"
	"github.com/datapower-operator/datapower-operator/helm-operator/render"
)

// state says what a reconcile has to do. Events and metrics show the names of the states that write.
type state string

const (
	stateUnknown    state = "Unknown"    // The observation has failed.
	statePaused     state = "Paused"     // The user has stopped all changes.
	stateHibernate  state = "Hibernate"  // The user has asked to delete the rendered objects.
	stateWaiting    state = "Waiting"    // No object may be written yet.
	stateUnusable   state = "Unusable"   // The spec or an input is invalid, or cannot be read now.
	stateUpToDate   state = "UpToDate"   // The objects were rendered from the present inputs, and have not changed.
	stateBackingOff state = "BackingOff" // The API server has refused the same change a short time ago.
	stateInstall    state = "Install"    // Nothing has been deployed yet.
	stateUpgrade    state = "Upgrade"    // The inputs have changed.
	stateRepair     state = "Repair"     // The inputs are the deployed ones, but the objects or the record may differ.
)

// observation is everything that [decide] and the actions need. [request.observe] stops at the first problem.
type observation struct {
	paused, hibernates bool
	// adoptsFirst is true instead of hibernates while the resource has orphans. See [request.hasOrphans].
	adoptsFirst bool
	// These are the causes of the states Unknown, Waiting and Unusable.
	failure, unprepared, unusable error

	desired render.Request
	// missingKinds describes the kinds that the chart leaves out, because the API server does not serve them.
	missingKinds string
	objects      inventory.Current
	// present is the digest of desired and objects. deployed is the digest in the status, if hasRelease is true.
	present, deployed inventory.Digest
	hasRelease        bool
	// mustDeploy is true if equal digests prove nothing: a deployment was interrupted, a step of the rollout was
	// refused, or the rollout's record was made from other inputs than the status names.
	mustDeploy bool
	// backoff is the time until a refused change is tried again.
	backoff time.Duration
}

// decide returns the state of a custom resource.
func decide(o observation) state {
	switch {
	case o.failure != nil:
		return stateUnknown
	case o.paused:
		return statePaused
	case o.hibernates:
		return stateHibernate
	case o.unprepared != nil:
		return stateWaiting
	case o.unusable != nil:
		return stateUnusable
	case o.present == o.deployed && !o.mustDeploy:
		return stateUpToDate
	case o.backoff > 0:
		return stateBackingOff
	case !o.hasRelease:
		return stateInstall
	case o.present.Inputs == o.deployed.Inputs:
		return stateRepair
	}
	return stateUpgrade
}

func (s state) advancesRollout() bool {
	return s != stateUnknown && s != statePaused && s != stateHibernate
}

func (s state) hasUsableInputs() bool {
	return s.advancesRollout() && s != stateWaiting && s != stateUnusable
}

// outcome says how an action has ended, and so which conditions the status gets.
type outcome int

const (
	unchanged  outcome = iota // The conditions stay. This is also the outcome of an action that has failed.
	applied                   // The objects match the custom resource.
	refused                   // The API server has refused an object, and would refuse it again.
	blocked                   // The custom resource cannot be rendered. The deployed objects stay.
	busy                      // The work must give way to other resources, and goes on in the next reconcile.
	hibernated                // The rendered objects are deleted.
)

// result is what an action returns. The later steps of the reconcile may add a failure, or shorten the requeue time.
type result struct {
	outcome outcome
	// refusal explains the outcome refused, and block explains the outcome blocked.
	refusal error
	block   *kind.BlockedError
	// requeue is the time until the next reconcile, or 0 if none is due.
	requeue time.Duration
	// failure joins the errors of the action and of the later steps. [request.act] sets it first.
	failure error
}

// resultOf turns a *kind.BlockedError or kind.ErrBusy into a result, and returns all other errors.
func resultOf(err error) (result, error) {
	block, ok := errors.AsType[*kind.BlockedError](err)
	switch {
	case errors.Is(err, kind.ErrBusy):
		return result{outcome: busy}, nil
	case !ok:
		return result{outcome: unchanged}, err
	case block.Waits:
		return result{outcome: blocked, block: block, requeue: waitingRetry}, nil
	}
	return result{outcome: blocked, block: block}, nil
}

// needsFallback reports whether the last deployed spec must keep the resource operable after an action.
func needsFallback(s state, o observation, res result, keepsFailing bool) bool {
	switch s {
	case stateUnusable, stateBackingOff:
		hasDrifted := o.hasRelease && (o.present.Objects != o.deployed.Objects || o.mustDeploy)
		return res.outcome != busy || hasDrifted // A busy resource reads its inputs in a moment.
	case stateInstall, stateUpgrade, stateRepair:
		return keepsFailing || res.outcome == refused || (res.outcome == blocked && !res.block.Waits)
	default:
		return false
	}
}
