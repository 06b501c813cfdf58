// SPDX-License-Identifier: Apache-2.0

package undo

import (
	"context"
	"fmt"
	"slices"

	corev1 "k8s.io/api/core/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/datapower-operator/datapower-operator/cmd/kubectl-datapower/internal/cli"
	"github.com/datapower-operator/datapower-operator/cmd/kubectl-datapower/internal/cli/diff"
	"github.com/datapower-operator/datapower-operator/cmd/kubectl-datapower/internal/cluster/revisions"
	"github.com/datapower-operator/datapower-operator/cmd/kubectl-datapower/internal/project/manifest"
	"github.com/datapower-operator/datapower-operator/internal/service/revision"
)

// addConfigMapDiffs shows how the content changes for the gateways. That happens if the undo restores a ConfigMap, or
// if the spec returns to a ConfigMap with another hash in its name.
func (u *undo) addConfigMapDiffs(ctx context.Context, c cli.Clients) error {
	for _, ref := range revisions.ConfigMapsOf(u.after) {
		present := manifest.Predecessor(u.Service, ref.Name)
		at := slices.IndexFunc(u.restores, func(r revisions.Restore) bool { return r.Live.Name == ref.Name })
		if at < 0 && present == ref.Name {
			continue
		}
		var before, after map[string][]byte
		var err error
		if at >= 0 {
			before, after = revision.DataOf(u.restores[at].Live), u.restores[at].Data
			u.changed = append(u.changed, "ConfigMap "+ref.Name)
		} else if after, err = contentOf(ctx, c, ref.Name); err != nil {
			return err
		}
		if present != ref.Name {
			if before, err = contentOf(ctx, c, present); err != nil {
				return err
			}
		}
		u.diff += diff.Content("live/ConfigMap/"+present, u.target.title+"/ConfigMap/"+ref.Name, before, after)
	}
	return nil
}

// contentOf returns the data of a ConfigMap, or no data if the ConfigMap is missing.
func contentOf(ctx context.Context, c cli.Clients, name string) (map[string][]byte, error) {
	live := &corev1.ConfigMap{}
	err := c.Objects.Get(ctx, client.ObjectKey{Namespace: c.Namespace, Name: name}, live)
	if client.IgnoreNotFound(err) != nil {
		return nil, fmt.Errorf("read ConfigMap %s: %w", name, err)
	}
	return revision.DataOf(live), nil
}
