// Package helmrelease writes the Helm release of a custom resource, for users of `helm list`, `helm status` and
// `helm get`. The operator never reads the content of a release, because tenants can change it.
//
// Such a release is only a record, but Helm cannot know that. So each Helm command that deletes objects has a guard:
//
//   - `helm uninstall` finds the annotation [apply.KeepAnnotation] in the record's manifest.
//   - `helm upgrade` finds that annotation on the live objects. Helm then adds the user's own revision, which inherits
//     the record's labels. [Write] leaves that revision alone, and deletes the record.
//   - `helm rollback` from the user's revision to the record would delete the custom resource, which the record lacks.
//     The record has a hook that makes the rollback fail first. That also works while the operator is down.
package helmrelease

import (
	"bytes"
	"context"
	"encoding/base64"
	"encoding/json"
	"errors"
	"fmt"
	"slices"
	"strconv"
	"strings"
	"time"

	"go.yaml.in/yaml/v2"
	"helm.sh/helm/v3/pkg/chart"
	"helm.sh/helm/v3/pkg/release"
	helmtime "helm.sh/helm/v3/pkg/time"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/labels"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/datapower-operator/datapower-operator/helm-operator/apply"
	"github.com/datapower-operator/datapower-operator/helm-operator/render"
	"github.com/datapower-operator/datapower-operator/internal/util/gzippool"
)

var secretGVK = corev1.SchemeGroupVersion.WithKind("Secret")

const (
	// releaseOwnerLabel is the label on the Secrets of all Helm releases.
	releaseOwnerLabel = "owner"
	releaseOwner      = "helm"
	// pieceLabel is on Secrets with parts of large releases, which former versions of this operator wrote.
	pieceLabel = "helm.sdk.operatorframework.io/piece-of"
	// recordLabel holds the revision of a record. A revision that has only inherited the label has another number.
	recordLabel = "helm.sdk.operatorframework.io/record-revision"
	// maxSize bounds the content of the Secret in bytes. The API server accepts 1 MiB.
	maxSize = 1000 << 10
)

// noRollback returns a hook that Helm cannot build, because its manifest has no kind. Helm's error quotes the path.
func noRollback(namespace, name string) *release.Hook {
	return &release.Hook{
		Name: "no-rollback", Events: []release.HookEvent{release.HookPreRollback}, Manifest: "metadata: {name: hook}",
		Path: fmt.Sprintf("(datapower-operator refuses a rollback to its record. To unblock the release, run: "+
			"kubectl delete secret -n %s -l owner=helm,name=%s,status=pending-rollback )", namespace, name),
	}
}

// ErrNameTaken is returned when another Helm release has the name of the custom resource.
var ErrNameTaken = errors.New("the namespace has another Helm release of this name")

// IsRelease reports whether a Secret belongs to a Helm release.
func IsRelease(m *metav1.PartialObjectMetadata) bool {
	return m.Kind == secretGVK.Kind && (m.Labels[releaseOwnerLabel] == releaseOwner || m.Labels[pieceLabel] != "")
}

// RefOf returns the Secret that Helm stores a revision of a release in.
func RefOf(releaseName string, revision int64) apply.Ref {
	name := fmt.Sprintf("sh.helm.release.v1.%s.v%d", releaseName, revision)
	return apply.Ref{GroupKind: secretGVK.GroupKind(), Name: name}
}

// isUsers reports whether Helm has created a revision for the user. Such a revision may have inherited all our labels.
func isUsers(secret metav1.Object) bool {
	found := secret.GetLabels()
	if revision, isMarked := found[recordLabel]; isMarked {
		return revision != found["version"]
	}
	// The records of 0.2.0 lack the label. They have no timestamps, unlike each revision that Helm writes.
	hasTimestamp := found["createdAt"] != "" || found["modifiedAt"] != ""
	return hasTimestamp && metav1.GetControllerOfNoCopy(secret) == nil
}

// Write applies a release. It returns ErrNameTaken when the name belongs to the user's own release, for example to an
// umbrella chart that contains the custom resource. isCached says that the cache has the Secret of this release.
func Write(
	ctx context.Context, cache client.Reader, w apply.Writer, rel *release.Release, isCached bool,
	addMetadata func(metav1.Object) error,
) (*metav1.PartialObjectMetadata, error) {
	secret, err := secretOf(rel)
	if err == nil {
		err = addMetadata(secret)
	}
	if err != nil {
		return nil, err
	}
	orphans, isTaken, err := revisionsOf(ctx, cache, w.Owner, rel.Name)
	if err != nil {
		return nil, err
	}
	if !isTaken { // The write adopts the orphan of the same revision.
		isSame := func(other client.Object) bool { return other.GetName() == secret.GetName() }
		orphans = slices.DeleteFunc(orphans, isSame)
	}
	for _, orphan := range orphans { // Helm would show an orphan that has the highest revision.
		unchanged := client.Preconditions{UID: new(orphan.GetUID()), ResourceVersion: new(orphan.GetResourceVersion())}
		if err := w.Client.Delete(ctx, orphan, unchanged); client.IgnoreNotFound(err) != nil {
			return nil, fmt.Errorf("delete the orphaned Helm release: %w", err)
		}
	}
	if isTaken {
		return nil, ErrNameTaken
	}
	w.IsForeign = isUsers // The cache may lack a revision that Helm has just created.
	change, err := w.Write(ctx, secret, isCached)
	if errors.Is(err, apply.ErrForeign) {
		return nil, ErrNameTaken
	}
	if err != nil {
		return nil, fmt.Errorf("write the Helm release: %w", err)
	}
	return change.Metadata, nil
}

// revisionsOf sorts the cached revisions of a release. orphans are the records without the owner's reference: they were
// orphaned or restored, or Helm has rewritten them. isTaken is true if any revision belongs to somebody else.
func revisionsOf(
	ctx context.Context, cache client.Reader, owner apply.Owner, name string,
) (orphans []client.Object, isTaken bool, _ error) {
	list := &metav1.PartialObjectMetadataList{}
	list.SetGroupVersionKind(secretGVK.GroupVersion().WithKind("SecretList"))
	err := cache.List(ctx, list, client.InNamespace(owner.Namespace), client.UnsafeDisableDeepCopy,
		client.MatchingLabels{releaseOwnerLabel: releaseOwner, "name": name})
	if err != nil {
		return nil, false, fmt.Errorf("list Helm releases: %w", err)
	}
	for i := range list.Items {
		revision := &list.Items[i]
		revision.SetGroupVersionKind(secretGVK)
		switch err := owner.MayWrite(revision); {
		case errors.Is(err, apply.ErrForeign), isUsers(revision):
			isTaken = true
		case err != nil:
			return nil, false, err
		case !owner.Owns(revision):
			orphans = append(orphans, revision.DeepCopy())
		}
	}
	return orphans, isTaken, nil
}

// Of returns the Helm release of the deployed objects. Each object has the annotation that makes Helm keep it,
// so that `helm uninstall` deletes only the release. The operator then writes the release again.
func Of(cr *unstructured.Unstructured, c *render.Chart, result render.Result, now time.Time) (*release.Release, error) {
	manifest, err := keptManifest(result.Objects)
	if err != nil {
		return nil, err
	}
	name, deployed := render.ReleaseName(cr.GetName()), helmtime.Time{Time: now}
	return &release.Release{
		Name: name, Namespace: cr.GetNamespace(), Version: int(cr.GetGeneration()),
		Info: &release.Info{
			FirstDeployed: deployed, LastDeployed: deployed, Status: release.StatusDeployed, Notes: result.Notes,
			Description: fmt.Sprintf("Managed by datapower-operator: edit the %s", cr.GetKind()),
		},
		Chart: &chart.Chart{
			Metadata: &chart.Metadata{APIVersion: chart.APIVersionV2, Name: c.Name(), Version: c.Version()},
		},
		Config: result.Values, Manifest: manifest, Hooks: []*release.Hook{noRollback(cr.GetNamespace(), name)},
	}, nil
}

// keptManifest writes the objects with the annotation that makes Helm keep them.
func keptManifest(objects []*unstructured.Unstructured) (string, error) {
	var out strings.Builder
	for _, u := range objects {
		u = u.DeepCopy()
		u.SetAnnotations(labels.Merge(u.GetAnnotations(), labels.Set{apply.KeepAnnotation: apply.Keep}))
		data, err := yaml.Marshal(u.Object)
		if err != nil {
			return "", fmt.Errorf("write %s: %w", apply.RefOf(u), err)
		}
		fmt.Fprintf(&out, "---\n%s", data)
	}
	return out.String(), nil
}

// secretOf returns the Secret that Helm's storage driver would write. A release that is too large for a Secret loses
// its manifest.
func secretOf(rel *release.Release) (*unstructured.Unstructured, error) {
	data, err := encode(rel)
	if err == nil && len(data) > maxSize {
		rel.Manifest, rel.Config = "# The manifest is too large for a Helm release.\n", nil
		data, err = encode(rel)
	}
	if err != nil {
		return nil, err
	}
	u := &unstructured.Unstructured{Object: map[string]any{
		"type": "helm.sh/release.v1",
		"data": map[string]any{"release": base64.StdEncoding.EncodeToString(data)},
	}}
	u.SetGroupVersionKind(secretGVK)
	u.SetNamespace(rel.Namespace)
	u.SetName(RefOf(rel.Name, int64(rel.Version)).Name)
	u.SetLabels(map[string]string{
		releaseOwnerLabel: releaseOwner, "name": rel.Name, "status": rel.Info.Status.String(),
		"version": strconv.Itoa(rel.Version), recordLabel: strconv.Itoa(rel.Version),
	})
	return u, nil
}

// encode returns gzipped JSON in base64, as Helm's storage driver writes it.
func encode(rel *release.Release) ([]byte, error) {
	var out bytes.Buffer
	w := gzippool.Get(&out)
	defer gzippool.Put(w)
	if err := json.NewEncoder(w).Encode(rel); err != nil {
		return nil, fmt.Errorf("encode the Helm release: %w", err)
	}
	if err := w.Close(); err != nil {
		return nil, fmt.Errorf("encode the Helm release: %w", err)
	}
	return []byte(base64.StdEncoding.EncodeToString(out.Bytes())), nil
}
