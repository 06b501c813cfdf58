package install

import (
	"context"
	"errors"
	"fmt"

	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/labels"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/controller/controllerutil"
	"sigs.k8s.io/controller-runtime/pkg/log"

	"github.com/datapower-operator/datapower-operator/internal/program/manager"
)

// part is an object with its desired state. Fields that set does not change belong to other controllers, for example
// OpenShift or kubectl rollout restart.
type part struct {
	// object has kind, namespace and name, and after a read the observed state.
	object client.Object
	// set writes the desired state into object. It must set every field that the API server defaults, so that an
	// unchanged object stays equal.
	set func()
	// immutable, if not nil, reports whether an immutable field differs.
	immutable func() bool
}

var errImmutable = errors.New("an immutable field differs")

// ensure creates or updates the part, or deletes it if an immutable field differs.
func (p part) ensure(ctx context.Context, c *manager.NamedClient, own map[string]string, owners []metav1.OwnerReference) error {
	written, err := controllerutil.CreateOrUpdate(ctx, c, p.object, func() error {
		switch exists := p.object.GetUID() != ""; {
		case exists && p.object.GetDeletionTimestamp() != nil:
			return nil
		case exists && p.immutable != nil && p.immutable():
			return errImmutable
		}
		p.set()
		p.object.SetLabels(labels.Merge(p.object.GetLabels(), own))
		p.object.SetOwnerReferences(withOwners(p.object.GetOwnerReferences(), owners))
		return nil
	})
	if errors.Is(err, errImmutable) {
		log.FromContext(ctx).Info("recreating an object because an immutable field differs", "object", describe(p.object))
		uid := p.object.GetUID()
		err = c.Delete(ctx, p.object, client.Preconditions{UID: &uid})
	}
	if err = ignoreStale(err); err != nil {
		return fmt.Errorf("writing %s: %w", describe(p.object), err)
	}
	if written != controllerutil.OperationResultNone {
		log.FromContext(ctx).Info("wrote an object of the webhooks", "object", describe(p.object))
	}
	return nil
}

// ignoreStale ignores errors that are due to a stale cache. The pending event triggers another reconcile.
func ignoreStale(err error) error {
	if apierrors.IsConflict(err) || apierrors.IsAlreadyExists(err) || apierrors.IsNotFound(err) {
		return nil
	}
	return err
}

// describe returns an object's name in kubectl's form, with its namespace.
func describe(object client.Object) string {
	name := resourceOf(object) + "/" + object.GetName()
	if object.GetNamespace() == "" {
		return name
	}
	return name + " in namespace " + object.GetNamespace()
}
