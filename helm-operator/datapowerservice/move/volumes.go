// SPDX-License-Identifier: Apache-2.0

package move

import (
	"cmp"
	"context"
	"fmt"
	"maps"
	"path"
	"slices"
	"strings"

	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/labels"
	"k8s.io/utils/ptr"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/datapower-operator/datapower-operator/api/datapower"
	"github.com/datapower-operator/datapower-operator/api/datapower/v1beta3"
	"github.com/datapower-operator/datapower-operator/helm-operator/datapowerservice/claims"
	"github.com/datapower-operator/datapower-operator/internal/rollout/rolloutrecord"
	"github.com/datapower-operator/datapower-operator/internal/rollout/successor"
	"github.com/datapower-operator/datapower-operator/internal/service/gatewaypod"
)

const claimKind = "PersistentVolumeClaim"

// keepVolumes marks the PVCs that the old gateways mount at the paths of spec.storage. That includes the PVCs which a
// scale-down has left.
func (m *Move) keepVolumes(ctx context.Context) error {
	paths := claims.PersistentPaths(&m.service.Spec)
	if len(paths) == 0 {
		return nil
	}
	list := &corev1.PersistentVolumeClaimList{}
	if err := m.cluster.List(ctx, list, client.InNamespace(m.service.Namespace)); err != nil {
		return fmt.Errorf("list the PVCs: %w", err)
	}
	m.claims = list.Items
	for _, mountPath := range paths {
		for _, claim := range m.claimsOf(m.templateAt(mountPath)) {
			m.mark(claim, mountPath)
		}
	}
	return nil
}

// templateAt returns the claim template that an old gateway mounts at a path, or "". After a hibernation, only the
// user's label on one of the PVCs can name that template.
func (m *Move) templateAt(mountPath string) string {
	if len(m.samples()) == 0 {
		list := func() ([]metav1.PartialObjectMetadata, error) { return claims.MetadataOf(m.claims), nil }
		// The chart's values report a contradiction.
		names, _ := claims.NamesOf(m.service.Name, []string{mountPath}, rolloutrecord.Record{}, list)
		return names.Of(mountPath)
	}
	for _, pod := range m.samples() {
		for volume, use := range usesOf(pod) {
			if use.claim == volume+"-"+pod.Name && slices.Contains(use.mounts, mount{path: path.Clean(mountPath)}) {
				return volume
			}
		}
	}
	return ""
}

// claimsOf returns the existing PVCs of a claim template.
func (m *Move) claimsOf(template string) (found []*corev1.PersistentVolumeClaim) {
	for i := range m.claims {
		if template != "" && claims.TemplateOf(m.claims[i].Name, m.service.Name) == template {
			found = append(found, &m.claims[i])
		}
	}
	return found
}

// mark leaves the label of another service alone, because that label decides who may delete the PVC.
func (m *Move) mark(claim *corev1.PersistentVolumeClaim, mountPath string) {
	before := claim.DeepCopy()
	before.SetGroupVersionKind(corev1.SchemeGroupVersion.WithKind(claimKind))
	marked := before.DeepCopy()
	marked.Labels = labels.Merge(claim.Labels, labels.Set{
		datapower.StorageLabel: datapower.StorageMark(m.service.Name, mountPath),
		datapower.ServiceLabel: cmp.Or(claim.Labels[datapower.ServiceLabel], m.service.Name),
	})
	if !maps.Equal(marked.Labels, claim.Labels) {
		done := fmt.Sprintf("Marked PVC %s for the path %q.", claim.Name, mountPath)
		m.writes = append(m.writes, Write{Before: before, After: marked, Done: done})
	}
}

// use says which PVC a volume has, and where the gateway mounts the volume.
type use struct {
	claim  string
	mounts []mount
}

type mount struct{ path, subPath string }

// usesOf returns the PVCs of a pod by the names of their volumes.
func usesOf(pod corev1.Pod) map[string]use {
	uses := map[string]use{}
	for _, volume := range pod.Spec.Volumes {
		if source := volume.PersistentVolumeClaim; source != nil {
			uses[volume.Name] = use{source.ClaimName, mountsOf(gatewaypod.ContainerSpec(pod.Spec), volume.Name)}
		}
	}
	return uses
}

func mountsOf(container corev1.Container, volume string) (found []mount) {
	for _, one := range container.VolumeMounts {
		if one.Name == volume {
			found = append(found, mount{path.Clean(one.MountPath), one.SubPath + one.SubPathExpr})
		}
	}
	return found
}

func describe(uses map[string]use) string {
	var texts []string
	for _, volume := range slices.Sorted(maps.Keys(uses)) {
		var text strings.Builder
		text.WriteString(uses[volume].claim + " as volume " + volume)
		for _, one := range uses[volume].mounts {
			text.WriteString(" at " + one.path)
			if one.subPath != "" {
				text.WriteString(" with the subPath " + one.subPath)
			}
		}
		texts = append(texts, text.String())
	}
	return cmp.Or(strings.Join(texts, " and "), "none")
}

// otherVolumes reports the first pod whose PVCs differ. A StatefulSet that adopts such a pod creates empty PVCs, and
// then stops, because it cannot change the volumes of a pod.
func (c comparison) otherVolumes() []Obstacle {
	isKept := func(old, next use) bool {
		return old.claim == next.claim && (len(old.mounts) == 0 || slices.Equal(old.mounts, next.mounts))
	}
	for _, pod := range c.samples() {
		old := usesOf(pod)
		next := usesOf(*successor.PodOf(&c.Set, gatewaypod.Ordinal(pod.Name)))
		if len(c.old.Pods) == 0 && c.hasNoData(old) {
			continue
		}
		if !maps.EqualFunc(old, next, isKept) {
			return []Obstacle{{
				Cause: fmt.Sprintf("the PVCs of pod %s differ: it has %s, and the new pod would have %s",
					pod.Name, describe(old), describe(next)),
				Remedy: `The move keeps only a volume that is mounted whole at a path of spec.storage. ` +
					`See "If a service cannot move" in docs/guides/from-ibm-operator.md.`,
			}}
		}
	}
	return nil
}

// hasNoData reports whether no PVC exists for the volumes of a pod that has never run. It is false if the PVCs were
// not read.
func (c comparison) hasNoData(uses map[string]use) bool {
	hasClaims := func(volume string) bool { return len(c.claimsOf(volume)) > 0 }
	wereRead := len(claims.PersistentPaths(&c.service.Spec)) > 0
	return wereRead && !slices.ContainsFunc(slices.Collect(maps.Keys(uses)), hasClaims)
}

// unknownVolumes reports each path that would start with empty volumes, although unused PVCs have names that fit the
// service. After a hibernation, nothing says at which paths those PVCs were mounted.
func (c comparison) unknownVolumes(ctx context.Context) (found []Obstacle, _ error) {
	if len(c.samples()) > 0 {
		return nil, nil
	}
	unknown, err := claims.UnknownVolumes(ctx, c.cluster, client.ObjectKeyFromObject(c.service),
		claims.PersistentPaths(&c.service.Spec), claims.MetadataOf(c.claims))
	for _, mountPath := range unknown.Paths {
		found = append(found, c.unknownVolume(mountPath, unknown.Candidates))
	}
	return found, err
}

func (c comparison) unknownVolume(mountPath string, candidates []string) Obstacle {
	mark := datapower.StorageMark(c.service.Name, mountPath)
	var remedies []string
	for _, claim := range candidates {
		command := claims.LabelCommand(c.service.Namespace, claim, mark)
		remedies = append(remedies, fmt.Sprintf("If PVC %s has that data, run: %s", claim, command))
	}
	return Obstacle{
		Cause:  fmt.Sprintf("the path %q would get empty volumes, because no old pod shows its PVCs", mountPath),
		Remedy: strings.Join(remedies, "\n"), ID: datapower.ShortHash(mark),
	}
}

// lostClass reports the ephemeral storage for which IBM's operator has used a StorageClass, as it does since 1.18.4.
func (c comparison) lostClass() (found []Obstacle) {
	classes := map[string]bool{}
	for _, pod := range c.samples() {
		for _, volume := range pod.Spec.Volumes {
			if source := volume.Ephemeral; source != nil && source.VolumeClaimTemplate != nil {
				classes[ptr.Deref(source.VolumeClaimTemplate.Spec.StorageClassName, "")] = true
			}
		}
	}
	for at, storage := range c.service.Spec.Storage {
		if storage.Type == v1beta3.StorageTypeEphemeral && storage.Class != "" && classes[storage.Class] {
			found = append(found, Obstacle{
				Cause: fmt.Sprintf("spec.storage[%d] has a volume of the class %q, but the new pods would use the "+
					"disk of their node", at, storage.Class),
				Remedy: fmt.Sprintf("If the nodes have room, run: kubectl patch dp %s --type=json -p "+
					`'[{"op":"remove","path":"/spec/storage/%d/class"}]'`+"\n%s", c.target(), at, belongsInGit),
			})
		}
	}
	return found
}

// volumeNotes names what the service's label on the PVCs switches on.
func (c comparison) volumeNotes() (notes []string) {
	for _, storage := range c.service.Spec.Storage {
		kept := c.claimsOf(c.templateAt(storage.Path))
		if len(kept) > 0 && ptr.Deref(storage.DeleteClaim, false) {
			notes = append(notes, fmt.Sprintf("deleteClaim deletes the PVCs of %q with the service", storage.Path))
		}
		isSmaller := func(claim *corev1.PersistentVolumeClaim) bool {
			return storage.Size != nil && claim.Spec.Resources.Requests.Storage().Cmp(*storage.Size) < 0
		}
		if slices.ContainsFunc(kept, isSmaller) {
			notes = append(notes, fmt.Sprintf("the PVCs of %q grow to %s", storage.Path, storage.Size))
		}
	}
	return notes
}
