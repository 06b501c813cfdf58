// SPDX-License-Identifier: Apache-2.0

package deploy

import (
	"context"
	"errors"
	"fmt"
	"os"
	"runtime/debug"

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
	built    []manifest.Object
	project  project

	// checkGuards sets these fields.
	target target
	record record
	// stable is the result of [target.readStable]. It is empty if no rule has needed it.
	stable string
	// recordsNothing is true for an older commit that passes because it changes no object. Such a run applies and
	// records nothing, but it still promotes, and deletes the old ConfigMaps.
	recordsNothing bool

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
	const percent, softLimit = 400, 512 << 20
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
	d.built, err = lint.Folder(d.Options, d.folder, d.isStrict)
	if err != nil {
		return err
	}
	d.project, err = findProject(ctx, d.request, d.built)
	if err != nil {
		return err
	}
	d.checkout.isDirty = d.checkout.hasEdits(ctx, d.folder, d.project.home())
	return nil
}

// checkGuards connects to the cluster, and checks the folder and the commit against the record.
func (d *deployment) checkGuards(ctx context.Context) (err error) {
	d.target, err = newTarget(d.Options, d.built, d.project, d.isServerSide)
	if err != nil {
		return err
	}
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
	effect, err := preview.PlanOfFiles(ctx, d.Options, d.target.Clients, d.built, d.isServerSide)
	if err != nil {
		return err
	}
	return d.checkEffect(ctx, effect)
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
	return fmt.Errorf("%w. Correct the cause that the plan names, and deploy again", ErrRefused)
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

func (d *deployment) apply(ctx context.Context) error {
	live, err := d.begin(ctx)
	if err != nil || d.recordsNothing { // An apply could only take back a deployment that has begun since the check.
		return err
	}
	return d.target.apply(live)
}
