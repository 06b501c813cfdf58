// SPDX-License-Identifier: Apache-2.0

package status

import (
	"context"
	"fmt"
	"time"

	appsv1 "k8s.io/api/apps/v1"
	"k8s.io/apimachinery/pkg/api/meta"
	"k8s.io/apimachinery/pkg/types"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/datapower-operator/datapower-operator/api/datapower"
	"github.com/datapower-operator/datapower-operator/helm-operator/kind"
	"github.com/datapower-operator/datapower-operator/internal/service/foreign"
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
}

func (f Foreign) exists() bool { return f.HasSet || len(f.Pods) > 0 }

// look is the last result of [foreign.Find] for a service.
type look struct {
	at    time.Time
	found Foreign
}

// Forget drops what the reporter remembers about a deleted service.
func (r *Reporter) Forget(name types.NamespacedName) { r.looks.Forget(name) }

// foreignGateways returns the gateways of another operator, and the time until the next look, or 0.
func (r *Reporter) foreignGateways(ctx context.Context, in Input, objects kind.View) (Foreign, time.Duration, error) {
	setKind := appsv1.SchemeGroupVersion.WithKind("StatefulSet").GroupKind()
	isDeployed := in.StatefulSet != nil || objects.UID(setKind, in.Service.Name) != ""
	_, wanted := gatewaysOf(in)
	if !mayHaveForeignGateways(in, wanted, isDeployed) {
		r.Forget(client.ObjectKeyFromObject(in.Service))
		return Foreign{}, 0, nil
	}
	last := r.looks.Get(in.Service)
	if in.Now.Sub(last.at) >= foreignDelay {
		found, err := foreign.Find(ctx, r.Live, client.ObjectKeyFromObject(in.Service), wanted)
		if err != nil {
			return Foreign{}, 0, err
		}
		last.at = in.Now
		last.found = Foreign{
			HasSet: found.Set != nil, Pods: found.Names(), Serving: found.Serving(), Replicas: found.Replicas(),
		}
	}
	if !last.found.exists() && !operating.Of(in.Service.Annotations).Pause.Active() {
		return Foreign{}, 0, nil // A service that waits for an input stays idle.
	}
	return last.found, last.at.Add(foreignDelay).Sub(in.Now), nil
}

// mayHaveForeignGateways reports whether a service wants gateways, and has no pod of ours. An ordinary installation
// needs no look, because Kubernetes is about to create its pods.
func mayHaveForeignGateways(in Input, wanted int32, isDeployed bool) bool {
	hasPods := in.StatefulSet != nil && in.StatefulSet.Status.Replicas > 0
	if wanted == 0 || hasPods {
		return false
	}
	hasServed := meta.IsStatusConditionTrue(in.Service.Status.Conditions, datapower.ConditionAvailable)
	return !isDeployed || hasServed || lacksPods(in.StatefulSet)
}

// foreignProblems reports the gateways of another operator. That never becomes an error, because they serve, and the
// move of a site can take days.
func foreignProblems(in Input) problems {
	if !in.Foreign.exists() {
		return nil
	}
	p := problem{
		reason: datapower.ReasonForeignGateways, cause: "the gateways are still those of another operator",
		place:     "StatefulSet " + in.Service.Name,
		remedy:    fmt.Sprintf("run kubectl datapower migrate %s -n %s", in.Service.Name, in.Service.Namespace),
		waitUntil: in.Now.Add(gracePeriod),
	}
	if pods := in.Foreign.Pods; len(pods) > 0 {
		p.place = "pods " + text.Cut(quoted(pods), maxPlaceBytes)
	}
	return problems{p}
}

// withForeignGateways puts the gateways of another operator in front of the other problems. It drops the problems
// whose remedy would begin the move without its checks: the pause, and the refusal of our StatefulSet.
func withForeignGateways(in Input, found problems) problems {
	if !in.Foreign.exists() {
		return found
	}
	return append(foreignProblems(in), found.where(func(p problem) bool {
		isRefusedSet := in.Foreign.HasSet && p.reason == datapower.ConditionReleaseFailed
		return !isRefusedSet && p.kind != datapower.WarningReconciliationPaused
	})...)
}
