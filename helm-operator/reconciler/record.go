package reconciler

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
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/datapower-operator/datapower-operator/api/datapower"
	"github.com/datapower-operator/datapower-operator/helm-operator/apply"
	"github.com/datapower-operator/datapower-operator/helm-operator/render"
	"github.com/datapower-operator/datapower-operator/internal/gzippool"
)

// The operator writes a release record for users of `helm list`, `helm status` and `helm get`. It writes the record
// after success and never reads its content, because tenants can change it.

const (
	// releaseOwnerLabel is the label on the Secrets of all Helm releases.
	releaseOwnerLabel = "owner"
	releaseOwner      = "helm"
	// pieceLabel is on Secrets with parts of large releases, which former versions of this operator wrote.
	pieceLabel = "helm.sdk.operatorframework.io/piece-of"
	// maxRecord bounds the content of the Secret in bytes. The API server accepts 1 MiB.
	maxRecord = 1000 << 10
)

// errReleaseNameTaken is returned when another Helm release has the name of the custom resource.
var errReleaseNameTaken = errors.New("the namespace has another Helm release of this name")

// isRecord reports whether a Secret belongs to a Helm release.
func isRecord(m *metav1.PartialObjectMetadata) bool {
	return m.Kind == secretGVK.Kind && (m.Labels[releaseOwnerLabel] == releaseOwner || m.Labels[pieceLabel] != "")
}

// recordName is the name that Helm gives the Secret of a revision.
func recordName(releaseName string, revision int64) string {
	return fmt.Sprintf("sh.helm.release.v1.%s.v%d", releaseName, revision)
}

// writeRecord applies the record of the deployed release. It returns errReleaseNameTaken when the name belongs to the
// user's own release, for example to an umbrella chart that contains the custom resource. cached says that the cache
// has this record.
func (r *Reconciler) writeRecord(ctx context.Context, w apply.Writer, rel *release.Release, cached bool) (*metav1.PartialObjectMetadata, error) {
	secret, err := recordOf(rel)
	if err != nil {
		return nil, err
	}
	list := &metav1.PartialObjectMetadataList{}
	list.SetGroupVersionKind(secretGVK.GroupVersion().WithKind("SecretList"))
	err = r.objects.cache.List(ctx, list, client.InNamespace(rel.Namespace), client.UnsafeDisableDeepCopy,
		client.MatchingLabels{releaseOwnerLabel: releaseOwner, "name": rel.Name})
	if err != nil {
		return nil, fmt.Errorf("list Helm releases: %w", err)
	}
	for i := range list.Items {
		record := &list.Items[i]
		record.SetGroupVersionKind(secretGVK)
		switch err := w.Owner.MayWrite(record); {
		case errors.Is(err, apply.ErrForeign):
			return nil, errReleaseNameTaken
		case err != nil:
			return nil, err
		case w.Owner.Owns(record) || record.Name == secret.GetName():
			continue
		}
		// This record was orphaned with its objects. Helm would show it if it had the highest revision.
		unchanged := client.Preconditions{UID: &record.UID, ResourceVersion: &record.ResourceVersion}
		if err := r.client.Delete(ctx, record.DeepCopy(), unchanged); client.IgnoreNotFound(err) != nil {
			return nil, fmt.Errorf("delete the orphaned Helm release: %w", err)
		}
	}
	change, err := w.Write(ctx, secret, cached)
	if err != nil {
		return nil, fmt.Errorf("write the Helm release: %w", err)
	}
	return change.Metadata, nil
}

// releaseOf returns the Helm release of the deployed objects. Each object has the annotation that makes Helm keep it,
// so that `helm uninstall` deletes only the record. The operator then writes the record again.
func releaseOf(cr *unstructured.Unstructured, c *render.Chart, result render.Result, now time.Time) (*release.Release, error) {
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
		Chart:  &chart.Chart{Metadata: &chart.Metadata{APIVersion: chart.APIVersionV2, Name: c.Name(), Version: c.Version()}},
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

// recordOf returns the Secret that Helm's storage driver would write. A release that is too large for a Secret loses
// its manifest.
func recordOf(rel *release.Release) (*unstructured.Unstructured, error) {
	data, err := encode(rel)
	if err == nil && len(data) > maxRecord {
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
	u.SetName(recordName(rel.Name, int64(rel.Version)))
	u.SetLabels(map[string]string{
		releaseOwnerLabel: releaseOwner, "name": rel.Name, "status": rel.Info.Status.String(), "version": strconv.Itoa(rel.Version),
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

// writeRelease records the Helm release after a change, or when its record is gone, and deletes former records.
func (q *request) writeRelease(ctx context.Context, now current, result render.Result, changed bool) error {
	name := recordName(render.ReleaseName(q.cr.GetName()), q.cr.GetGeneration())
	ref := apply.Ref{GroupKind: secretGVK.GroupKind(), Name: name}
	cached, before := now.cached[ref], q.known.objects[ref]
	if cached != nil && before.fingerprint == "" && !changed { // written by a former process
		q.known.remember(ref, "", cached)
		return q.deleteRecords(ctx, now, ref)
	}
	if changed || before.fingerprint == "" || now.fingerprints[ref] != before.fingerprint {
		if err := q.record(ctx, ref, result, cached != nil); err != nil {
			return err
		}
	}
	return q.deleteRecords(ctx, now, ref)
}

func (q *request) record(ctx context.Context, ref apply.Ref, result render.Result, cached bool) error {
	rel, err := releaseOf(q.cr, q.chart, result, q.clock.Now())
	if err != nil {
		return err
	}
	written, err := q.writeRecord(ctx, apply.Writer{Client: q.client, Owner: apply.OwnerOf(q.cr)}, rel, cached)
	switch {
	case errors.Is(err, errReleaseNameTaken) || apply.Refused(err):
		q.warn(datapower.ReasonReleaseNotRecorded, fmt.Sprintf("'helm list' does not show the resource: %v", err))
		return nil
	case err != nil:
		return err
	}
	q.known.written = q.clock.Now()
	q.known.remember(ref, "", written)
	return nil
}

// deleteRecords deletes the Helm releases of the custom resource except keep.
func (q *request) deleteRecords(ctx context.Context, now current, keep apply.Ref) error {
	w := apply.Writer{Client: q.client, Owner: apply.OwnerOf(q.cr)}
	_, err := q.prune(ctx, w, now, func(ref apply.Ref) bool { return ref == keep || ref.Kind != secretGVK.Kind })
	return err
}
