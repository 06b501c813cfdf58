// SPDX-License-Identifier: Apache-2.0

package undo

import (
	"context"
	"errors"
	"fmt"
	"slices"
	"strings"

	corev1 "k8s.io/api/core/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/datapower-operator/datapower-operator/api/datapower/v1beta3"
	"github.com/datapower-operator/datapower-operator/cmd/kubectl-datapower/internal/cli"
	"github.com/datapower-operator/datapower-operator/cmd/kubectl-datapower/internal/cluster/revisions"
	"github.com/datapower-operator/datapower-operator/cmd/kubectl-datapower/internal/project/domainfiles"
	"github.com/datapower-operator/datapower-operator/cmd/kubectl-datapower/internal/project/manifest"
	"github.com/datapower-operator/datapower-operator/internal/service/revision"
)

var errAbsentInput = errors.New("the restored spec would name objects that do not exist")

// inputsOfTarget returns the inputs to restore, or says why the target cannot be restored.
func (u *undo) inputsOfTarget(ctx context.Context, c cli.Clients) (*revision.Snapshot, error) {
	snapshot, err := u.InputsToRestore(ctx, c, u.target.Revision)
	switch {
	case revisions.IsLost(err):
		return nil, fmt.Errorf("cannot restore %s, so nothing was changed: %w: deploy your earlier files instead",
			u.target.title, err)
	case err != nil:
		return nil, fmt.Errorf("cannot read %s, so nothing was changed: %w", u.target.title, err)
	}
	return snapshot, nil
}

// addInputs compares ConfigMaps and Secrets with those of the target.
func (u *undo) addInputs(ctx context.Context, c cli.Clients, snapshot *revision.Snapshot) (err error) {
	if u.restores, err = revisions.RestoresOf(ctx, c, u.after, snapshot); err != nil {
		return err
	}
	if err := u.addProjectMetadata(ctx, c); err != nil {
		return err
	}
	if err := u.addConfigMapDiffs(ctx, c); err != nil {
		return err
	}
	newest, err := u.DesiredSnapshot(ctx, c)
	u.partial = err != nil || snapshot.Secrets == nil || secretsDiffer(snapshot, newest)
	if u.partial {
		u.notes = append(u.notes, "Each Secret keeps its present content.")
	}
	return nil
}

// secretsDiffer reports whether both revisions use a Secret with different content.
func secretsDiffer(a, b *revision.Snapshot) bool {
	for name, hash := range a.Secrets {
		if b.Secrets[name] != "" && b.Secrets[name] != hash {
			return true
		}
	}
	return false
}

// addProjectMetadata gives each deleted ConfigMap of a project the labels and annotations of the ConfigMap that has
// replaced it. Without them, deploy would never delete the restored ConfigMap, and would find that it differs from the
// files of its own commit.
func (u *undo) addProjectMetadata(ctx context.Context, c cli.Clients) error {
	for _, restore := range u.restores {
		name := manifest.Predecessor(u.Service, restore.Live.Name)
		isDeleted := restore.Live.ResourceVersion == ""
		if !isDeleted || name == restore.Live.Name {
			continue
		}
		present := &corev1.ConfigMap{}
		err := c.Objects.Get(ctx, client.ObjectKey{Namespace: c.Namespace, Name: name}, present)
		if client.IgnoreNotFound(err) != nil {
			return fmt.Errorf("read ConfigMap %s: %w", name, err)
		}
		if present.Labels[domainfiles.Label] != "" {
			delete(present.Annotations, corev1.LastAppliedConfigAnnotation)
			restore.Live.Labels = present.Labels
			restore.Live.Annotations = present.Annotations
		}
	}
	return nil
}

// checkReferences returns an error if the operator would refuse the restored spec because an input is absent.
func (u *undo) checkReferences(ctx context.Context, c cli.Clients) error {
	absent, err := cli.ReadEach(v1beta3.References(u.after), func(ref v1beta3.Reference) (string, error) {
		isRestored := ref.Kind == v1beta3.KindConfigMap &&
			slices.ContainsFunc(u.restores, func(r revisions.Restore) bool { return r.Live.Name == ref.Name })
		if ref.Optional || isRestored {
			return "", nil
		}
		object := &metav1.PartialObjectMetadata{TypeMeta: metav1.TypeMeta{APIVersion: "v1", Kind: ref.Kind}}
		switch err := c.Objects.Get(ctx, client.ObjectKey{Namespace: c.Namespace, Name: ref.Name}, object); {
		case apierrors.IsNotFound(err):
			return fmt.Sprintf("%s %s (%s)", ref.Kind, ref.Name, ref.Path), nil
		case err != nil && !apierrors.IsForbidden(err): // An undo needs no permission to read the Secrets.
			return "", fmt.Errorf("read %s %s: %w", ref.Kind, ref.Name, err)
		}
		return "", nil
	})
	if err != nil {
		return err
	}
	absent = slices.DeleteFunc(absent, func(name string) bool { return name == "" })
	if len(absent) > 0 {
		return fmt.Errorf("%w: %s: create these objects, and repeat the command",
			errAbsentInput, cli.OneLine(strings.Join(absent, ", ")))
	}
	return nil
}
