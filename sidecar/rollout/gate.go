// SPDX-License-Identifier: Apache-2.0

package rollout

import (
	"context"
	"fmt"
	"time"

	corev1 "k8s.io/api/core/v1"
	corev1client "k8s.io/client-go/kubernetes/typed/core/v1"
	ctrl "sigs.k8s.io/controller-runtime"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/predicate"

	"github.com/datapower-operator/datapower-operator/api/datapower"
	"github.com/datapower-operator/datapower-operator/api/datapower/v1beta1"
	"github.com/datapower-operator/datapower-operator/internal/rollout/gaterequest"
	"github.com/datapower-operator/datapower-operator/internal/service/gatewaypod"
	"github.com/datapower-operator/datapower-operator/sidecar/gate"
	"github.com/datapower-operator/datapower-operator/sidecar/gate/errorlog"
	"github.com/datapower-operator/datapower-operator/sidecar/gate/evidencekeeper"
	"github.com/datapower-operator/datapower-operator/sidecar/gate/requestsender"
	"github.com/datapower-operator/datapower-operator/sidecar/gate/verifier"
	"github.com/datapower-operator/datapower-operator/sidecar/internal/owned"
)

func (r *Roller) verifier() verifier.Verifier {
	return verifier.Verifier{
		Client: r.Client, Inspector: r.Inspector, Clock: r.Clock, StartTimeout: r.StartTimeout, Evidence: r.evidence,
		Recorder: r.Recorder, Logs: r.logs,
	}
}

// OpenGates opens the readiness gates of the admitted pods, even before their containers are ready. But while another
// gateway serves, a new member of a peering has to start and to join that gateway's group first.
func (r *Roller) OpenGates(ctx context.Context, g verifier.Gateways, memory *verifier.Memory) error {
	return r.verifier().OpenGates(ctx, g, memory)
}

// Gate opens the readiness gates of the pods that the plan admits, and verifies the canary. It also marks a gateway
// that serves although the change took objects down. It returns when to be called again, or 0 for never.
func (r *Roller) Gate(ctx context.Context, g verifier.Gateways, memory *verifier.Memory) (time.Duration, error) {
	if err := r.OpenGates(ctx, g, memory); err != nil || !gatewaypod.IsObserved(g.Set) {
		return 0, err
	}
	current, err := owned.CurrentRollout(ctx, r.Client, g.Service, g.Set)
	if err != nil {
		return 0, err
	}
	wait, err := r.verifier().Verify(ctx, g, current, memory)
	return retrySuccessor(current, wait), err
}

// SetUpRequests adds the controller that sends the requests of the rollout gate. The predicates select the updates of
// StatefulSets and DataPowerRollouts that concern [Roller.Gate].
func (r *Roller) SetUpRequests(mgr ctrl.Manager, sets, rollouts predicate.Predicate) error {
	core, err := corev1client.NewForConfigAndClient(mgr.GetConfig(), mgr.GetHTTPClient())
	if err != nil {
		return fmt.Errorf("create the client for the logs of canaries: %w", err)
	}
	r.evidence = &evidencekeeper.Keeper{
		Writer: r.Client, Inspector: r.Inspector, OpenLog: evidencekeeper.LogsOf(core), Log: r.Log,
	}
	r.logs = &errorlog.Reader{OpenLog: r.evidence.OpenLog, Log: r.Log}
	sender := &requestsender.Sender{
		Client: r.Client, Live: r.Inspector.Live, Clock: r.Clock, Config: r.Config,
		Dial: gaterequest.Through(r.Inspector.Options.Proxy), Evidence: r.evidence, Logs: r.logs, Recorder: r.Recorder,
	}
	return sender.SetupWithManager(mgr, sets, rollouts)
}

// RequestsProgressed reports whether the update of a rollout brings a new result of the rollout gate's requests, or
// begins a soak.
func RequestsProgressed(before, after *v1beta1.DataPowerRollout) bool {
	return before.Annotations[gate.RequestsAnnotation] != after.Annotations[gate.RequestsAnnotation] ||
		before.Annotations[datapower.SoakAnnotation] != after.Annotations[datapower.SoakAnnotation]
}

// ErrorsCounted reports whether the update of a rollout brings numbers that its status has to show.
func ErrorsCounted(before, after client.Object) bool {
	return before.GetAnnotations()[gate.ErrorsAnnotation] != after.GetAnnotations()[gate.ErrorsAnnotation]
}

// Readable reports whether the update of a pod changes whether [Roller.Gate] can read its objects. Behind the gate the
// containers become ready, and the pod does not.
func Readable(before, after *corev1.Pod) bool {
	return gatewaypod.ContainersReady(before) != gatewaypod.ContainersReady(after) ||
		verifier.HasResponded(before) != verifier.HasResponded(after)
}
