// SPDX-License-Identifier: Apache-2.0

package undo

import (
	"context"
	"errors"
	"fmt"
	"strings"

	apierrors "k8s.io/apimachinery/pkg/api/errors"

	"github.com/datapower-operator/datapower-operator/api/datapower/v1beta3"
	"github.com/datapower-operator/datapower-operator/cmd/kubectl-datapower/internal/cli"
	"github.com/datapower-operator/datapower-operator/internal/observed"
	"github.com/datapower-operator/datapower-operator/internal/rolloutrecord"
	"github.com/datapower-operator/datapower-operator/internal/rolloutstate"
)

var errNoEdit = errors.New("nothing was changed, because the newest change is a renewal or a site change")

// waysBack says how to take back what an undo does not restore.
const waysBack = "To take back a renewal, restore the earlier content of the Secret.\n" +
	"To take back a site change, revert the chart values or the upgrade of the operator.\n" +
	"If a channel has brought new firmware, you can also write the earlier version into spec.version."

// checkNewestChange returns an error if a plain undo would skip the newest change, and take back an older one.
func (u *undo) checkNewestChange(ctx context.Context, c cli.Clients) error {
	if u.Record == nil || u.Undeployed() {
		return nil
	}
	if rolloutrecord.EndsWithoutEdit(*u.Record) {
		return u.refusal(ctx, c, rolloutrecord.CauseWithoutEdit(*u.Record))
	}
	if rolloutrecord.UndoTarget(*u.Record, false) == u.Record.Stable {
		return nil // An unfinished edit goes back even if a renewal has joined it.
	}
	secret, err := u.unseenSecret(ctx, c)
	if err != nil || secret == "" {
		return err
	}
	return u.refusal(ctx, c, "Secret "+secret)
}

// unseenSecret returns the name of a Secret that has changed since the operator has last read it, or "".
func (u *undo) unseenSecret(ctx context.Context, c cli.Clients) (string, error) {
	versions := observed.Versions(u.Service.Status.ObservedVersions)
	if !versions.Describes(u.Service.Status.DeployedRelease) {
		return "", nil
	}
	for _, input := range versions.Inputs() {
		if input.Kind != v1beta3.KindSecret {
			continue
		}
		switch version, err := input.Version(ctx, c.Objects, c.Namespace); {
		case apierrors.IsForbidden(err): // An undo needs no permission to read the Secrets.
		case err != nil:
			return "", err
		case version != versions[input.Key()]:
			return input.Name, nil
		}
	}
	return "", nil
}

// refusal names each way back. cause is empty if it is unknown.
func (u *undo) refusal(ctx context.Context, c cli.Clients, cause string) error {
	if cause != "" {
		cause = ": " + cli.OneLine(cause)
	}
	err := fmt.Errorf("%w%s\n\n%s", errNoEdit, cause, waysBack)
	ctx = cli.WithoutWarnings(ctx)
	trial := &undo{History: u.History}
	if trial.plan(ctx, c, 0) != nil || trial.check(ctx, c) != nil {
		return err
	}
	return fmt.Errorf("%w\nTo take back the last edit instead, run %s --to-revision=%s",
		err, rolloutstate.Command("undo", u.Service), previous)
}

// nothingToUndo explains that the spec and the ConfigMaps are those of the target already.
func (u *undo) nothingToUndo() error {
	sentences := append([]string{"found no change since " + u.target.title + "."}, u.notes...)
	err := fmt.Errorf("%w: %s", ErrNoRevision, strings.Join(sentences, " "))
	if u.Failure() == nil {
		return err
	}
	return fmt.Errorf("%w\n\n%s", err, waysBack) // The operator may have refused a Secret or a chart value.
}
