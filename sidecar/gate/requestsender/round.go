// SPDX-License-Identifier: Apache-2.0

package requestsender

import (
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"slices"
	"sync"

	corev1 "k8s.io/api/core/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/datapower-operator/datapower-operator/api/datapower/v1beta3"
	"github.com/datapower-operator/datapower-operator/internal/rollout/gaterequest"
	"github.com/datapower-operator/datapower-operator/internal/rollout/rolloutrecord"
	"github.com/datapower-operator/datapower-operator/internal/rollout/rolloutstate"
	"github.com/datapower-operator/datapower-operator/internal/service/gatewaypod"
	"github.com/datapower-operator/datapower-operator/sidecar/gate"
)

// requiredPasses is how often in a row the canary must pass all requests. One pass may be luck.
const requiredPasses = 2

// attempt is a request and its result.
type attempt struct {
	request gaterequest.Request
	result  gaterequest.Result
}

func (a attempt) wasNotSent() bool { return a.result.Outcome == gaterequest.NotSent }

func (a attempt) hasSameRequest(other attempt) bool { return a.result.Name == other.result.Name }

func requestsIn(attempts []attempt) []gaterequest.Request {
	requests := make([]gaterequest.Request, 0, len(attempts))
	for _, one := range attempts {
		requests = append(requests, one.request)
	}
	return requests
}

// round sends the planned requests to the canary, and returns the new state of the check. After the gate's timeout, it
// also sends the requests that have failed to an old gateway.
func (s *Sender) round(ctx context.Context, j job) (gate.RequestCheck, error) {
	check := j.check
	if j.IsSoakInterrupted(j.canary) { // Earlier failures may have the same cause.
		return gate.RequestCheck{
			Subject: check.Subject, Run: check.Run, State: gate.RequestsPending, HasPassed: check.HasPassed,
		}, nil
	}
	live := &notingReader{Reader: s.Live}
	specs, err := s.planned(ctx, live, j)
	requests := gaterequest.Prepare(ctx, gaterequest.SecretsIn(live, j.Service.Namespace), specs)
	if live.failure != nil && j.MayAwaitCluster(j.canary) {
		return check.Prevented(live.failure), nil
	}
	if err != nil {
		return check, err
	}
	var failed []attempt
	for pass := 0; pass < requiredPasses && len(failed) == 0; pass++ {
		if failed, err = s.send(ctx, j.canary, requests); err != nil {
			return check, err
		}
	}
	failed, isShared, err := s.withoutSharedFailures(ctx, j, failed)
	if err != nil {
		return check, err
	}
	var exchanges []gaterequest.Exchange
	check.Problems, exchanges = describe(failed)
	s.Evidence.Remember(client.ObjectKeyFromObject(j.Service), check.Subject, exchanges)
	check = check.Shared(isShared, j.Now)
	check.State = j.StateAfterFailure(check)
	switch {
	case len(specs) == 0:
		check.Message = "no request was sent, because spec.rolloutGate.requests differs from the deployed requests"
	case len(failed) == 0:
		check.State = gate.RequestsPassed
		check.Message = ""
		check.IsAfterSoak = j.IsSoakOver(j.soak)
		return check, nil
	case check.State == gate.RequestsFailed:
		check.Message, check.Comparison = s.compare(ctx, j, failed)
	default:
		check.Message = failed[0].result.Message()
	}
	if check.Since.IsZero() {
		check.Since = s.Clock.Now()
	}
	return check, nil
}

// withoutSharedFailures drops the failures of a soaking canary that an old gateway has too, as during an outage of the
// backend. Such a failure is no evidence, so a request that has already failed stays until it passes. areAllShared is
// true if only such requests stay. Every failure counts until the soaking canary has passed the requests once.
func (s *Sender) withoutSharedFailures(
	ctx context.Context, j job, failed []attempt,
) (_ []attempt, areAllShared bool, _ error) {
	old := gate.OldGateways(j.Set, j.Pods)
	if !j.check.HasPassed || len(failed) == 0 || len(old) == 0 {
		return failed, false, nil
	}
	failedOnOld, err := s.send(ctx, old[0], requestsIn(failed))
	counts := func(one attempt) bool {
		return one.wasNotSent() || !slices.ContainsFunc(failedOnOld, one.hasSameRequest)
	}
	failed = slices.DeleteFunc(failed, func(one attempt) bool {
		_, hasFailedBefore := j.check.Problems[one.result.Name]
		return !counts(one) && !hasFailedBefore
	})
	return failed, len(failed) > 0 && !slices.ContainsFunc(failed, counts), err
}

// notingReader remembers the first read that has failed. An absent object is no failure of the API server.
type notingReader struct {
	client.Reader
	failure error
}

// Get implements [client.Reader].
func (r *notingReader) Get(ctx context.Context, key client.ObjectKey, o client.Object, opts ...client.GetOption) error {
	err := r.Reader.Get(ctx, key, o, opts...)
	if r.failure == nil && client.IgnoreNotFound(err) != nil {
		r.failure = fmt.Errorf("read %s: %w", key.Name, err)
	}
	return err
}

// describe returns the problem of each failed request, and the exchanges for the evidence.
func describe(failed []attempt) (problems map[string]string, exchanges []gaterequest.Exchange) {
	if len(failed) == 0 {
		return nil, nil
	}
	problems = map[string]string{}
	for _, one := range failed {
		problems[one.result.Name] = one.result.Problem
		exchanges = append(exchanges, one.request.Describe(one.result))
	}
	return problems, exchanges
}

// planned returns the requests that the plan names, or nil. They are normally those of the spec. While the spec cannot
// be deployed, they are in the rollout record. The record's seal is not checked, because the plan's digest must match.
func (s *Sender) planned(ctx context.Context, live client.Reader, j job) ([]v1beta3.GateRequest, error) {
	requests := s.requestsOf(j.Service)
	if rolloutstate.RequestsDigest(requests) == j.Plan.Policy.Requests {
		return requests, nil
	}
	record, err := rolloutrecord.ReadRecord(ctx, live, client.ObjectKeyFromObject(j.Service), "")
	_, isRefusal := errors.AsType[*apierrors.StatusError](err)
	if isRefusal && !apierrors.IsNotFound(err) {
		return nil, err
	}
	recorded := &v1beta3.DataPowerService{}
	if json.Unmarshal(record.Desired.Spec, &recorded.Spec) != nil {
		return nil, nil
	}
	requests = s.requestsOf(recorded)
	if rolloutstate.RequestsDigest(requests) != j.Plan.Policy.Requests {
		return nil, nil
	}
	return requests, nil
}

// requestsOf returns the requests of a stored service's effective spec.
func (s *Sender) requestsOf(stored *v1beta3.DataPowerService) []v1beta3.GateRequest {
	service, err := s.Config.Effective(stored)
	if err != nil || service.Spec.RolloutGate == nil {
		return nil
	}
	return service.Spec.RolloutGate.Requests
}

// send sends requests to a pod at the same time, and returns those that have not passed. It first reads the pod from
// the API server: the cache lacks spec.hostNetwork, and may have an address that now belongs to another pod.
func (s *Sender) send(ctx context.Context, pod *corev1.Pod, requests []gaterequest.Request) ([]attempt, error) {
	live, err := gatewaypod.Reread(ctx, s.Live, pod)
	if err != nil {
		return nil, err
	}
	hasRestarted := gatewaypod.Run(live) != gatewaypod.Run(pod)
	isRunning := live.DeletionTimestamp == nil && gatewaypod.ContainersReady(live)
	if hasRestarted || !isRunning {
		return nil, gatewaypod.ErrGone
	}
	sent := make([]attempt, len(requests))
	var group sync.WaitGroup
	for i, request := range requests {
		group.Go(func() { sent[i] = attempt{request, request.Send(ctx, live, s.Dial)} })
	}
	group.Wait()
	return slices.DeleteFunc(sent, func(one attempt) bool { return one.result.Passed() }), ctx.Err()
}

// compare sends the failed requests to an old gateway, and returns the message and the comparison for a rejection. It
// prefers a request that only the canary fails, because that request points to the change.
func (s *Sender) compare(ctx context.Context, j job, failed []attempt) (message, comparison string) {
	first := failed[0].result.Message()
	old := gate.OldGateways(j.Set, j.Pods)
	failed = slices.DeleteFunc(failed, attempt.wasNotSent)
	if len(old) == 0 || len(failed) == 0 {
		return first, ""
	}
	failedOnOld, err := s.send(ctx, old[0], requestsIn(failed))
	if err != nil {
		return first, "" // The canary's results are enough for a verdict.
	}
	gateway := "the old gateway in pod " + old[0].Name
	for _, one := range failed {
		if !slices.ContainsFunc(failedOnOld, one.hasSameRequest) {
			return one.result.Message(), gateway + " passes the request"
		}
	}
	if failedOnOld[0].wasNotSent() {
		return first, ""
	}
	return failed[0].result.Message(), gateway + " fails the request too (" + failedOnOld[0].result.Problem + ")"
}
