// SPDX-License-Identifier: Apache-2.0

package requestsender

import (
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"net/http"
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

func resultsIn(attempts []attempt) (results []gaterequest.Result) {
	for _, one := range attempts {
		results = append(results, one.result)
	}
	return results
}

func exchangesIn(attempts []attempt) (exchanges []gaterequest.Exchange) {
	for _, one := range attempts {
		exchanges = append(exchanges, one.request.Describe(one.result))
	}
	return exchanges
}

// round sends the planned requests to the canary, and returns the new state of the check. After the gate's timeout, it
// also sends the requests that have failed to an old gateway.
func (s *Sender) round(ctx context.Context, j job) (gate.RequestCheck, error) {
	check := j.check
	if j.IsSoakInterrupted(j.canary) {
		return check.Interrupted(), nil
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
	failed, round, err := s.sendPasses(ctx, j, requests)
	if err != nil {
		return check, err
	}
	round.LacksRequests = len(specs) == 0
	check = j.AfterRound(check, round)
	failed = slices.DeleteFunc(failed, func(one attempt) bool { return check.Excused[one.result.Name] != "" })
	s.Evidence.Remember(client.ObjectKeyFromObject(j.Service), check.Subject, exchangesIn(failed))
	if check.State == gate.RequestsFailed && check.Comparison == "" && len(failed) > 0 {
		check.Message, check.Comparison = s.compare(ctx, j, failed)
	}
	return check, nil
}

// sendPasses sends the requests to the canary until one fails, or until the canary has passed often enough. During a
// soak, an old gateway gets each pass after the canary.
func (s *Sender) sendPasses(
	ctx context.Context, j job, requests []gaterequest.Request,
) (failed []attempt, round gate.Round, err error) {
	old := gate.OldGateways(j.Set, j.Pods)
	round.IsCompared = j.soak.HasBegun() && len(old) > 0
	for pass := 0; pass < requiredPasses && len(failed) == 0; pass++ {
		if failed, err = s.send(ctx, j.canary, requests); err != nil {
			return nil, round, err
		}
		if !round.IsCompared {
			continue
		}
		failedOnOld, err := s.send(ctx, old[0], requests)
		if err != nil {
			return nil, round, err
		}
		round.FailedOnOld = append(round.FailedOnOld, resultsIn(failedOnOld)...)
	}
	round.Failed = resultsIn(failed)
	round.Ended = s.Clock.Now()
	return failed, round, nil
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
		group.Go(func() {
			sent[i] = attempt{request, request.Send(ctx, live, s.Dial)}
			if sent[i].result.Status >= http.StatusBadRequest {
				s.Logs.NoteOwnError(pod, s.Clock.Now())
			}
		})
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
