// SPDX-License-Identifier: Apache-2.0

package migrate

import (
	"context"
	"errors"
	"fmt"
	"io"
	"time"

	appsv1 "k8s.io/api/apps/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/util/wait"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/datapower-operator/datapower-operator/api/datapower"
	"github.com/datapower-operator/datapower-operator/cmd/kubectl-datapower/internal/cli/interrupt"
	"github.com/datapower-operator/datapower-operator/helm-operator/datapowerservice/move"
	"github.com/datapower-operator/datapower-operator/internal/service/foreign"
)

// The garbage collector orphans the pods, and normally needs less than a second.
const orphanInterval, orphanTimeout = 200 * time.Millisecond, 2 * time.Minute

// handOver takes the steps that are left, and says how to continue after a failure.
func (m migration) handOver(ctx context.Context, found state, writes []move.Write) error {
	advice := fmt.Errorf("the gateways keep running: to continue, run %s", m.command(m.accepted))
	guard := interrupt.GuardOf(ctx)
	guard.OnSignal(func() error { return advice })
	defer guard.OnSignal(nil)
	if err := m.takeSteps(ctx, found, writes); err != nil {
		return fmt.Errorf("%w; %w", err, advice)
	}
	if len(found.old.Pods) > 0 {
		fmt.Fprintf(m.Out, "The operator replaces the gateways, also if this command ends. "+
			"To stop the move, run kubectl datapower rollout pause %s -n %s\n", m.name, m.Namespace)
	}
	return nil
}

func (m migration) takeSteps(ctx context.Context, found state, writes []move.Write) error {
	if err := m.write(ctx, writes); err != nil {
		return err
	}
	if err := m.label(ctx, found.old); err != nil {
		return err
	}
	if err := m.orphan(ctx, found.old.Set); err != nil {
		return err
	}
	if err := m.awaitDeletion(ctx, found.old.Set); err != nil {
		return err
	}
	// The old StatefulSet may have replaced a pod until its deletion.
	found, err := m.read(ctx)
	if err != nil {
		return err
	}
	if err := m.label(ctx, found.old); err != nil {
		return err
	}
	return m.endPause(ctx, found)
}

// try makes the writes as dry runs. So a missing permission, or a webhook of an operator that is down, cannot stop the
// move after the old StatefulSet is gone.
func (m migration) try(ctx context.Context, found state, writes []move.Write) error {
	m.Objects = client.NewDryRunClient(m.Objects)
	m.Out = io.Discard
	err := errors.Join(m.write(ctx, writes), m.label(ctx, found.old), m.orphan(ctx, found.old.Set),
		m.endPause(ctx, found))
	if err != nil {
		return fmt.Errorf("%w: a dry run has failed: %w", ErrRefused, err)
	}
	return nil
}

// write copies the generated Secrets, and marks the PVCs.
func (m migration) write(ctx context.Context, writes []move.Write) (err error) {
	for _, write := range writes {
		object, _ := write.After.DeepCopyObject().(client.Object) // The response must not change the plan.
		if write.Before == nil {
			err = m.Objects.Create(ctx, object)
		} else {
			err = m.Objects.Patch(ctx, object, client.StrategicMergeFrom(write.Before))
		}
		if err != nil {
			kind := write.After.GetObjectKind().GroupVersionKind().Kind
			return fmt.Errorf("write %s %s: %w", kind, object.GetName(), err)
		}
		fmt.Fprintln(m.Out, write.Done)
	}
	return nil
}

// label gives the old pods the label that our StatefulSet selects.
func (m migration) label(ctx context.Context, old foreign.Gateways) error {
	for _, pod := range old.Unlabelled() {
		labelled := pod.DeepCopy()
		metav1.SetMetaDataLabel(&labelled.ObjectMeta, datapower.ServiceLabel, m.name)
		metav1.SetMetaDataAnnotation(&labelled.ObjectMeta, foreign.ImageAnnotation, old.ImageOf(&pod))
		if err := m.Objects.Patch(ctx, labelled, client.MergeFrom(&pod)); err != nil {
			return fmt.Errorf("label pod %s: %w", pod.Name, err)
		}
		fmt.Fprintf(m.Out, "Labelled pod %s.\n", pod.Name)
	}
	return nil
}

// orphan deletes the old StatefulSet without its pods. set may be nil.
func (m migration) orphan(ctx context.Context, set *appsv1.StatefulSet) error {
	if set == nil {
		return nil
	}
	keepPods := client.PropagationPolicy(metav1.DeletePropagationOrphan)
	err := m.Objects.Delete(ctx, set, keepPods, client.Preconditions{UID: &set.UID})
	if client.IgnoreNotFound(err) != nil {
		return fmt.Errorf("delete the old StatefulSet: %w", err)
	}
	return nil
}

// awaitDeletion waits until the garbage collector has released the pods of the old StatefulSet. set may be nil.
func (m migration) awaitDeletion(ctx context.Context, set *appsv1.StatefulSet) error {
	if set == nil {
		return nil
	}
	isGone := func(ctx context.Context) (bool, error) {
		live := &appsv1.StatefulSet{}
		err := m.Objects.Get(ctx, client.ObjectKeyFromObject(set), live)
		if apierrors.IsNotFound(err) {
			return true, nil
		}
		return err == nil && foreign.IsOurs(live), err
	}
	if err := wait.PollUntilContextTimeout(ctx, orphanInterval, orphanTimeout, true, isGone); err != nil {
		return fmt.Errorf("wait until the old StatefulSet is gone, which needs IBM's operator to be stopped: %w", err)
	}
	fmt.Fprintln(m.Out, "Deleted the old StatefulSet, and kept its pods.")
	return nil
}

// endPause first records that the check has passed, because the operator deploys no moving service without that
// annotation. The pause may have ended by itself meanwhile.
func (m migration) endPause(ctx context.Context, found state) error {
	service := found.service.DeepCopy()
	if !foreign.IsHandedOver(service) {
		if err := m.Annotate(ctx, service, foreign.HandedOverAnnotation, string(service.UID)); err != nil {
			return err
		}
	}
	if !found.isPaused() {
		return nil
	}
	if err := m.Annotate(ctx, service, datapower.PauseAnnotation, nil); err != nil {
		return err
	}
	fmt.Fprintln(m.Out, "Ended the pause.")
	return nil
}
