// SPDX-License-Identifier: Apache-2.0

package requests

import (
	"context"
	"encoding/json"
	"fmt"
	"io"
	"slices"
	"strings"

	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/api/equality"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/datapower-operator/datapower-operator/api/datapower/v1beta3"
	"github.com/datapower-operator/datapower-operator/cmd/kubectl-datapower/internal/cli"
	"github.com/datapower-operator/datapower-operator/cmd/kubectl-datapower/internal/cli/chart"
	"github.com/datapower-operator/datapower-operator/cmd/kubectl-datapower/internal/cluster/rejection"
	"github.com/datapower-operator/datapower-operator/cmd/kubectl-datapower/internal/cluster/revisions"
	"github.com/datapower-operator/datapower-operator/helm-operator/datapowerservice"
	"github.com/datapower-operator/datapower-operator/helm-operator/reconciler/references"
	"github.com/datapower-operator/datapower-operator/internal/rollout/gaterequest"
	"github.com/datapower-operator/datapower-operator/internal/rollout/rolloutrecord"
	"github.com/datapower-operator/datapower-operator/internal/rollout/rolloutstate"
	"github.com/datapower-operator/datapower-operator/internal/service/gatewaypod"
)

// change is the last change of a service. It knows which gateways lack that change, and what those gateways run.
type change struct {
	revisions.Revisions
	record rolloutrecord.Record
	// recordErr is why the record could not be read.
	recordErr error
}

// readChange reads the StatefulSet and the rollout record. It returns no error, because the requests can be sent
// without those objects.
func readChange(ctx context.Context, c cli.Clients, service *v1beta3.DataPowerService) change {
	key := client.ObjectKeyFromObject(service)
	set := &appsv1.StatefulSet{}
	_ = c.Objects.Get(ctx, key, set) // After an error, the empty StatefulSet has no change.
	found := change{Revisions: revisions.Revisions{Service: service, Set: rolloutstate.TowardsDesired(set, nil)}}
	found.record, found.recordErr = readRecord(ctx, c, service)
	return found
}

// readRecord checks the seal, because the record chooses the path and the body that are sent with a request's Secrets.
// A user who may not read the hash key gets the record unchecked.
func readRecord(ctx context.Context, c cli.Clients, service *v1beta3.DataPowerService) (rolloutrecord.Record, error) {
	sealKey, err := datapowerservice.SealKey(ctx, service, references.NewReader(c.Objects, c.Objects))
	if err != nil && !apierrors.IsForbidden(err) {
		return rolloutrecord.Record{}, err
	}
	return rolloutrecord.ReadRecord(ctx, c.Objects, client.ObjectKeyFromObject(service), sealKey)
}

// isMissingFrom reports whether a gateway lacks the change. An edit of only the rollout gate replaces no gateway, so no
// gateway lacks such an edit, even before the operator has seen the edit.
func (c change) isMissingFrom(pod *corev1.Pod) bool {
	if c.Failure() != nil || gatewaypod.Revision(pod) != c.Set.Status.UpdateRevision {
		return true
	}
	recorded := c.recordedServiceOf(pod)
	if c.Applied() || recorded == nil {
		return false
	}
	recorded.Spec.RolloutGate = c.Service.Spec.RolloutGate
	return !equality.Semantic.DeepEqual(recorded.Spec, c.Service.Spec)
}

// recordedServiceOf returns a service with the spec of a pod's revision. It returns nil if the record lacks that spec.
func (c change) recordedServiceOf(pod *corev1.Pod) *v1beta3.DataPowerService {
	all := c.record.Revisions()
	at := slices.IndexFunc(all, func(r rolloutrecord.Revision) bool { return r.Name == gatewaypod.Revision(pod) })
	recorded := &v1beta3.DataPowerService{}
	if at < 0 || json.Unmarshal(all[at].Spec, &recorded.Spec) != nil {
		return nil
	}
	return recorded
}

// requestsOf returns the requests of a pod's revision. isKnown is false if the record has no valid spec for the pod.
func (c change) requestsOf(pod *corev1.Pod, loaded *chart.Chart) (specs []v1beta3.GateRequest, isKnown bool) {
	recorded := c.recordedServiceOf(pod)
	if recorded == nil {
		return nil, false
	}
	service, err := loaded.Effective(recorded)
	if err != nil {
		return nil, false
	}
	if gate := service.Spec.RolloutGate; gate != nil {
		specs = gate.Requests
	}
	return specs, len(gaterequest.Validate(specs, requestsPath)) == 0
}

// selection has the requests that one gateway gets.
type selection struct {
	specs []v1beta3.GateRequest
	// omitted names the requests that the gateway does not get, and reverted those that it gets in their earlier form.
	omitted, reverted []string
	// isEarlierUnknown is true if the gateway lacks the change, and the requests of its revision are unknown.
	isEarlierUnknown bool
}

// selectFor returns the requests by which a gateway is judged.
func (c change) selectFor(pod *corev1.Pod, s suite) selection {
	if s.isFromFiles || !c.isMissingFrom(pod) {
		return selection{specs: s.specs}
	}
	earlier, isKnown := c.requestsOf(pod, s.chart)
	if !isKnown {
		return selection{specs: s.specs, isEarlierUnknown: true}
	}
	return withoutChanges(s.specs, earlier)
}

// withoutChanges leaves out each present request that is new, and replaces each altered one by its earlier form. An
// earlier form with other credentials is left out too: its Secret may be gone, and a forged record must not choose
// which Secret is sent.
func withoutChanges(present, earlier []v1beta3.GateRequest) (s selection) {
	isEqual := equality.Semantic.DeepEqual
	for _, request := range present {
		at := slices.IndexFunc(earlier, func(other v1beta3.GateRequest) bool { return other.Name == request.Name })
		switch {
		case at < 0, !isEqual(earlier[at].Headers, request.Headers), !isEqual(earlier[at].TLS, request.TLS):
			s.omitted = append(s.omitted, request.Name)
			continue
		case !isEqual(earlier[at], request):
			s.reverted = append(s.reverted, request.Name)
		}
		s.specs = append(s.specs, earlier[at])
	}
	return s
}

// notes returns a sentence for each way in which the requests of a pod differ from the spec. Pods with an equal
// difference share a sentence.
func (c change) notes(pods []*corev1.Pod, selections []selection, hasFailed bool) []string {
	var texts []string
	podsOf := map[string][]string{}
	add := func(pod, text string) {
		if podsOf[text] == nil {
			texts = append(texts, text)
		}
		podsOf[text] = append(podsOf[text], pod)
	}
	for i, s := range selections {
		if len(s.omitted) > 0 {
			add(pods[i].Name, "did not get the requests that the change adds or alters: "+strings.Join(s.omitted, ", "))
		}
		if len(s.reverted) > 0 {
			add(pods[i].Name, "got these requests as they were before the change: "+strings.Join(s.reverted, ", "))
		}
		if s.isEarlierUnknown && hasFailed {
			add(pods[i].Name, "got all requests, even if the change adds them, because "+c.whyUnknown())
		}
	}
	for i, text := range texts {
		texts[i] = cli.OneLine(strings.Join(podsOf[text], ", ")+" "+text) + "."
	}
	return texts
}

func (c change) whyUnknown() string {
	if c.recordErr != nil {
		return "the earlier requests cannot be read: " + c.recordErr.Error()
	}
	return "the earlier requests are not recorded"
}

// isRejected reports whether the gateways of an earlier revision serve in place of the change.
func (c change) isRejected() bool {
	plan := rolloutstate.PlanOf(c.Set)
	return plan.State == rolloutstate.Rejected && !plan.FirstInstallation
}

// explain keeps users from taking the results of old gateways for those of the change.
func (c change) explain(ctx context.Context, w io.Writer, objects client.Reader, notes []string) {
	state := "The last change has not reached all gateways."
	if c.isRejected() {
		state = "The last change is rejected, so the serving gateways do not run that change."
	}
	fmt.Fprintln(w, "\n"+strings.Join(slices.Insert(notes, 0, state), "\n"))
	advice := rejection.Advice(ctx, objects, client.ObjectKeyFromObject(c.Service), rolloutstate.PlanOf(c.Set))
	if advice == "" {
		advice = fmt.Sprintf("See the state of the change: kubectl datapower status %s -n %s",
			c.Service.Name, c.Service.Namespace)
	}
	fmt.Fprintln(w, advice)
}
