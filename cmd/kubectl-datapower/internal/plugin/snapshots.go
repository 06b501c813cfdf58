// SPDX-License-Identifier: Apache-2.0

package plugin

import (
	"bytes"
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"maps"
	"slices"
	"unicode/utf8"

	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/datapower-operator/datapower-operator/api/datapower/v1beta3"
	"github.com/datapower-operator/datapower-operator/internal/revision"
	"github.com/datapower-operator/datapower-operator/internal/rolloutstate"
)

// unavailable reports whether the inputs of a revision were pruned, or the user may not read them.
func unavailable(err error) bool {
	return errors.Is(err, revision.ErrNotKept) || apierrors.IsNotFound(err) || apierrors.IsForbidden(err)
}

// snapshotOf returns the inputs of a revision. If the revision has only a name, Kubernetes has its pod template.
func (h history) snapshotOf(ctx context.Context, c Clients, of rolloutstate.Revision) (*revision.Snapshot, error) {
	if len(of.Template) > 0 {
		template, err := of.PodTemplate()
		if err != nil {
			return nil, err
		}
		return revision.Inputs(ctx, c.Objects, c.Namespace, &template.Spec)
	}
	stored := &appsv1.ControllerRevision{}
	if err := c.Objects.Get(ctx, client.ObjectKey{Namespace: c.Namespace, Name: of.Name}, stored); err != nil {
		return nil, err
	}
	var set appsv1.StatefulSet
	if !metav1.IsControlledBy(stored, h.set) || json.Unmarshal(stored.Data.Raw, &set) != nil {
		return nil, revision.ErrNotKept
	}
	return revision.Inputs(ctx, c.Objects, c.Namespace, &set.Spec.Template.Spec)
}

// desiredSnapshot returns the last valid inputs. The StatefulSet is only the second choice, because it sometimes has
// the stable template although a candidate exists.
func (h history) desiredSnapshot(ctx context.Context, c Clients) (*revision.Snapshot, error) {
	if h.record != nil {
		return h.snapshotOf(ctx, c, h.record.Desired)
	}
	return revision.Inputs(ctx, c.Objects, c.Namespace, &h.set.Spec.Template.Spec)
}

// edited reports whether a ConfigMap has content that is not deployed yet. Such an edit changes no generation.
//
// The ConfigMaps are normally compared with the StatefulSet's template, because the record may be newer than the
// StatefulSet. The record is used only while the StatefulSet lacks the desired template.
func (r revisions) edited(ctx context.Context, c Clients) (bool, error) {
	if rolloutstate.PlanOf(r.set).LacksDesiredTemplate() {
		h, err := readHistory(ctx, c, r, "")
		return h.inputsEdited, err
	}
	return history{revisions: r}.differsFromInputs(ctx, c)
}

// differsFromInputs reports whether a ConfigMap differs from the desired revision. It returns false if the user may not
// read the revision or the ConfigMap.
func (h history) differsFromInputs(ctx context.Context, c Clients) (bool, error) {
	var restores []restore
	snapshot, err := h.desiredSnapshot(ctx, c)
	if err == nil {
		restores, err = restoresOf(ctx, c, h.service, snapshot)
	}
	if unavailable(err) {
		return false, nil
	}
	return len(restores) > 0, err
}

// restore is a ConfigMap, and the other content that it had in a revision.
type restore struct {
	live *corev1.ConfigMap // without a resourceVersion if it was deleted
	data map[string][]byte
}

// restoresOf returns the ConfigMaps of a service whose used keys differ from a snapshot.
func restoresOf(
	ctx context.Context, c Clients, service *v1beta3.DataPowerService, snapshot *revision.Snapshot,
) ([]restore, error) {
	var restores []restore
	used := revision.UsedKeys(service.Name, &service.Spec, nil)
	for _, ref := range v1beta3.References(service) {
		if _, kept := snapshot.ConfigMaps[ref.Name]; ref.Kind != v1beta3.KindConfigMap || !kept {
			continue
		}
		live := &corev1.ConfigMap{}
		err := c.Objects.Get(ctx, client.ObjectKey{Namespace: c.Namespace, Name: ref.Name}, live)
		if client.IgnoreNotFound(err) != nil {
			return nil, fmt.Errorf("read ConfigMap %s: %w", ref.Name, err)
		}
		keys, present := used[revision.Ref{Kind: ref.Kind, Name: ref.Name}], revision.DataOf(live)
		data := withKeysOf(snapshot, ref.Name, keys, present)
		if isLost := err != nil && !ref.Optional; isLost || !maps.EqualFunc(present, data, bytes.Equal) {
			live.Namespace, live.Name = c.Namespace, ref.Name
			restores = append(restores, restore{live, data})
		}
	}
	return restores, nil
}

// withKeysOf returns the data of a ConfigMap after an undo. A key stays as it is if the service does not use it, or if
// the snapshot knows nothing about it, because other applications may share the ConfigMap.
func withKeysOf(
	snapshot *revision.Snapshot, name string, used revision.Keys, live map[string][]byte,
) map[string][]byte {
	known, data := snapshot.KeysOf(name), used.Of(snapshot.ConfigMaps[name])
	for key, value := range live {
		if !used.Has(key) || !known.Has(key) {
			data[key] = value
		}
	}
	return data
}

// write fails if the ConfigMap has changed since the user saw the difference.
func (r restore) write(ctx context.Context, objects client.Client) error {
	desired := r.live.DeepCopy()
	desired.Data, desired.BinaryData = map[string]string{}, map[string][]byte{}
	for key, value := range r.data {
		if _, binary := r.live.BinaryData[key]; binary && utf8.Valid(r.live.BinaryData[key]) || !utf8.Valid(value) {
			desired.BinaryData[key] = value
		} else {
			desired.Data[key] = string(value)
		}
	}
	if desired.ResourceVersion == "" {
		return objects.Create(ctx, desired)
	}
	return objects.Patch(ctx, desired, client.MergeFromWithOptions(r.live, client.MergeFromWithOptimisticLock{}))
}

// differingSecrets names the Secrets that both revisions use, with different content.
func differingSecrets(a, b *revision.Snapshot) []string {
	return slices.DeleteFunc(slices.Sorted(maps.Keys(a.Secrets)), func(name string) bool {
		return b.Secrets[name] == "" || b.Secrets[name] == a.Secrets[name]
	})
}
