// SPDX-License-Identifier: Apache-2.0

package undo

import (
	"context"
	"errors"
	"fmt"

	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/client-go/util/retry"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/datapower-operator/datapower-operator/api/datapower/v1beta3"
	"github.com/datapower-operator/datapower-operator/cmd/kubectl-datapower/internal/cli"
	"github.com/datapower-operator/datapower-operator/cmd/kubectl-datapower/internal/cli/interrupt"
)

var errEditedMeanwhile = errors.New("the object has changed since the command read it: repeat the command")

// check finds out whether the undo can succeed as a whole. It changes nothing.
func (u *undo) check(ctx context.Context, c cli.Clients) error {
	if _, err := u.unedited(ctx, c.Objects); err != nil {
		return fmt.Errorf("nothing was changed: %w", err)
	}
	if err := u.checkReferences(ctx, c); err != nil {
		return fmt.Errorf("nothing was changed: %w", err)
	}
	if err := u.write(ctx, client.NewDryRunClient(c.Objects)); err != nil {
		return fmt.Errorf("nothing was changed: %w", err)
	}
	return nil
}

// carryOut checks the undo again before it writes, because the cluster can change while the user reads the question.
func (u *undo) carryOut(ctx context.Context, c cli.Clients) error {
	if err := u.check(ctx, c); err != nil {
		return err
	}
	interrupt.GuardOf(ctx).OnSignal(u.mayBeIncomplete)
	if err := u.write(ctx, c.Objects); err != nil {
		return fmt.Errorf("%w: %w", err, u.mayBeIncomplete())
	}
	return nil
}

// write changes the ConfigMaps first, because the spec may name one that was deleted.
//
// Unlike an annotation, these writes keep the field manager kubectl-datapower. Flux restores the fields that are in Git
// under any manager. Under another manager, only the remaining fields would survive, and Git could never remove them.
func (u *undo) write(ctx context.Context, objects client.Client) error {
	for _, one := range u.restores {
		err := one.Write(ctx, objects)
		if apierrors.IsConflict(err) {
			err = errEditedMeanwhile
		}
		if err != nil {
			return fmt.Errorf("restore ConfigMap %s: %w", one.Live.Name, err)
		}
	}
	u.stored = u.after.DeepCopy()
	if u.after == u.Service {
		return nil
	}
	// The operator's writes of the status cause conflicts too, so the command tries again while the spec is unedited.
	err := retry.RetryOnConflict(retry.DefaultRetry, func() error { return u.writeSpec(ctx, objects) })
	if err != nil {
		return fmt.Errorf("change DataPowerService %s/%s: %w", u.Service.Namespace, u.Service.Name, err)
	}
	return nil
}

func (u *undo) writeSpec(ctx context.Context, objects client.Client) error {
	live, err := u.unedited(ctx, objects)
	if err != nil {
		return err
	}
	u.stored = live.DeepCopy()
	u.stored.Spec = *u.after.Spec.DeepCopy()
	return objects.Patch(ctx, u.stored, client.MergeFromWithOptions(live, client.MergeFromWithOptimisticLock{}))
}

// unedited reads the service again, and fails unless the service still has the spec that the diff has shown. A patch
// replaces whole lists, so it could erase a newer edit.
func (u *undo) unedited(ctx context.Context, objects client.Reader) (*v1beta3.DataPowerService, error) {
	live := &v1beta3.DataPowerService{}
	if err := objects.Get(ctx, client.ObjectKeyFromObject(u.Service), live); err != nil {
		return nil, fmt.Errorf("read the service again: %w", err)
	}
	if live.UID != u.Service.UID || live.Generation != u.Service.Generation {
		return nil, fmt.Errorf("DataPowerService %s: %w", live.Name, errEditedMeanwhile)
	}
	return live, nil
}

// mayBeIncomplete explains a failure or an interruption between the writes, which cannot be one transaction.
func (u *undo) mayBeIncomplete() error {
	return fmt.Errorf("only a part of %s may be restored: compare the cluster with the difference above",
		u.target.title)
}
