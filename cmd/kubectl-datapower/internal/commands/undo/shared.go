// SPDX-License-Identifier: Apache-2.0

package undo

import (
	"context"
	"errors"
	"fmt"
	"slices"
	"strings"

	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/datapower-operator/datapower-operator/api/datapower/v1beta3"
	"github.com/datapower-operator/datapower-operator/cmd/kubectl-datapower/internal/cli"
	"github.com/datapower-operator/datapower-operator/cmd/kubectl-datapower/internal/cluster/revisions"
	"github.com/datapower-operator/datapower-operator/internal/rollout/rolloutstate"
	"github.com/datapower-operator/datapower-operator/internal/util/text"
)

// allowSharedFlag permits an undo that changes other services.
const allowSharedFlag = "allow-shared"

// maxShared is how many ConfigMaps of other services a message names.
const maxShared = 20

var errShared = errors.New("nothing was changed, because the undo would also change other services")

// request is what the flags ask for.
type request struct {
	selection
	yes, allowsShared bool
}

// commandWithShared returns the command of the request with the flag that permits a change of other services.
func (r request) commandWithShared(service *v1beta3.DataPowerService) string {
	command := rolloutstate.Command("undo", service)
	if r.selection != (selection{}) {
		command += " --to-revision=" + r.String()
	}
	if r.yes {
		command += " --yes"
	}
	return command + " --" + allowSharedFlag
}

// checkShared refuses to change a ConfigMap that another service names, unless the user has permitted that. The note
// names such services, or says that they were not checked.
func (u *undo) checkShared(ctx context.Context, c cli.Clients, asked request) (note string, _ error) {
	changed := u.changedConfigMaps()
	if len(changed) == 0 {
		return "", nil
	}
	services := &v1beta3.DataPowerServiceList{}
	switch err := c.Objects.List(ctx, services, client.InNamespace(c.Namespace)); {
	case apierrors.IsForbidden(err):
		return fmt.Sprintf("Not checked: whether other services use ConfigMap %s, because you may not list services.",
			strings.Join(text.First(changed, maxShared), ", ")), nil
	case err != nil:
		return "", fmt.Errorf("nothing was changed: list the services: %w", err)
	}
	var shared []string
	for _, other := range services.Items {
		for _, ref := range revisions.ConfigMapsOf(&other) {
			if other.Name != u.Service.Name && slices.Contains(changed, ref.Name) {
				shared = append(shared, other.Name+" uses ConfigMap "+ref.Name)
			}
		}
	}
	slices.Sort(shared)
	uses := strings.Join(text.First(slices.Compact(shared), maxShared), ", ")
	switch {
	case len(shared) == 0:
		return "", nil
	case asked.allowsShared:
		return "The undo also changes other services: " + uses + ".", nil
	}
	return "", fmt.Errorf("%w: %s\n\nTo take the edit back in these services too, run\n  %s",
		errShared, uses, asked.commandWithShared(u.Service))
}

// changedConfigMaps returns the existing ConfigMaps that the undo changes. To create a deleted one harms no service.
func (u *undo) changedConfigMaps() (names []string) {
	for _, restore := range u.restores {
		if restore.Live.ResourceVersion != "" {
			names = append(names, restore.Live.Name)
		}
	}
	return names
}
