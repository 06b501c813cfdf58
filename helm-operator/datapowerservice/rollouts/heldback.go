// SPDX-License-Identifier: Apache-2.0

package rollouts

import (
	"cmp"
	"context"
	"encoding/json"
	"fmt"
	"maps"

	appsv1 "k8s.io/api/apps/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/util/sets"
	"k8s.io/utils/ptr"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/datapower-operator/datapower-operator/api/datapower"
	"github.com/datapower-operator/datapower-operator/api/datapower/v1beta3"
	"github.com/datapower-operator/datapower-operator/helm-operator/apply/driftrule"
	"github.com/datapower-operator/datapower-operator/helm-operator/datapowerservice/podrules"
	"github.com/datapower-operator/datapower-operator/helm-operator/kind"
	"github.com/datapower-operator/datapower-operator/internal/rollout/rolloutrecord"
	"github.com/datapower-operator/datapower-operator/internal/rollout/rolloutstate"
)

// This file makes sure that no ignore-drift rule lets a revision count as deployed while the pods run something else:
//
//   - A new change is refused if a rule would hold back its files, its login or an image.
//   - A rule is suspended for one write if the rule came after the change, or would hold back a rollback.
//   - A StatefulSet that already differs from the record causes a warning: see [Stager.checkTemplate].
//
// None of this costs a request unless a rule concerns the pod template.

// refuseHeldBack returns a *kind.BlockedError if a rule would keep a rendered revision from the gateways.
func (s *Stager) refuseHeldBack(ctx context.Context, in kind.Staging, d Deployment) error {
	rules := podrules.Of(in.Ignored)
	if len(rules) == 0 || !d.isCurrent() {
		return nil
	}
	set, err := setOf(ctx, s.Cached, in.Resource)
	if err != nil {
		return err
	}
	record, _, err := s.observe(ctx, in, set)
	if err != nil {
		return err
	}
	next, err := revisionIn(d.Rendered[workloadIn(d.Rendered, in.Resource.GetName())])
	if err != nil {
		return err
	}
	next.Spec, err = s.runningSpec(in.Resource, d.Service, next)
	if err != nil {
		return err
	}
	isFirstWrite := record.Stable == nil && (set == nil || !record.HasDesired())
	if isFirstWrite || next.Hash == record.Desired.Hash {
		return nil
	}
	stable := ptr.Deref(record.Stable, record.Desired)
	holding, what := rulesAgainst(rules, stable, next)
	if len(holding) == 0 {
		return nil
	}
	// The user may ask for the files or the image that a rule has kept in the StatefulSet.
	if set != nil && warnsOfHeldBack(in.Resource) {
		stable.Template, err = s.liveTemplate(ctx, in.Resource)
		if err != nil {
			return err
		}
		holding, what = rulesAgainst(rules, stable, next)
		if len(holding) == 0 {
			return nil
		}
	}
	message := fmt.Sprintf("ignore-drift would keep the new %s from the gateways: remove the rule %s, "+
		"or take the change back", what, holding)
	return &kind.BlockedError{Reason: datapower.ReasonChangeHeldBack, Message: message}
}

// rulesAgainst returns the rules that would hold back a change, and what they would hold back. An image counts only if
// the user has asked for it. Otherwise a channel that has moved would stop the renewal of a certificate.
func rulesAgainst(rules podrules.Rules, present, next rolloutrecord.Revision) (holding podrules.Rules, what string) {
	holding = rules.HoldingBack(podrules.Files, present.Template, next.Template)
	var ofImage podrules.Rules
	if rolloutrecord.UserChangesImage(present, next) {
		ofImage = rules.HoldingBack(podrules.Image, present.Template, next.Template)
	}
	userChangesSidecar := len(present.Spec) > 0 && !maps.Equal(ownSidecarImages(present), ownSidecarImages(next))
	if userChangesSidecar {
		ofSidecars := rules.HoldingBack(podrules.OtherImages(next.Template), present.Template, next.Template)
		ofImage = sets.List(sets.New(ofImage...).Insert(ofSidecars...))
	}
	switch {
	case len(ofImage) == 0:
		return holding, "files"
	case len(holding) == 0:
		return ofImage, "image"
	}
	return sets.List(sets.New(holding...).Insert(ofImage...)), "files and image"
}

// ownSidecarImages returns the images of spec.extraInitContainers in the stored spec of a revision, by container.
func ownSidecarImages(revision rolloutrecord.Revision) map[string]string {
	var spec v1beta3.DataPowerServiceSpec
	_ = json.Unmarshal(revision.Spec, &spec) // An unknown spec has no containers.
	images := map[string]string{}
	for _, container := range spec.ExtraInitContainers {
		images[container.Name] = container.Image
	}
	return images
}

// suspendRules switches off the rules that would keep a plan's template from replacing the template in the
// StatefulSet. set may be nil.
func (s *Stager) suspendRules(
	ctx context.Context, in kind.Staging, staged *unstructured.Unstructured, record rolloutrecord.Record,
	plan rolloutstate.Plan, set *appsv1.StatefulSet,
) error {
	rules := podrules.Of(in.Ignored)
	if len(rules) == 0 || set == nil {
		return nil
	}
	writtenPlan := rolloutstate.PlanOf(set)
	writtenHash := writtenPlan.Hash
	if writtenPlan.IsLegacy() || writtenHash == plan.Hash {
		return nil
	}
	written := cmp.Or(record.WithHash(writtenHash), s.Record().WithHash(writtenHash))
	leavesCandidate := record.Stable != nil && record.Stable.Hash != writtenHash
	var suspended podrules.Rules
	if leavesCandidate {
		kept, err := s.rulesKeepingCandidate(ctx, in.Resource, rules, written, *record.Stable)
		if err != nil {
			return err
		}
		suspended = kept
	}
	// The revision was recorded before the user has added the rule, or else the revision would have been refused.
	if start := cmp.Or(record.Stable, written); start != nil {
		later, _ := rulesAgainst(rules, *start, *record.WithHash(plan.Hash))
		suspended = append(suspended, later...)
	}
	driftrule.Suspend(staged, suspended)
	return nil
}

// rulesKeepingCandidate returns the rules on those fields that a candidate has really changed in the StatefulSet. A
// field that has kept the value of another program is not among them. candidate is nil if the record has lost it.
func (s *Stager) rulesKeepingCandidate(
	ctx context.Context, cr client.Object, rules podrules.Rules, candidate *rolloutrecord.Revision,
	stable rolloutrecord.Revision,
) (podrules.Rules, error) {
	if candidate != nil {
		rules = rules.HoldingBack(podrules.Everything, candidate.Template, stable.Template)
	}
	if len(rules) == 0 {
		return nil, nil
	}
	live, err := s.liveTemplate(ctx, cr)
	if err != nil {
		return nil, err
	}
	history, err := s.controllerRevisions(ctx, cr)
	if err != nil {
		return nil, err
	}
	for _, ran := range history {
		if ran.Name == stable.Name {
			return rules.HoldingBack(podrules.Everything, live, ran.Template), nil
		}
	}
	return rules, nil
}

// liveTemplate reads the pod template of the StatefulSet, which the cache lacks.
func (s *Stager) liveTemplate(ctx context.Context, cr client.Object) (json.RawMessage, error) {
	set, err := setOf(ctx, s.Live, cr)
	if set == nil {
		return nil, err
	}
	return json.Marshal(set.Spec.Template)
}
