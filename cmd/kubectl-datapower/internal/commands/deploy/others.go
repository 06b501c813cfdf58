// SPDX-License-Identifier: Apache-2.0

package deploy

import (
	"context"
	"errors"
	"fmt"
	"slices"
	"strings"
	"time"

	"k8s.io/apimachinery/pkg/util/wait"

	"github.com/datapower-operator/datapower-operator/cmd/kubectl-datapower/internal/cli"
	"github.com/datapower-operator/datapower-operator/cmd/kubectl-datapower/internal/commands/preview"
)

// This file applies objects before the record is written. A Namespace must exist for the record, and an object such as
// an ExternalSecret orders a Secret without which the plan cannot pass.

const (
	// secretTimeout is how long a controller may take to provide a Secret.
	secretTimeout = 2 * time.Minute
	planInterval  = 3 * time.Second
)

// awaitsOthers is false for an older commit, because such a run must apply nothing.
func (d *deployment) awaitsOthers(plan preview.FolderPlan) bool {
	return plan.AwaitsOthers && !d.recordsNothing
}

// planAfterOthers applies the objects that the plan does not check. It then repeats the plan until no Secret or key is
// missing, or until the time is over.
func (d *deployment) planAfterOthers(ctx context.Context) (plan preview.FolderPlan, _ error) {
	if err := d.checkNotOvertaken(ctx); err != nil {
		return plan, err
	}
	namespaces, others, _ := d.target.stages(d.others)
	if err := d.applyEarly(slices.Concat(namespaces, others)); err != nil {
		return plan, err
	}
	fmt.Fprintf(d.Out, "Waiting for up to %s for the missing Secrets and keys.\n", secretTimeout)
	deadline := time.Now().Add(secretTimeout)
	err := wait.PollUntilContextCancel(ctx, planInterval, false, func(ctx context.Context) (_ bool, err error) {
		if err := d.checkNotOvertaken(ctx); err != nil {
			return false, err
		}
		plan, err = d.planner.Plan(ctx)
		return !plan.AwaitsOthers || time.Now().After(deadline), err
	})
	return plan, d.withEarlyObjects(err)
}

// checkNotOvertaken fails if the record has changed since the guards have read it, or if someone has created the
// service without a record. It reads the record last, because another deployment writes the record first.
func (d *deployment) checkNotOvertaken(ctx context.Context) error {
	service, err := d.target.readLive(ctx, d.target.service)
	if err != nil {
		return err
	}
	current, err := d.target.readRecord(ctx)
	switch {
	case err != nil:
		return err
	case current.version != d.record.version:
		return d.overtakenError()
	case service != nil && current.data[keyFolder] == "":
		return d.unrecordedRefusal()
	}
	return nil
}

// applyEarly applies objects, and notes them for a later refusal.
func (d *deployment) applyEarly(objects []object) error {
	for _, o := range objects {
		title := preview.Title(o.Unstructured)
		if slices.Contains(d.early, title) {
			continue
		}
		if err := d.target.apply(nil, []object{o}); err != nil {
			return d.withEarlyObjects(err)
		}
		d.early = append(d.early, title)
	}
	return nil
}

// refused returns the beginning of a refusal, which says what is applied.
func (d *deployment) refused() error {
	if len(d.early) == 0 {
		return ErrRefused
	}
	return errors.New("nothing is applied except " + cli.OneLine(strings.Join(d.early, ", ")))
}

// withEarlyObjects adds to an error what is already applied. err may be nil.
func (d *deployment) withEarlyObjects(err error) error {
	if err == nil || len(d.early) == 0 {
		return err
	}
	return fmt.Errorf("%w: %w", d.refused(), err)
}
