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
	"github.com/datapower-operator/datapower-operator/cmd/kubectl-datapower/internal/commands/rollout"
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

	// plan sets these fields.
	target target
	record record
	// onlyWatches is true for an older commit that passes because it changes no object. Such a run applies and
	// records nothing, but it still deletes the old ConfigMaps.
	onlyWatches bool

	// apply sets these fields. outdated has the older versions of the folder's ConfigMaps.
	generation int64
	outdated   []string
}

func (d *deployment) run(ctx context.Context) error {
	collectLessOften()
	steps := []struct {
		name string
		run  func(context.Context) error
	}{
		{"lint", d.lint}, {"plan", d.plan}, {"apply", d.apply},
		{"wait", d.wait}, {"record", d.recordSuccess}, {"prune", d.prune},
	}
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

func (d *deployment) plan(ctx context.Context) (err error) {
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
	if err := d.checkOrder(ctx); err != nil {
		return err
	}
	effect, err := preview.PlanOfFiles(ctx, d.Options, d.target.Clients, d.built, d.isServerSide)
	if err != nil {
		return err
	}
	return d.checkEffect(effect)
}

func (d *deployment) checkEffect(effect string) error {
	switch effect {
	case forecast.Nothing, forecast.Update, forecast.Restart:
		return nil
	case forecast.Outage:
		if d.allowsOutage {
			return nil
		}
		return d.outageRefusal()
	case forecast.Blocked:
		return d.blockedRefusal()
	}
	return fmt.Errorf("%w. Correct the cause that the plan names, and deploy again", ErrRefused)
}

func (d *deployment) apply(ctx context.Context) error {
	live, err := d.target.listConfigMaps(ctx)
	if err != nil {
		return err
	}
	d.outdated = olderVersions(live, d.target.objects)
	if d.onlyWatches { // An apply could only take back a deployment that has begun since the check.
		fmt.Fprintln(d.Out, "The cluster already has the objects of this older commit.")
		return nil
	}
	if err := d.recordStart(ctx); err != nil {
		return err
	}
	d.generation, err = d.target.apply(live)
	return err
}

func (d *deployment) wait(ctx context.Context) error {
	err := rollout.WatchDeployment(ctx, d.Options, d.target.Clients, d.target.key.Name, d.timeout)
	if errors.Is(err, cli.ErrSoaking) {
		return fmt.Errorf("%w\nThen deploy again, which records the commit and deletes the old ConfigMaps", err)
	}
	if err != nil {
		return err
	}
	// The wait follows the newest change, so its success may be that of another deployment.
	service, err := d.target.ReadService(ctx, d.target.key.Name)
	if err != nil || service.Generation == d.generation {
		return err
	}
	return d.checkNotReplaced(ctx)
}

func (d *deployment) checkNotReplaced(ctx context.Context) error {
	isApplied, err := d.target.isApplied(ctx)
	if err != nil || isApplied {
		return err
	}
	return fmt.Errorf("another change has replaced this deployment of %s: deploy again if %s should run there",
		d.target.key, d.folder)
}
