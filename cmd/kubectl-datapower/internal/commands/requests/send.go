// SPDX-License-Identifier: Apache-2.0

package requests

import (
	"context"
	"errors"
	"fmt"
	"net"
	"slices"
	"time"

	"golang.org/x/sync/errgroup"
	corev1 "k8s.io/api/core/v1"

	"github.com/datapower-operator/datapower-operator/cmd/kubectl-datapower/internal/cli"
	"github.com/datapower-operator/datapower-operator/cmd/kubectl-datapower/internal/cli/tunnel"
	"github.com/datapower-operator/datapower-operator/internal/rollout/gaterequest"
)

const (
	// parallelGateways is the number of gateways that get requests at the same time.
	parallelGateways = 8
	// tunnelTime is how long the tunnel of one request may exist. Opening it does not count towards the request's time.
	tunnelTime = 30*time.Second + gaterequest.MaxTimeout
)

// sendAll sends each pod its requests, one after the other. The results are in the order of pods and requests.
func sendAll(
	ctx context.Context, forward tunnel.Forward, pods []*corev1.Pod, requests [][]gaterequest.Request,
) []ResultView {
	byPod := make([][]ResultView, len(pods))
	var group errgroup.Group
	group.SetLimit(parallelGateways)
	for i, pod := range pods {
		group.Go(func() error {
			for _, request := range requests[i] {
				result := send(ctx, forward, pod, request)
				byPod[i] = append(byPod[i], ResultView{
					Gateway: pod.Name, Request: request.Name(), Status: result.Status, Result: result.Outcome,
					Message: cli.OneLine(result.Problem), exchange: request.Describe(result),
				})
			}
			return nil
		})
	}
	_ = group.Wait()                                          // The errors are in the results.
	return append([]ResultView{}, slices.Concat(byPod...)...) // JSON has a list even if no request was sent.
}

// send sends one request through a tunnel of its own.
func send(
	ctx context.Context, forward tunnel.Forward, pod *corev1.Pod, request gaterequest.Request,
) gaterequest.Result {
	if problem := request.Problem(); problem != "" {
		return notSent(problem, "check that the Secret exists, that it has the value, and that you may get it")
	}
	ctx, cancel := context.WithTimeout(ctx, tunnelTime)
	defer cancel()
	opened, err := forward(ctx, pod.Namespace, pod.Name, request.Port())
	if err != nil {
		return notSent(err.Error(), "check that the pod is running and that you may create pods/portforward")
	}
	result := request.Send(ctx, pod, func(ctx context.Context, network, _ string) (net.Conn, error) {
		return (&net.Dialer{}).DialContext(ctx, network, opened.Address)
	})
	return withTunnelFailure(result, opened.Failure(), request.Port())
}

func notSent(problem, remedy string) gaterequest.Result {
	return gaterequest.Result{Outcome: gaterequest.NotSent, Problem: problem + ": " + remedy}
}

// withTunnelFailure explains a missing response. The request sees only the local end of the tunnel, so only the
// tunnel's failure can show that the port in the pod is closed.
func withTunnelFailure(result gaterequest.Result, failure error, port int) gaterequest.Result {
	switch {
	case failure == nil, result.Status != 0:
	case errors.Is(failure, tunnel.ErrPortClosed):
		result.Outcome = gaterequest.NoResponse
		result.Problem = fmt.Sprintf("port %d refused the connection: check the port and its handler; "+
			"port forwarding reaches only handlers that listen on all addresses or on loopback", port)
	default:
		result.Problem += "; port forwarding reported: " + failure.Error()
	}
	return result
}
