// SPDX-License-Identifier: Apache-2.0

// Package undo implements the command rollout undo, which restores the spec and the ConfigMaps of an earlier revision.
package undo

import (
	"context"
	"errors"
	"fmt"
	"slices"
	"strings"

	"github.com/spf13/cobra"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/yaml"

	"github.com/datapower-operator/datapower-operator/api/datapower"
	"github.com/datapower-operator/datapower-operator/api/datapower/v1beta3"
	"github.com/datapower-operator/datapower-operator/cmd/kubectl-datapower/internal/cli"
	"github.com/datapower-operator/datapower-operator/cmd/kubectl-datapower/internal/cli/diff"
	"github.com/datapower-operator/datapower-operator/cmd/kubectl-datapower/internal/cluster/revisions"
	"github.com/datapower-operator/datapower-operator/helm-operator/datapowerservice"
	"github.com/datapower-operator/datapower-operator/helm-operator/reconciler/references"
	"github.com/datapower-operator/datapower-operator/internal/service/expose"
	"github.com/datapower-operator/datapower-operator/internal/service/tracking"
)

// ErrNoRevision is returned when there is no revision to go back to.
var ErrNoRevision = errors.New("nothing to undo")

func NewCommand(o cli.Options) *cobra.Command {
	var asked request
	const short = "Restore the spec and the ConfigMaps of an earlier revision"
	cmd := o.Command("undo NAME", short, func(ctx context.Context, c cli.Clients, name string) error {
		c.Objects = client.WithFieldOwner(c.Objects, datapower.UndoFieldManager) // The webhook checks this name.
		u, err := planUndo(ctx, c, name, asked.selection)
		if err != nil {
			return err
		}
		if len(u.changed) == 0 {
			fmt.Fprintf(o.Out, "%s/%s already has the spec and the ConfigMaps of %s, so nothing was changed. %s\n",
				c.Namespace, name, u.target.title, revisions.NextStep(u.Service))
			return nil
		}
		fmt.Fprint(cli.Verbatim(o.Out), u.diff)
		for _, note := range u.notes {
			fmt.Fprintln(o.ErrOut, note)
		}
		if err := u.check(ctx, c); err != nil {
			return err
		}
		note, err := u.checkShared(ctx, c, asked)
		if err != nil {
			return err
		}
		if note != "" {
			fmt.Fprintln(o.ErrOut, note)
		}
		if len(u.deleted) > 0 {
			fmt.Fprintf(o.ErrOut, "The operator will delete these objects: %s.\n", strings.Join(u.deleted, ", "))
		}
		what := strings.Join(u.changed, " and ")
		question := fmt.Sprintf("This changes %s of %s/%s, and %s.", what, c.Namespace, name,
			u.consequence(u.target, !u.partial))
		if !asked.yes && !o.Confirmed(question) {
			return cli.ErrNotConfirmed
		}
		if _, err := u.checkShared(ctx, c, asked); err != nil { // A service may be newer than the question.
			return err
		}
		if err := u.carryOut(ctx, c); err != nil {
			return err
		}
		fmt.Fprintf(o.Out, "%s/%s has %s of %s. %s\n", c.Namespace, name, what, u.target.title+u.renumbering(),
			revisions.NextStep(u.Service))
		return nil
	})
	cmd.Long = short + `.

By default, the command returns to the stable revision, and so takes back the edits that are not stable yet. If there
is no such edit, the command changes nothing and fails. With --to-revision=previous, the command then takes back the
last edit that has become stable. A repetition changes nothing until that return is stable, and then takes the return
back.

Settings that restart no gateway stay, for example replicas and expose, unless the operator has refused them. The
requests of the rollout gate go back with the revision. If a channel may give another firmware now, the command writes
the exact version. Secrets and chart values are not restored. Your next apply removes each restored field and key that
your files lack. A return to the previous release does not soak. If the undo does soak, the command says so.

The command shows the difference, and asks first. It names the ports that will close, and the objects that will be
deleted. If the revision cannot be restored, or if another service uses a ConfigMap that would change, the command
changes nothing and fails.`
	cmd.Flags().Var(&asked.selection, "to-revision",
		`a number from rollout history, or "previous" for the revision before the last edit`)
	cmd.Flags().BoolVarP(&asked.yes, "yes", "y", false, "skip the confirmation prompt")
	cmd.Flags().BoolVar(&asked.allowsShared, allowSharedFlag, false, "also restore ConfigMaps that other services use")
	return cmd
}

// undo is the way back to a revision.
type undo struct {
	revisions.History
	target undoTarget
	// after is the service after the undo. It is the same pointer as service if the spec stays.
	after *v1beta3.DataPowerService
	// stored is the API server's response to the last write of after. The webhook may have added defaults.
	stored   *v1beta3.DataPowerService
	restores []revisions.Restore
	// partial is true if a Secret may still differ from the target after the undo.
	partial bool

	diff                    string
	changed, deleted, notes []string
}

func planUndo(ctx context.Context, c cli.Clients, name string, selected selection) (*undo, error) {
	r, err := revisions.Read(ctx, c, name)
	if err != nil {
		return nil, err
	}
	u := &undo{}
	sealKey, err := datapowerservice.SealKey(ctx, r.Service, references.NewReader(c.Objects, c.Objects))
	if apierrors.IsForbidden(err) {
		u.notes = append(u.notes, "You may not read the service's hash key, so the earlier spec was not verified. "+
			"Read the difference carefully.")
	} else if err != nil {
		return nil, err
	}
	if u.History, err = revisions.ReadHistory(ctx, c, r, sealKey); err != nil {
		return nil, err
	}
	return u.toSelected(ctx, c, selected)
}

// toSelected returns the plan for a value of --to-revision. The plan has no change if an earlier run has made it.
func (u *undo) toSelected(ctx context.Context, c cli.Clients, selected selection) (*undo, error) {
	if selected.number != 0 {
		return u.to(ctx, c, func() (undoTarget, error) { return u.numberedTarget(selected.number) })
	}
	toStable, err := u.to(ctx, c, u.stableTarget)
	isStable := errors.Is(err, ErrNoRevision)
	switch {
	case isStable && selected.isPrevious:
		return u.to(ctx, c, u.previousTarget)
	case isStable:
		return nil, u.withWaysBack(ctx, c, err)
	case selected.isPrevious:
		if begun := u.begunReturn(ctx, c, toStable, err == nil); begun != nil {
			return begun, nil
		}
	}
	return toStable, err
}

// begunReturn returns the rest of a return to the previous revision, or nil if the unstable edit is no such return.
func (u *undo) begunReturn(ctx context.Context, c cli.Clients, toStable *undo, isPlanned bool) *undo {
	rest, err := u.to(cli.WithoutWarnings(ctx), c, u.previousTarget)
	isWritten := rest != nil && errors.Is(err, ErrNoRevision)
	isInterrupted := err == nil && isPlanned && rest.finishes(toStable)
	if isWritten || isInterrupted {
		return rest
	}
	return nil
}

// finishes reports whether the unstable edit is the first half of this undo, which an interruption has left. That edit
// has changed only ConfigMaps of the target, and has given them the target's content.
func (u *undo) finishes(toStable *undo) bool {
	isForeign := func(edited revisions.Restore) bool {
		return !slices.ContainsFunc(v1beta3.References(u.after), func(ref v1beta3.Reference) bool {
			return ref.Kind == v1beta3.KindConfigMap && ref.Name == edited.Live.Name
		})
	}
	return len(u.restores) == 0 && toStable.after == u.Service && !slices.ContainsFunc(toStable.restores, isForeign)
}

// to returns a new plan for a target. It returns [ErrNoRevision] if there is nothing to change.
func (u *undo) to(ctx context.Context, c cli.Clients, find func() (undoTarget, error)) (*undo, error) {
	target, err := find()
	if err != nil {
		return nil, err
	}
	planned := &undo{History: u.History, target: target, after: u.Service, notes: slices.Clone(u.notes)}
	return planned, planned.plan(ctx, c)
}

// plan finds all changes.
func (u *undo) plan(ctx context.Context, c cli.Clients) error {
	u.noteCircumstances()
	snapshot, err := u.inputsOfTarget(ctx, c)
	if err != nil {
		return err
	}
	if err := u.addSpec(ctx, c); err != nil {
		return fmt.Errorf("compare the spec with %s: %w: edit the DataPowerService instead", u.target.title, err)
	}
	if err := u.addInputs(ctx, c, snapshot); err != nil {
		return err
	}
	u.noteSitePart()
	if len(u.changed) == 0 {
		return u.nothingToUndo()
	}
	u.noteClosingPorts()
	u.noteSoak()
	return nil
}

// noteCircumstances names a refusal of the operator, and the tools that would repeat the change.
func (u *undo) noteCircumstances() {
	if failure := u.Failure(); failure != nil { // A Secret that was refused is in no revision.
		u.notes = append(u.notes, "The operator refused the last change: "+cli.OneLine(failure.Message)+".")
	}
	if u.Service.Labels[tracking.Flux] != "" {
		u.notes = append(u.notes, "Flux manages this service, and repeats the change at its next reconcile. "+
			"Revert the commit, or suspend the Kustomization first.")
	}
	if u.Service.Annotations[tracking.ArgoCD] != "" {
		u.notes = append(u.notes, "Argo CD manages this service. Its next sync repeats the change. "+
			"Revert the commit instead.")
	}
}

// addSpec plans the change of the spec, and finds the objects that the change deletes.
func (u *undo) addSpec(ctx context.Context, c cli.Clients) error {
	p, err := newPredictor(ctx, c, u.Service)
	if err != nil {
		return err
	}
	specs, err := u.specs(p)
	if err != nil {
		return err
	}
	result, err := u.admittedResult(ctx, c, specs)
	if err != nil {
		return err
	}
	kept := slices.DeleteFunc(result.differences(specs.target), func(field string) bool {
		return slices.Contains(result.differences(specs.live), field)
	})
	if len(kept) > 0 {
		u.notes = append(u.notes, "These settings stay, because they restart no gateway: "+strings.Join(kept, ", ")+".")
	}
	if len(result.differences(specs.live)) == 0 {
		return nil
	}
	if u.after, err = result.applyTo(u.Service); err != nil {
		return err
	}
	if u.deleted, err = p.deletions(ctx, c, result, specs.live, specs.deployed); err != nil {
		return err
	}
	u.changed = []string{"the spec"}
	u.diff, err = diffSpecs(u.Service.Spec, u.after.Spec, u.target.title)
	return err
}

// specs collects the specs that the undo chooses from.
func (u *undo) specs(p predictor) (specs specUndo, err error) {
	specs.effectsOf = p.effectsOf
	if specs.live, err = fieldsOf(u.Service.Spec); err != nil {
		return specs, err
	}
	specs.served = u.target.Needs().Listeners // The listeners of an old revision may be unknown.
	if specs.target, err = recordedFields(u.target.Spec, u.Service.Spec, specs.served); err != nil {
		return specs, err
	}
	if specs.target, err = u.withFirmwareOf(specs.target, p.chart.Catalogue); err != nil {
		return specs, err
	}
	specs.deployed = specs.target.with("replicas", specs.live) // Without a record, this is the best guess.
	if u.Record != nil && len(u.Record.Desired.Spec) > 0 {
		if specs.deployed, err = recordedFields(u.Record.Desired.Spec, u.Service.Spec, expose.Listeners{}); err != nil {
			return specs, err
		}
	}
	specs.refused = specs.blame(u.Failure(), u.Service.Status.RefusedObjects, u.InputsEdited)
	return specs, nil
}

// admittedResult returns the spec after the undo. If the API server refuses the newer settings together with the
// target, the API server is asked about each setting.
func (u *undo) admittedResult(ctx context.Context, c cli.Clients, specs specUndo) (specFields, error) {
	var failure error
	admitted := func(spec specFields) bool {
		after, err := spec.applyTo(u.Service)
		if err == nil {
			err = c.Objects.Patch(ctx, after, client.MergeFrom(u.Service), client.DryRunAll)
		}
		if refused := apierrors.IsInvalid(err) || apierrors.IsForbidden(err); !refused && err != nil {
			failure = err // A lost connection is no reason to take a setting back.
		}
		return err == nil
	}
	result, err := specs.result(func(specFields) bool { return true })
	if err == nil && !admitted(result) {
		result, err = specs.result(admitted)
	}
	return result, errors.Join(err, failure)
}

func diffSpecs(live, after v1beta3.DataPowerServiceSpec, title string) (string, error) {
	texts := make([]string, 2)
	for i, spec := range []v1beta3.DataPowerServiceSpec{live, after} {
		data, err := yaml.Marshal(withoutHeaderValues(spec))
		if err != nil {
			return "", fmt.Errorf("write the spec: %w", err)
		}
		texts[i] = string(data)
	}
	return diff.Texts("live", title, texts[0], texts[1]), nil
}

// withoutHeaderValues returns a copy of a spec without the values of the requests' headers, which may be credentials.
func withoutHeaderValues(spec v1beta3.DataPowerServiceSpec) v1beta3.DataPowerServiceSpec {
	if spec.RolloutGate = spec.RolloutGate.DeepCopy(); spec.RolloutGate == nil {
		return spec
	}
	for _, request := range spec.RolloutGate.Requests {
		for i := range request.Headers {
			if request.Headers[i].Value != "" {
				request.Headers[i].Value = "<hidden>"
			}
		}
	}
	return spec
}
