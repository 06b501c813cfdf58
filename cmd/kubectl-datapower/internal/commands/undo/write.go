// SPDX-License-Identifier: Apache-2.0

package undo

import (
	"context"
	"errors"
	"fmt"

	corev1 "k8s.io/api/core/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime/schema"
	"k8s.io/client-go/util/retry"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/datapower-operator/datapower-operator/api/datapower/v1beta3"
	"github.com/datapower-operator/datapower-operator/cmd/kubectl-datapower/internal/cli"
	"github.com/datapower-operator/datapower-operator/cmd/kubectl-datapower/internal/cli/chart"
	"github.com/datapower-operator/datapower-operator/cmd/kubectl-datapower/internal/cli/interrupt"
	"github.com/datapower-operator/datapower-operator/cmd/kubectl-datapower/internal/cluster/dryrun"
	"github.com/datapower-operator/datapower-operator/cmd/kubectl-datapower/internal/cluster/ownership"
)

var errEditedMeanwhile = errors.New("the object has changed since the command read it: repeat the command")

// check finds out whether the undo can succeed as a whole. It changes nothing.
func (u *undo) check(ctx context.Context, c cli.Clients) error {
	if _, err := u.unedited(ctx, c.Objects); err != nil {
		return fmt.Errorf("nothing was changed: %w", err)
	}
	if err := u.checkReferences(ctx, c); err != nil {
		return fmt.Errorf("nothing was changed: %w", err)
	}
	if err := u.write(ctx, client.NewDryRunClient(c.Objects)); err != nil {
		return fmt.Errorf("nothing was changed: %w", err)
	}
	return nil
}

// carryOut checks the undo again before it writes, because the cluster can change while the user reads the question.
func (u *undo) carryOut(ctx context.Context, c cli.Clients) error {
	if err := u.check(ctx, c); err != nil {
		return err
	}
	interrupt.GuardOf(ctx).OnSignal(u.mayBeIncomplete)
	if err := u.write(ctx, c.Objects); err != nil {
		return fmt.Errorf("%w: %w", err, u.mayBeIncomplete())
	}
	if err := u.handOver(ctx, c.Objects); err != nil {
		return fmt.Errorf("%s is restored, but your next deployment may keep restored fields that its files lack: %w",
			u.target.title, err)
	}
	return nil
}

// handOver gives what the undo has written to the tool that deploys each object, so that the files win again at the
// next apply. The objects show that tool as they were before the undo, which may have taken all of the tool's fields.
func (u *undo) handOver(ctx context.Context, objects client.Client) error {
	service := managedAs(chart.Kind, u.Service)
	ofService := dryrun.MethodOf(service, nil)
	var failures []error
	for _, one := range u.restores {
		configMap := managedAs(corev1.SchemeGroupVersion.WithKind(v1beta3.KindConfigMap), one.Live)
		failures = append(failures, ownership.HandOver(ctx, objects, configMap, dryrun.MethodOf(configMap, &ofService)))
	}
	if u.after != u.Service {
		failures = append(failures, ownership.HandOver(ctx, objects, service, ofService))
	}
	return errors.Join(failures...)
}

// managedAs returns the part of an object that names the object, and that shows how it was deployed.
func managedAs(kind schema.GroupVersionKind, object metav1.Object) *unstructured.Unstructured {
	out := &unstructured.Unstructured{}
	out.SetGroupVersionKind(kind)
	out.SetNamespace(object.GetNamespace())
	out.SetName(object.GetName())
	out.SetAnnotations(object.GetAnnotations())
	out.SetManagedFields(object.GetManagedFields())
	return out
}

// write changes the ConfigMaps first, because the spec may name one that was deleted.
func (u *undo) write(ctx context.Context, objects client.Client) error {
	for _, one := range u.restores {
		err := one.Write(ctx, objects)
		if apierrors.IsConflict(err) {
			err = errEditedMeanwhile
		}
		if err != nil {
			return fmt.Errorf("restore ConfigMap %s: %w", one.Live.Name, err)
		}
	}
	u.stored = u.after.DeepCopy()
	if u.after == u.Service {
		return nil
	}
	// The operator's writes of the status cause conflicts too, so the command tries again while the spec is unedited.
	err := retry.RetryOnConflict(retry.DefaultRetry, func() error { return u.writeSpec(ctx, objects) })
	if err != nil {
		return fmt.Errorf("change DataPowerService %s/%s: %w", u.Service.Namespace, u.Service.Name, err)
	}
	return nil
}

func (u *undo) writeSpec(ctx context.Context, objects client.Client) error {
	live, err := u.unedited(ctx, objects)
	if err != nil {
		return err
	}
	u.stored = live.DeepCopy()
	u.stored.Spec = *u.after.Spec.DeepCopy()
	return objects.Patch(ctx, u.stored, client.MergeFromWithOptions(live, client.MergeFromWithOptimisticLock{}))
}

// unedited reads the service again, and fails unless the service still has the spec that the diff has shown. A patch
// replaces whole lists, so it could erase a newer edit.
func (u *undo) unedited(ctx context.Context, objects client.Reader) (*v1beta3.DataPowerService, error) {
	live := &v1beta3.DataPowerService{}
	if err := objects.Get(ctx, client.ObjectKeyFromObject(u.Service), live); err != nil {
		return nil, fmt.Errorf("read the service again: %w", err)
	}
	if live.UID != u.Service.UID || live.Generation != u.Service.Generation {
		return nil, fmt.Errorf("DataPowerService %s: %w", live.Name, errEditedMeanwhile)
	}
	return live, nil
}

// mayBeIncomplete explains a failure or an interruption between the writes, which cannot be one transaction.
func (u *undo) mayBeIncomplete() error {
	return fmt.Errorf("only a part of %s may be restored: compare the cluster with the difference above",
		u.target.title)
}
