// SPDX-License-Identifier: Apache-2.0

package deploy

import (
	"context"
	"errors"
	"fmt"
	"os"
	"runtime/debug"
	"slices"

	"github.com/datapower-operator/datapower-operator/cmd/kubectl-datapower/internal/cli"
	"github.com/datapower-operator/datapower-operator/cmd/kubectl-datapower/internal/cluster/dryrun"
	"github.com/datapower-operator/datapower-operator/cmd/kubectl-datapower/internal/commands/lint"
	"github.com/datapower-operator/datapower-operator/cmd/kubectl-datapower/internal/commands/preview"
	"github.com/datapower-operator/datapower-operator/cmd/kubectl-datapower/internal/project/manifest"
	"github.com/datapower-operator/datapower-operator/helm-operator/datapowerservice/forecast"
)

// ErrRefused is returned if a check stops the deployment before the first write.
var ErrRefused = errors.New("nothing is applied")

// deployment is one run of the command. Each step fills in the fields that the later steps need.
type deployment struct {
	cli.Options
	request

	// lint sets these fields.
	checkout checkout
	project  project
	planner  preview.FolderPlanner
	target   target

	// checkGuards sets these fields.
	record record
	// stable is the result of [target.readStable]. It is empty if no rule has needed it.
	stable string
	// recordsNothing is true for an older commit that passes because it changes no object. Such a run applies and
	// records nothing, but it still promotes, and deletes the old ConfigMaps.
	recordsNothing bool

	// plan sets others, which is [preview.FolderPlan.Others].
	others []string
	// applyEarly sets early, which names the objects that were applied before the record was written.
	early []string

	// begin sets outdated, which has the older versions of the folder's ConfigMaps.
	outdated []string
	// wait sets revision, which is [rollout.Outcome.Revision].
	revision string
	// leftovers has the result of the last call of [deployment.compare].
	leftovers string
}

type step struct {
	name string
	run  func(context.Context) error
}

func (d *deployment) steps() []step {
	first := []step{{"lint", d.lint}, {"plan", d.plan}, {"apply", d.apply}}
	if d.promotes {
		first = []step{{"lint", d.lint}, {"compare", d.checkApproval}}
	}
	return append(first, step{"wait", d.wait}, step{"record", d.recordSuccess}, step{"prune", d.prune})
}

func (d *deployment) run(ctx context.Context) error {
	collectLessOften()
	steps := d.steps()
	for i, step := range steps {
		fmt.Fprintf(d.Out, "[%d/%d] %s\n", i+1, len(steps), step.name)
		if err := step.run(ctx); err != nil {
			return err
		}
	}
	fmt.Fprintf(d.Out, "Deployed %s to %s. Commit: %s\n", cli.OneLine(d.folder), d.target.key, d.checkout.describe())
	return nil
}

// collectLessOften trades memory for CPU time. Near the soft limit, Go collects garbage as often as needed.
func collectLessOften() {
	const percent, softLimit = 400, 192 << 20
	if os.Getenv("GOGC")+os.Getenv("GOMEMLIMIT") == "" {
		debug.SetGCPercent(percent)
		debug.SetMemoryLimit(softLimit)
	}
}

func (d *deployment) lint(ctx context.Context) (err error) {
	if !manifest.IsKustomization(d.folder) {
		return fmt.Errorf("%s has no kustomization.yaml: name the folder of the project or of an overlay", d.folder)
	}
	d.checkout, err = readCheckout(ctx, d.folder)
	if err != nil {
		return err
	}
	built, err := lint.Build(d.Options, d.folder)
	if err != nil {
		return err
	}
	d.project, err = findProject(ctx, d.request, built)
	if err != nil {
		return err
	}
	d.checkout.isDirty = d.checkout.hasEdits(ctx, d.folder, d.project.home())
	clients, err := connect(d.Options, d.project)
	if err != nil {
		return err
	}
	if err := d.lintForSite(ctx, clients, built); err != nil {
		return err
	}
	d.target, err = newTarget(d.Options, clients, built, d.project, d.isServerSide)
	return err
}

// lintForSite lints the folder with the chart values that the plan uses.
func (d *deployment) lintForSite(ctx context.Context, c cli.Clients, built []manifest.Object) (err error) {
	folder := preview.Folder{Objects: built, IsServerSide: d.isServerSide, OperatorNamespace: d.operatorNamespace}
	d.planner, err = preview.NewFolderPlanner(ctx, d.Options, c, folder)
	if err != nil {
		return err
	}
	err = lint.Folder(d.Options, d.planner.Chart(), d.folder, built, d.isStrict)
	if cause := d.planner.WhyDefaults(); cause != "" && errors.Is(err, lint.ErrFindings) {
		return fmt.Errorf("%w. They were checked with the default chart values, because %s", err, cause)
	}
	return err
}

// checkGuards checks the folder and the commit against the record.
func (d *deployment) checkGuards(ctx context.Context) (err error) {
	d.record, err = d.target.readRecord(ctx)
	if err != nil {
		return err
	}
	service, err := d.target.readLive(ctx, d.target.service)
	if err != nil {
		return err
	}
	if err := d.checkOwner(ctx, service != nil); err != nil {
		return err
	}
	if !d.isServerSide && dryrun.NeedsServerSide(service) {
		return d.methodRefusal()
	}
	return d.checkOrder(ctx)
}

func (d *deployment) plan(ctx context.Context) error {
	if err := d.checkGuards(ctx); err != nil {
		return err
	}
	plan, err := d.planner.Plan(ctx)
	if err != nil {
		return err
	}
	d.others = plan.Others
	if d.awaitsOthers(plan) && d.appliesOthersFirst {
		plan, err = d.planAfterOthers(ctx)
		if err != nil {
			return err
		}
	}
	plan.Print(d.Out)
	if d.awaitsOthers(plan) {
		return d.secretRefusal()
	}
	return d.checkEffect(ctx, plan.Effect)
}

func (d *deployment) checkEffect(ctx context.Context, effect string) error {
	switch effect {
	case forecast.Nothing, forecast.Update, forecast.Restart:
		return nil
	case forecast.Outage:
		if d.allowsOutage {
			return nil
		}
		return d.outageRefusal()
	case forecast.Blocked:
		return d.blockedRefusal(ctx)
	}
	return fmt.Errorf("%w. Correct the cause that the plan names, and deploy again", d.refused())
}

// begin notes the old ConfigMaps, and records the commit. It returns the project's live ConfigMaps.
func (d *deployment) begin(ctx context.Context) (configMaps, error) {
	live, err := d.target.listConfigMaps(ctx)
	if err != nil {
		return nil, err
	}
	d.outdated = olderVersions(live, d.target.objects)
	if d.recordsNothing {
		fmt.Fprintln(d.Out, "The cluster already has the objects of this older commit.")
		return live, nil
	}
	return live, d.recordStart(ctx)
}

// apply writes the record as early as it can, because that write fails if another deployment has begun.
func (d *deployment) apply(ctx context.Context) error {
	namespaces, others, inputs := d.target.stages(d.others)
	if d.record.version == "" { // The record's namespace may not exist yet.
		if err := d.applyEarly(namespaces); err != nil {
			return err
		}
		namespaces = nil
	}
	live, err := d.begin(ctx)
	if err != nil || d.recordsNothing { // An apply could only take back a deployment that has begun since the check.
		return d.withEarlyObjects(err)
	}
	return d.target.apply(live, slices.Concat(namespaces, others, inputs, []object{d.target.service}))
}
