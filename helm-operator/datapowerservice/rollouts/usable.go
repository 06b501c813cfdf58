package rollouts

import (
	"context"
	"encoding/json"
	"fmt"
	"slices"

	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/log"

	"github.com/datapower-operator/datapower-operator/internal/rollout/rolloutrecord"
	"github.com/datapower-operator/datapower-operator/internal/service/gatewaypod"
	"github.com/datapower-operator/datapower-operator/internal/service/revision"
)

// isStableUnusable reports whether a new StatefulSet could not start any pod from the stable revision.
func (s *Stager) isStableUnusable(ctx context.Context, record rolloutrecord.Record) (bool, error) {
	desired, err := record.Desired.PodTemplate()
	if err != nil {
		return false, err
	}
	aboutToBeStored := revision.NamedBy(desired.Annotations, &desired.Spec)
	missing, err := s.missingFor(ctx, record.Namespace, record.StatefulSet, *record.Stable, aboutToBeStored)
	if missing == "" {
		return false, err
	}
	log.FromContext(ctx).Info("Dropping the stable revision, because its pods cannot start", "missing", missing)
	return true, nil
}

// missingFor names a volume or a file that a revision needs and that does not exist. An incomplete restore can lose
// files, and a new StatefulSet can have other claim templates.
func (s *Stager) missingFor(
	ctx context.Context, namespace string, rendered []byte, r rolloutrecord.Revision, aboutToBeStored []revision.Ref,
) (string, error) {
	var set appsv1.StatefulSet
	if err := json.Unmarshal(rendered, &set); err != nil {
		return "", fmt.Errorf("decode the StatefulSet in the rollout record: %w", err)
	}
	template, err := r.PodTemplate()
	if err != nil {
		return "", err
	}
	if volume := gatewaypod.MissingVolume(&template.Spec, set.Spec.VolumeClaimTemplates); volume != "" {
		return "volume " + volume, nil
	}
	// Pods start without the snapshot and without the copies of the generated Secrets.
	delete(template.Annotations, revision.GeneratedAnnotation)
	template.Spec.Volumes = slices.DeleteFunc(template.Spec.Volumes, func(volume corev1.Volume) bool {
		return volume.Name == revision.SnapshotVolume
	})
	for _, ref := range revision.NamedBy(template.Annotations, &template.Spec) {
		if !revision.IsName(set.Name, ref.Name) || slices.Contains(aboutToBeStored, ref) {
			continue
		}
		object := &metav1.PartialObjectMetadata{TypeMeta: metav1.TypeMeta{APIVersion: "v1", Kind: ref.Kind}}
		switch err := s.Live.Get(ctx, client.ObjectKey{Namespace: namespace, Name: ref.Name}, object); {
		case apierrors.IsNotFound(err):
			return ref.String(), nil
		case err != nil:
			return "", fmt.Errorf("read %s: %w", ref, err)
		}
	}
	return "", nil
}

// fitsClaims reports whether the recorded StatefulSet has the claim templates that a revision mounts.
func fitsClaims(r rolloutrecord.Revision, record rolloutrecord.Record) bool {
	var set appsv1.StatefulSet
	template, err := r.PodTemplate()
	if err != nil || json.Unmarshal(record.StatefulSet, &set) != nil {
		return err == nil // No StatefulSet has been recorded yet.
	}
	return gatewaypod.MissingVolume(&template.Spec, set.Spec.VolumeClaimTemplates) == ""
}
