// SPDX-License-Identifier: Apache-2.0

package status

import (
	"context"
	"fmt"
	"strings"
	"time"

	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/api/meta"
	"k8s.io/apimachinery/pkg/types"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/datapower-operator/datapower-operator/api/datapower"
	"github.com/datapower-operator/datapower-operator/helm-operator/kind"
	"github.com/datapower-operator/datapower-operator/internal/service/foreign"
	"github.com/datapower-operator/datapower-operator/internal/service/gatewaypod"
	"github.com/datapower-operator/datapower-operator/internal/service/operating"
	"github.com/datapower-operator/datapower-operator/internal/util/text"
)

// foreignDelay is the time between two looks for the gateways of another operator, which no watch reports.
const foreignDelay = time.Minute

// Foreign summarises the gateways of another operator. The zero value means that the service has none.
type Foreign struct {
	// HasSet is true while their StatefulSet exists.
	HasSet bool
	// Pods are the names of their pods.
	Pods              []string
	Serving, Replicas int32
	// HasOnlyStatus is true if the service needs its move, although the other operator has left no gateways. That
	// operator has then hibernated the service.
	HasOnlyStatus bool
}

func (f Foreign) exists() bool { return f.HasSet || len(f.Pods) > 0 }

func (f Foreign) needsMigrate() bool { return f.exists() || f.HasOnlyStatus }

// look is the last result of [foreign.Find] for a service.
type look struct {
	at    time.Time
	found Foreign
}

// Forget drops what the reporter remembers about a deleted service.
func (r *Reporter) Forget(name types.NamespacedName) {
	r.looks.Forget(name)
	r.clientServices.Forget(name)
	r.announcedStops.Forget(name)
}

// foreignGateways returns the gateways of another operator, and the time until the next look, or 0.
func (r *Reporter) foreignGateways(ctx context.Context, in Input, objects kind.View) (Foreign, time.Duration, error) {
	origin, err := foreign.CachedOrigin(ctx, r.Cached, in.Service)
	if err != nil {
		return Foreign{}, 0, err
	}
	setKind := appsv1.SchemeGroupVersion.WithKind("StatefulSet").GroupKind()
	isJustCreated := !origin.HasOwnSet && objects.UID(setKind, in.Service.Name) != ""
	hasServed := meta.IsStatusConditionTrue(in.Service.Status.Conditions, datapower.ConditionAvailable)
	if !origin.MayHaveGateways || (isJustCreated && !hasServed) {
		r.looks.Forget(client.ObjectKeyFromObject(in.Service))
		return Foreign{}, 0, nil
	}
	last := r.looks.Get(in.Service)
	if in.Now.Sub(last.at) >= foreignDelay {
		_, wanted := gatewaysOf(in)
		origin.Gateways, err = foreign.Find(ctx, r.Live, client.ObjectKeyFromObject(in.Service), wanted)
		if err != nil {
			return Foreign{}, 0, err
		}
		last.at = in.Now
		last.found = Foreign{
			HasSet: origin.Set != nil, Pods: origin.Names(), Serving: origin.Serving(), Replicas: origin.Replicas(),
		}
	}
	found := last.found
	found.HasOnlyStatus = !found.exists() && origin.NeedsMigrate()
	if !found.exists() && !operating.Of(in.Service.Annotations).Pause.Active() {
		return found, 0, nil // A service that waits for an input stays idle.
	}
	return found, last.at.Add(foreignDelay).Sub(in.Now), nil
}

// oldPods returns the pods that our StatefulSet has adopted from another operator, and has not replaced yet.
func oldPods(set *appsv1.StatefulSet, pods []corev1.Pod) (names []string) {
	for _, pod := range byOrdinal(pods) {
		if gatewaypod.Revision(&pod) != set.Status.UpdateRevision && foreign.IsAdopted(&pod, set) {
			names = append(names, pod.Name)
		}
	}
	return names
}

// moveWarnings reports the pods of another operator that the user's partition keeps.
func moveWarnings(in Input, r rollout) problems {
	if !r.partitioned {
		return nil
	}
	old := oldPods(in.StatefulSet, in.Pods)
	if len(old) == 0 {
		return nil
	}
	const patch = `{"spec":{"updateStrategy":{"mode":"manual","partition":0}}}`
	return warn(datapower.WarningMovePaused, fmt.Sprintf("spec.updateStrategy.partition keeps the old pods %s. "+
		"To replace them, lower the partition in Git, or run: kubectl patch dp %s -n %s --type=merge -p '%s'",
		text.Cut(strings.Join(old, ", "), maxPlaceBytes), in.Service.Name, in.Service.Namespace, patch))
}

// foreignProblems reports the gateways of another operator. That never becomes an error, because they serve, and the
// move of a site can take days.
func foreignProblems(in Input) problems {
	if !in.Foreign.needsMigrate() {
		return nil
	}
	p := problem{
		reason: datapower.ReasonForeignGateways, cause: "the gateways are still those of another operator",
		place:     "StatefulSet " + in.Service.Name,
		remedy:    fmt.Sprintf("run kubectl datapower migrate %s -n %s", in.Service.Name, in.Service.Namespace),
		waitUntil: in.Now.Add(gracePeriod),
	}
	if in.Foreign.HasOnlyStatus {
		p.cause = "the service has not moved from another operator yet"
		p.place = ""
	}
	if pods := in.Foreign.Pods; len(pods) > 0 {
		p.place = "pods " + text.Cut(quoted(pods), maxPlaceBytes)
	}
	return problems{p}
}

// withForeignGateways puts the gateways of another operator in front of the other problems. It drops the problems
// whose remedy would begin the move without its checks: the pause, and the refusal of our StatefulSet. It also drops
// the operator's wait for the move, which has the same remedy.
func withForeignGateways(in Input, found problems) problems {
	if !in.Foreign.needsMigrate() {
		return found
	}
	return append(foreignProblems(in), found.where(func(p problem) bool {
		isRefusedSet := in.Foreign.HasSet && p.reason == datapower.ConditionReleaseFailed
		isRepeated := p.reason == datapower.ReasonForeignGateways
		return !isRefusedSet && !isRepeated && p.kind != datapower.WarningReconciliationPaused
	})...)
}
