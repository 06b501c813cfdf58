// SPDX-License-Identifier: Apache-2.0

package undo

import (
	"cmp"
	"context"
	"fmt"
	"strings"

	"github.com/datapower-operator/datapower-operator/cmd/kubectl-datapower/internal/cli"
	"github.com/datapower-operator/datapower-operator/internal/rollout/rolloutrecord"
	"github.com/datapower-operator/datapower-operator/internal/rollout/rolloutstate"
)

// notRestored names the changes that users must take back themselves.
const notRestored = "An undo restores no Secret, no chart value and no setting that is already in effect without a " +
	"restart, such as expose.\nIf you want to take such a change back, edit it again."

// nothingToUndo explains that the spec and the ConfigMaps are those of the target already.
func (u *undo) nothingToUndo() error {
	sentences := append([]string{"found no edit since " + u.target.title + "."}, u.notes...)
	return fmt.Errorf("%w: %s", ErrNoRevision, strings.Join(sentences, " "))
}

// withWaysBack completes the refusal of a plain undo. It names the other form of the command only if that would work.
func (u *undo) withWaysBack(ctx context.Context, c cli.Clients, refusal error) error {
	refusal = fmt.Errorf("%w\n\n%s", refusal, notRestored)
	ctx = cli.WithoutWarnings(ctx)
	trial, err := u.to(ctx, c, u.previousTarget)
	if err != nil || trial.check(ctx, c) != nil {
		return refusal
	}
	stable, _ := u.stableTarget() // The trial has found the stable revision too.
	edit := cmp.Or(rolloutrecord.EditOf(trial.target.Revision, stable.Revision), strings.Join(trial.changed, " and "))
	return fmt.Errorf("%w\n\nThe last stable edit has changed %s. To take that edit back, run\n  %s %s",
		refusal, cli.OneLine(edit), rolloutstate.Command("undo", u.Service), rolloutstate.ToPrevious)
}
