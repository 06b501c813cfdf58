package model_test

import (
	"fmt"

	appsv1 "k8s.io/api/apps/v1"

	"github.com/datapower-operator/datapower-operator/api/datapower"
	"github.com/datapower-operator/datapower-operator/internal/rolloutstate"
	"github.com/datapower-operator/datapower-operator/test/internal/histories"
)

// inputs are everything that the pod template depends on.
type inputs struct {
	spec, file, values int
	flaw, response     string
	badNode, gated     bool
}

func (in inputs) version() histories.Version {
	return histories.Version{Name: fmt.Sprint(in), Gated: in.gated, Flaw: in.flaw, WrongResponse: in.response != ""}
}

// ofUser returns the inputs without those that chart values set.
func (in inputs) ofUser() inputs {
	in.values, in.gated = 0, false
	return in
}

// render returns the revision of some inputs. Half of all flaws are mistakes that lint finds.
func (s *system) render(in inputs) rolloutstate.Revision {
	spec := fmt.Appendf(nil, "%q", in.version().Name)
	revision := rolloutstate.NewRevision(fmt.Appendf(nil, `{"%s":"%s-gw","inputs":%s}`,
		datapower.InstanceLabel, s.namespace, spec))
	if revision.Spec, s.specs[string(spec)] = spec, in; in.flaw != "" && s.lintFindsFlaws {
		revision.Mistakes = []rolloutstate.Mistake{{ID: in.flaw, Message: "a file is missing"}}
	}
	return revision
}

func (s *system) inputsOf(revision rolloutstate.Revision) inputs {
	return s.specs[string(revision.Spec)]
}

func (s *system) desiredReplicas() int {
	if s.isStopped || s.hibernating {
		return 0
	}
	return s.replicas
}

// announceInputs tells the checker about valid inputs. It is called when the operator deploys them, or should have.
// The operator never sees inputs that are replaced at once.
func (s *system) announceInputs() {
	if !s.invalid && !s.inputLost && s.inputs != s.announced {
		s.announced = s.inputs
		s.checker.Desire(s.inputs.version())
	}
}

// carryOut makes an event happen.
func (s *system) carryOut(event histories.Event) {
	s.logf("EVENT %s", event)
	s.active = s.now
	replicas := s.desiredReplicas()
	s.edit(event)
	s.command(event)
	s.lose(event)
	if s.desiredReplicas() != replicas {
		s.checker.Scale(s.desiredReplicas())
	}
}

// edit changes the inputs. The model has no Service, so a move of the listener is only a change of a file.
func (s *system) edit(event histories.Event) {
	switch kind := event.Kind; kind {
	case histories.Field:
		if !histories.Examples[event.Subject].KeepsPods {
			s.inputs.spec = s.now
		}
	case histories.BadMove, histories.BadPorts:
		s.inputs.file, s.inputs.badNode = s.now, true
	case histories.GoodSpec:
		s.inputs.spec = s.now
	case histories.GoodFile, histories.Move, histories.MoveFileFirst, histories.MoveSpecFirst, histories.Ports:
		s.inputs.file = s.now
	case histories.Values:
		s.inputs.values = s.now
	case histories.BadFile:
		s.inputs.flaw = fmt.Sprint("flaw-", s.now)
	case histories.FixFile:
		s.inputs.flaw = ""
	case histories.BadResponse:
		s.inputs.response = fmt.Sprint("wrong-", s.now)
	case histories.FixResponse:
		s.inputs.response = ""
	case histories.EditRequests:
		if s.shape.Gate {
			s.requests = event.Subject
			s.checker.Requests(s.requests)
		}
	case histories.BadNode, histories.FixNode:
		s.inputs.badNode = kind == histories.BadNode
	case histories.Invalid, histories.FixInvalid:
		s.invalid = kind == histories.Invalid
	case histories.DeleteInput, histories.RestoreInput:
		s.inputLost = kind == histories.DeleteInput
	case histories.GateValueOn, histories.GateValueOff:
		s.inputs.gated = s.shape.Gate || kind == histories.GateValueOn
	default:
	}
}

func (s *system) command(event histories.Event) {
	switch kind := event.Kind; kind {
	case histories.Pause, histories.Resume:
		s.paused = kind == histories.Pause
		s.checker.Pause(s.paused)
	case histories.Stop, histories.Start:
		s.isStopped = kind == histories.Stop
	case histories.Hibernate, histories.Wake:
		s.hibernating = kind == histories.Hibernate
	case histories.Scale, histories.OutsideScale:
		s.replicas = event.Number
	case histories.SurgeOff, histories.SurgeOn:
		s.surges = s.shape.Surge && kind == histories.SurgeOn
	case histories.Accept:
		if s.set != nil && s.set.plan.Verdict.Rejected() && s.rollout == s.set.plan.Desired {
			s.accepted = s.rollout
			s.checker.Accept(s.revisions[s.rollout].version())
		}
	case histories.Retry:
		s.retry = fmt.Sprint(s.now)
		s.checker.Desire(s.announced.version()) // The operator may replace the canary's pod again.
	case histories.Undo:
		s.undo()
	default:
	}
}

// undo restores the spec and the files of the stable revision, or of the previous one. Chart values stay.
func (s *system) undo() {
	target := s.record.Previous
	if s.record.HasCandidate() || s.invalid || s.inputLost || s.inputs != s.deployed.inputs {
		target = s.record.Stable
	}
	if target != nil {
		restored := s.inputsOf(*target)
		restored.values, restored.gated = s.inputs.values, s.inputs.gated
		s.inputs, s.invalid, s.inputLost = restored, false, false
	}
}

func (s *system) lose(event histories.Event) {
	switch kind := event.Kind; kind {
	case histories.DeletePod:
		s.checker.Disturb()
		s.deletePod(event.Number, false)
	case histories.DeleteStatefulSet, histories.OrphanStatefulSet:
		s.checker.Disturb()
		s.deleteStatefulSet(kind == histories.DeleteStatefulSet)
	case histories.KillHelmOperator, histories.KillSidecar:
		s.killed = kind
		s.checker.OperatorRuns(false)
	case histories.Restore:
		s.restore()
	default:
	}
}

func (s *system) deleteStatefulSet(withPods bool) {
	if s.set == nil {
		return
	}
	s.set, s.active = nil, s.now
	for ordinal := range s.pods {
		if withPods {
			s.deletePod(ordinal, false)
		}
	}
}

// restore continues in a new namespace without pods and DataPowerRollouts. Half of the backups have the StatefulSet,
// which loses its status. With a manual partition, the guide says to leave the StatefulSet out.
func (s *system) restore() {
	s.namespace, s.pods = fmt.Sprint("restored-", s.now), [histories.MaxPods]*pod{}
	if s.set != nil && !s.shape.Manual() && s.random.IntN(2) == 0 {
		s.set.Status = appsv1.StatefulSetStatus{}
	} else {
		s.set = nil
	}
	s.rollout, s.verdict = "", rolloutstate.Verdict{}
	s.checker.Restored()
}
