// SPDX-License-Identifier: Apache-2.0

package revisions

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
	"github.com/datapower-operator/datapower-operator/cmd/kubectl-datapower/internal/cli"
	"github.com/datapower-operator/datapower-operator/internal/rollout/rolloutrecord"
	"github.com/datapower-operator/datapower-operator/internal/rollout/rolloutstate"
	"github.com/datapower-operator/datapower-operator/internal/service/observed"
	"github.com/datapower-operator/datapower-operator/internal/service/revision"
)

// History is what the plugin knows about the past of a service.
type History struct {
	Revisions
	// Record is nil if the operator keeps no record, or the user may not read the record.
	Record *rolloutrecord.Record
	// InputsEdited is true if a ConfigMap has content that the operator has not deployed.
	InputsEdited bool
}

// ReadHistory checks the seal of the record unless sealKey is empty.
func ReadHistory(ctx context.Context, c cli.Clients, r Revisions, sealKey string) (History, error) {
	h := History{Revisions: r}
	switch record, err := rolloutrecord.ReadRecord(ctx, c.Objects, client.ObjectKeyFromObject(r.Service), sealKey); {
	case errors.Is(err, rolloutrecord.ErrNotSealed):
		return h, fmt.Errorf("ConfigMap %s: %w: wait until the operator has restored it, or edit the DataPowerService",
			revision.RecordName(r.Service.Name), err)
	case err == nil:
		h.Record = &record
	case !Unavailable(err):
		return h, err
	}
	var err error
	h.InputsEdited, err = h.differsFromInputs(ctx, c)
	return h, err
}

// Unavailable reports whether the inputs of a revision were pruned, or the user may not read them.
func Unavailable(err error) bool {
	return errors.Is(err, revision.ErrNotKept) || apierrors.IsNotFound(err) || apierrors.IsForbidden(err)
}

// SnapshotOf returns the inputs of a revision. If the revision has only a name, Kubernetes has its pod template.
func (h History) SnapshotOf(ctx context.Context, c cli.Clients, of rolloutrecord.Revision) (*revision.Snapshot, error) {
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
	if !metav1.IsControlledBy(stored, h.Set) || json.Unmarshal(stored.Data.Raw, &set) != nil {
		return nil, revision.ErrNotKept
	}
	return revision.Inputs(ctx, c.Objects, c.Namespace, &set.Spec.Template.Spec)
}

// DesiredSnapshot returns the last valid inputs. The StatefulSet is only the second choice, because it sometimes has
// the stable template although a candidate exists.
func (h History) DesiredSnapshot(ctx context.Context, c cli.Clients) (*revision.Snapshot, error) {
	if h.Record != nil {
		return h.SnapshotOf(ctx, c, h.Record.Desired)
	}
	return revision.Inputs(ctx, c.Objects, c.Namespace, &h.Set.Spec.Template.Spec)
}

// Edited reports whether a ConfigMap has content that is not deployed yet. Such an edit changes no generation.
//
// The ConfigMaps are normally compared with the StatefulSet's template, because the record may be newer than the
// StatefulSet. The record is used only while the StatefulSet lacks the desired template.
func (r Revisions) Edited(ctx context.Context, c cli.Clients) (bool, error) {
	if rolloutstate.PlanOf(r.Set).LacksDesiredTemplate() {
		h, err := ReadHistory(ctx, c, r, "")
		return h.InputsEdited, err
	}
	return History{Revisions: r}.differsFromInputs(ctx, c)
}

// differsFromInputs reports whether a ConfigMap differs from the desired revision. It returns false if the user may not
// read the revision or the ConfigMap.
func (h History) differsFromInputs(ctx context.Context, c cli.Clients) (bool, error) {
	var restores []Restore
	snapshot, err := h.DesiredSnapshot(ctx, c)
	if err == nil {
		restores, err = RestoresOf(ctx, c, h.Service, snapshot)
	}
	if Unavailable(err) {
		return false, nil
	}
	return len(restores) > 0, err
}

// Restore is a ConfigMap, and the other content that it had in a revision.
type Restore struct {
	Live *corev1.ConfigMap // without a resourceVersion if it was deleted
	Data map[string][]byte
}

// ConfigMapsOf returns the ConfigMaps that the spec names, and those that the chart values add, for example with
// extraVolumes. The latter come from the status, because tenants may not read the chart values.
func ConfigMapsOf(service *v1beta3.DataPowerService) []v1beta3.Reference {
	refs := v1beta3.References(service)
	for _, input := range observed.Versions(service.Status.ObservedVersions).Inputs() {
		isInput := func(ref v1beta3.Reference) bool { return ref.Kind == input.Kind && ref.Name == input.Name }
		if !slices.ContainsFunc(refs, isInput) {
			refs = append(refs, v1beta3.Reference{Kind: input.Kind, Name: input.Name, Optional: true})
		}
	}
	return slices.DeleteFunc(refs, func(ref v1beta3.Reference) bool { return ref.Kind != v1beta3.KindConfigMap })
}

// RestoresOf returns the ConfigMaps of a service whose used keys differ from a snapshot.
func RestoresOf(
	ctx context.Context, c cli.Clients, service *v1beta3.DataPowerService, snapshot *revision.Snapshot,
) ([]Restore, error) {
	var restores []Restore
	used := revision.UsedKeys(service.Name, &service.Spec, nil)
	refs := slices.DeleteFunc(ConfigMapsOf(service), func(ref v1beta3.Reference) bool {
		_, isKept := snapshot.ConfigMaps[ref.Name]
		return !isKept
	})
	configMaps, err := cli.ReadEach(refs, func(ref v1beta3.Reference) (*corev1.ConfigMap, error) {
		live := &corev1.ConfigMap{}
		err := c.Objects.Get(ctx, client.ObjectKey{Namespace: c.Namespace, Name: ref.Name}, live)
		if client.IgnoreNotFound(err) != nil {
			return nil, fmt.Errorf("read ConfigMap %s: %w", ref.Name, err)
		}
		return live, nil
	})
	if err != nil {
		return nil, err
	}
	for i, ref := range refs {
		live := configMaps[i]
		keys, isInSpec := used[revision.Ref{Kind: ref.Kind, Name: ref.Name}]
		if !isInSpec {
			keys = snapshot.KeysOf(ref.Name)
		}
		present := revision.DataOf(live)
		data := withKeysOf(snapshot, ref.Name, keys, present)
		isLost := live.ResourceVersion == "" && !ref.Optional
		if isLost || !maps.EqualFunc(present, data, bytes.Equal) {
			live.Namespace, live.Name = c.Namespace, ref.Name
			restores = append(restores, Restore{live, data})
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

// Write fails if the ConfigMap has changed since the user saw the difference.
func (r Restore) Write(ctx context.Context, objects client.Client) error {
	desired := r.Live.DeepCopy()
	desired.Data, desired.BinaryData = map[string]string{}, map[string][]byte{}
	for key, value := range r.Data {
		if _, binary := r.Live.BinaryData[key]; (binary && utf8.Valid(r.Live.BinaryData[key])) || !utf8.Valid(value) {
			desired.BinaryData[key] = value
		} else {
			desired.Data[key] = string(value)
		}
	}
	if desired.ResourceVersion == "" {
		return objects.Create(ctx, desired)
	}
	return objects.Patch(ctx, desired, client.MergeFromWithOptions(r.Live, client.MergeFromWithOptimisticLock{}))
}
