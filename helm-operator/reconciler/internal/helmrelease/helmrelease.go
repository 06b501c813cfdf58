// Package helmrelease writes the Helm release of a custom resource, for users of `helm list`, `helm status` and
// `helm get`. The operator never reads the content of a release, because tenants can change it.
package helmrelease

import (
	"bytes"
	"context"
	"encoding/base64"
	"encoding/json"
	"errors"
	"fmt"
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
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/datapower-operator/datapower-operator/helm-operator/apply"
	"github.com/datapower-operator/datapower-operator/helm-operator/render"
	"github.com/datapower-operator/datapower-operator/internal/gzippool"
)

var secretGVK = corev1.SchemeGroupVersion.WithKind("Secret")

const (
	// releaseOwnerLabel is the label on the Secrets of all Helm releases.
	releaseOwnerLabel = "owner"
	releaseOwner      = "helm"
	// pieceLabel is on Secrets with parts of large releases, which former versions of this operator wrote.
	pieceLabel = "helm.sdk.operatorframework.io/piece-of"
	// maxSize bounds the content of the Secret in bytes. The API server accepts 1 MiB.
	maxSize = 1000 << 10
)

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
	list := &metav1.PartialObjectMetadataList{}
	list.SetGroupVersionKind(secretGVK.GroupVersion().WithKind("SecretList"))
	err = cache.List(ctx, list, client.InNamespace(rel.Namespace), client.UnsafeDisableDeepCopy,
		client.MatchingLabels{releaseOwnerLabel: releaseOwner, "name": rel.Name})
	if err != nil {
		return nil, fmt.Errorf("list Helm releases: %w", err)
	}
	for i := range list.Items {
		other := &list.Items[i]
		other.SetGroupVersionKind(secretGVK)
		switch err := w.Owner.MayWrite(other); {
		case errors.Is(err, apply.ErrForeign):
			return nil, ErrNameTaken
		case err != nil:
			return nil, err
		case w.Owner.Owns(other) || other.Name == secret.GetName():
			continue
		}
		// This release was orphaned with its objects. Helm would show it if it had the highest revision.
		unchanged := client.Preconditions{UID: &other.UID, ResourceVersion: &other.ResourceVersion}
		if err := w.Client.Delete(ctx, other.DeepCopy(), unchanged); client.IgnoreNotFound(err) != nil {
			return nil, fmt.Errorf("delete the orphaned Helm release: %w", err)
		}
	}
	change, err := w.Write(ctx, secret, isCached)
	if err != nil {
		return nil, fmt.Errorf("write the Helm release: %w", err)
	}
	return change.Metadata, nil
}

// Of returns the Helm release of the deployed objects. Each object has the annotation that makes Helm keep it,
// so that `helm uninstall` deletes only the release. The operator then writes the release again.
func Of(cr *unstructured.Unstructured, c *render.Chart, result render.Result, now time.Time) (*release.Release, error) {
	manifest, err := keptManifest(result.Objects)
	if err != nil {
		return nil, err
	}
	deployed := helmtime.Time{Time: now}
	return &release.Release{
		Name: render.ReleaseName(cr.GetName()), Namespace: cr.GetNamespace(), Version: int(cr.GetGeneration()),
		Info: &release.Info{
			FirstDeployed: deployed, LastDeployed: deployed, Status: release.StatusDeployed, Notes: result.Notes,
			Description: fmt.Sprintf("Managed by datapower-operator: edit the %s", cr.GetKind()),
		},
		Chart: &chart.Chart{
			Metadata: &chart.Metadata{APIVersion: chart.APIVersionV2, Name: c.Name(), Version: c.Version()},
		},
		Config: result.Values, Manifest: manifest,
	}, nil
}

// keptManifest writes the objects with the annotation that makes Helm keep them.
func keptManifest(objects []*unstructured.Unstructured) (string, error) {
	var out strings.Builder
	for _, u := range objects {
		u = u.DeepCopy()
		annotations := u.GetAnnotations()
		if annotations == nil {
			annotations = map[string]string{}
		}
		annotations["helm.sh/resource-policy"] = "keep"
		u.SetAnnotations(annotations)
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
		"version": strconv.Itoa(rel.Version),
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
