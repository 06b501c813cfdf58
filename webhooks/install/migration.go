package install

import (
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"math"
	"slices"
	"time"

	apiextensionsv1 "k8s.io/apiextensions-apiserver/pkg/apis/apiextensions/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/runtime/schema"
	"k8s.io/apimachinery/pkg/types"
	ctrl "sigs.k8s.io/controller-runtime"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/log"

	"github.com/datapower-operator/datapower-operator/internal/program/manager"
	"github.com/datapower-operator/datapower-operator/internal/program/olm"
)

// DefaultMigrationRate is the default number of objects to rewrite per second.
const DefaultMigrationRate = 20

// maxProblems bounds the number of objects in an error.
const maxProblems = 10

// Migration rewrites DataPowerServices that may be stored in an old version. It then removes the old version from the
// CRD's status.storedVersions, so that a later release can drop it.
//
// An empty patch of an object's status makes the API server store the object again, in the storage version. It calls no
// admission webhook and does not change the generation. It is idempotent, so an interrupted migration just restarts.
type Migration struct {
	// Namespace is the operator's namespace. Only the operator that manages the conversion webhook migrates.
	Namespace string
	// Rate is the number of objects to rewrite per second.
	Rate float64
	// Upgradeable blocks upgrades by OLM during the migration; nil without OLM.
	Upgradeable *olm.Upgradeable
	Metrics     *MigrationMetrics

	client client.Client
	// target identifies the CRD's generation and storage version, next is the continue token of the next page.
	target, next string
	// problems are the errors of the current run over all objects.
	problems []error
	// stuck is true from a failed list or run until a run ends without errors.
	stuck bool
}

// AddToManager adds the controller, which runs in the leader.
func (m *Migration) AddToManager(mgr ctrl.Manager) error {
	named, err := manager.NewNamedClient(mgr, m.Namespace, CRDName)
	if err != nil {
		return err
	}
	m.client = named
	return named.Reconcile(mgr, "storage-migration", false, m.reconcile,
		&apiextensionsv1.CustomResourceDefinition{ObjectMeta: metav1.ObjectMeta{Name: CRDName}})
}

// reconcile rewrites one page of objects and requeues.
func (m *Migration) reconcile(ctx context.Context, _ ctrl.Request) (ctrl.Result, error) {
	crd := &apiextensionsv1.CustomResourceDefinition{}
	if err := m.client.Get(ctx, client.ObjectKey{Name: CRDName}, crd); err != nil {
		return ctrl.Result{}, client.IgnoreNotFound(err)
	}
	storage := storageVersion(crd)
	needed := migrationNeeded(crd, storage) && crd.Annotations[HolderAnnotation] == operatorIn(m.Namespace)
	m.Metrics.needed(needed)
	// An upgrade may fix a migration that is stuck.
	if err := m.Upgradeable.Report(ctx, CRDName, needed && !m.stuck); err != nil || !needed {
		return ctrl.Result{}, err
	}
	if target := fmt.Sprint(crd.UID, crd.Generation, storage); target != m.target {
		m.target, m.next, m.problems, m.stuck = target, "", nil, false
		log.FromContext(ctx).Info("rewriting objects that may be stored in an old version",
			"storedVersions", crd.Status.StoredVersions, "storageVersion", storage)
	}
	page := &metav1.PartialObjectMetadataList{}
	page.SetGroupVersionKind(schema.GroupVersionKind{Group: crd.Spec.Group, Version: storage, Kind: crd.Spec.Names.ListKind})
	limit := math.Ceil(m.Rate)
	err := m.client.List(ctx, page, client.Limit(int64(limit)), client.Continue(m.next))
	if apierrors.IsResourceExpired(err) {
		m.next = "" // the continue token has expired: start again
		return ctrl.Result{RequeueAfter: time.Second}, nil
	}
	if err != nil {
		m.stuck = true
		return ctrl.Result{}, fmt.Errorf("listing objects to rewrite: %w", err)
	}
	for i := range page.Items {
		page.Items[i].SetGroupVersionKind(schema.GroupVersionKind{Group: crd.Spec.Group, Version: storage, Kind: crd.Spec.Names.Kind})
		if err := m.rewrite(ctx, &page.Items[i]); err != nil {
			m.problems = append(m.problems, err) // continue with the other objects
		}
	}
	if m.next = page.Continue; m.next != "" {
		return ctrl.Result{RequeueAfter: time.Duration(limit / m.Rate * float64(time.Second))}, nil
	}
	if m.stuck = len(m.problems) > 0; m.stuck {
		err := errors.Join(m.problems[:min(len(m.problems), maxProblems)]...)
		m.problems = nil
		return ctrl.Result{}, err
	}
	// This fails if the CRD has changed since it was cached. The change triggers another reconcile.
	pruned := crd.DeepCopy()
	pruned.Status.StoredVersions = []string{storage}
	err = m.client.Status().Patch(ctx, pruned, client.MergeFromWithOptions(crd, client.MergeFromWithOptimisticLock{}))
	if apierrors.IsConflict(err) {
		return ctrl.Result{RequeueAfter: time.Second}, nil
	}
	if err != nil {
		return ctrl.Result{}, fmt.Errorf("writing the stored versions of %s: %w", CRDName, err)
	}
	log.FromContext(ctx).Info("all objects are stored in the storage version", "storageVersion", storage)
	return ctrl.Result{}, nil
}

// rewrite makes the API server store an object again. A conflict is fine, because the concurrent write stored it.
func (m *Migration) rewrite(ctx context.Context, object *metav1.PartialObjectMetadata) error {
	patch, err := json.Marshal(map[string]any{"metadata": map[string]any{"uid": object.UID, "resourceVersion": object.ResourceVersion}})
	if err != nil {
		return fmt.Errorf("rewriting %s/%s: %w", object.Namespace, object.Name, err)
	}
	err = m.client.Status().Patch(ctx, object, client.RawPatch(types.MergePatchType, patch))
	switch {
	case err == nil || apierrors.IsConflict(err):
		m.Metrics.object(outcomeRewritten)
	case apierrors.IsNotFound(err):
		m.Metrics.object(outcomeGone)
	default:
		m.Metrics.object(outcomeFailed)
		return fmt.Errorf("rewriting %s/%s: %w", object.Namespace, object.Name, err)
	}
	return nil
}

// migrationNeeded reports whether objects may be stored in an old version and can be converted.
func migrationNeeded(crd *apiextensionsv1.CustomResourceDefinition, storage string) bool {
	stored := crd.Status.StoredVersions
	mayBeOld := len(stored) > 0 && !slices.Equal(stored, []string{storage})
	return storage != "" && mayBeOld && usesWebhook(crd.Spec.Conversion)
}

// storageVersion returns the storage version of a CRD, "" if it has none.
func storageVersion(crd *apiextensionsv1.CustomResourceDefinition) string {
	for _, version := range crd.Spec.Versions {
		if version.Storage {
			return version.Name
		}
	}
	return ""
}
