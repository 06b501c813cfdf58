// SPDX-License-Identifier: Apache-2.0

// Package gateways reads from running gateways, and implements the commands top, certs and logs.
package gateways

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"slices"
	"time"

	"golang.org/x/sync/errgroup"
	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/apimachinery/pkg/util/wait"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/datapower-operator/datapower-operator/api/datapower/v1beta2"
	"github.com/datapower-operator/datapower-operator/api/datapower/v1beta3"
	"github.com/datapower-operator/datapower-operator/cmd/kubectl-datapower/internal/cli"
	"github.com/datapower-operator/datapower-operator/cmd/kubectl-datapower/internal/cli/tunnel"
	"github.com/datapower-operator/datapower-operator/sidecar/gateway"
	"github.com/datapower-operator/datapower-operator/sidecar/inspection"
)

// Limits of the calls to gateways. Everything passes through the API server, so they are larger than the operator's.
const (
	gatewayTime    = 5 * time.Minute
	callTime       = 30 * time.Second
	maxAnswer      = 16 << 20
	parallelAsking = 8
	// trustTime is how long the operator may take to record the certificate of a new gateway.
	trustTime = time.Minute
)

// Gateways are those of one service, with what is necessary to connect to them.
type Gateways struct {
	Service   *v1beta3.DataPowerService
	Pods      []*corev1.Pod
	access    inspection.Access
	forward   tunnel.Forward
	inspector *inspection.Inspector
}

// Unanswered says why a gateway did not answer.
type Unanswered struct {
	Reason  string `json:"reason"`
	Message string `json:"message"`
}

// Find reads the pods of a service, the password of a user, and which certificates are trusted.
func Find(ctx context.Context, c cli.Clients, name string) (*Gateways, error) {
	service, err := c.ReadService(ctx, name)
	if err != nil {
		return nil, err
	}
	key, found := client.ObjectKeyFromObject(service), &Gateways{Service: service, forward: c.Forward}
	monitor := &v1beta2.DataPowerMonitor{}
	if err := c.Objects.Get(ctx, key, monitor); err != nil && !apierrors.IsNotFound(err) {
		return nil, fmt.Errorf("read DataPowerMonitor %s: %w", key, err)
	}
	if found.Pods, err = Pods(ctx, c, key); err != nil {
		return nil, err
	}
	found.inspector = &inspection.Inspector{
		Live:    c.Objects,
		Options: gateway.Options{Timeout: callTime, ActionTimeout: gatewayTime, MaxAnswerBytes: maxAnswer},
	}
	access, problem := found.inspector.Access(ctx, found.Service, monitor)
	if problem.Reason != "" {
		return nil, fmt.Errorf("log in to the gateways of %s: %s", key, problem.Message)
	}
	found.access = access
	return found, nil
}

// Pods returns the pods of a service's StatefulSet, or [ErrNoPods]. It leaves out other pods with the service's label.
func Pods(ctx context.Context, c cli.Clients, service client.ObjectKey) (pods []*corev1.Pod, err error) {
	set := &appsv1.StatefulSet{}
	err = c.Objects.Get(ctx, service, set)
	if client.IgnoreNotFound(err) != nil {
		return nil, fmt.Errorf("read the StatefulSet of %s, which has its gateways: %w", service, err)
	}
	if err == nil {
		if pods, err = inspection.Pods(ctx, c.Objects, set); err != nil {
			return nil, err
		}
	}
	if len(pods) == 0 {
		return nil, noPods(service)
	}
	return pods, nil
}

// connect returns a client for the gateway of a pod at a local address. The client sends the password only to a
// gateway with the trusted certificate.
func (g *Gateways) connect(ctx context.Context, pod *corev1.Pod, address string) (*gateway.Client, error) {
	// A user who may read only the password's own Secret logs in with that.
	access, err := g.inspector.ForPod(ctx, pod, g.access)
	if err != nil && !apierrors.IsForbidden(err) {
		return nil, err
	}
	connection, err := access.Client(pod, address)
	if !errors.Is(err, inspection.ErrFirstContact) {
		return connection, err
	}
	// A handshake, without a password, shows whether there is a certificate to wait for.
	if _, err := gateway.Certificate(ctx, gateway.Options{Address: address, Timeout: callTime}); err != nil {
		return nil, err
	}
	// After the timeout, err is still ErrFirstContact.
	_ = wait.PollUntilContextTimeout(ctx, time.Second, trustTime, true, func(ctx context.Context) (bool, error) {
		if g.inspector.Live.Get(ctx, client.ObjectKeyFromObject(pod), pod) == nil {
			connection, err = access.Client(pod, address)
		}
		return !errors.Is(err, inspection.ErrFirstContact), nil
	})
	return connection, err
}

// ErrNoPods is returned for a service without pods.
var ErrNoPods = errors.New("the service has no pods")

func noPods(service client.ObjectKey) error {
	return fmt.Errorf("%w: %s: see kubectl datapower status %s -n %s",
		ErrNoPods, service, service.Name, service.Namespace)
}

// ErrNoResponse is returned when no gateway of a service responds.
var ErrNoResponse = errors.New("no gateway answered")

func anyResponse[T any](replies []Reply[T]) error {
	if slices.ContainsFunc(replies, func(r Reply[T]) bool { return r.Problem == nil }) {
		return nil
	}
	return ErrNoResponse
}

// Reply is what one gateway answered.
type Reply[T any] struct {
	Gateway string
	Answer  T
	Problem *Unanswered // nil when there is an answer
}

// AskAll asks all gateways at the same time. The replies are in the order of their names.
func AskAll[T any](ctx context.Context, g *Gateways, ask func(context.Context, *gateway.Client) (T, error)) []Reply[T] {
	replies := make([]Reply[T], len(g.Pods))
	var asking errgroup.Group
	asking.SetLimit(parallelAsking)
	for i, pod := range g.Pods {
		replies[i].Gateway = pod.Name
		asking.Go(func() error {
			ctx, cancel := context.WithTimeout(ctx, gatewayTime)
			defer cancel()
			tunnel, err := g.forward(ctx, pod.Namespace, pod.Name, g.access.Port)
			if err != nil {
				replies[i].Problem = unreachable(err, "check that the pod is running and that you may forward ports")
				return nil
			}
			connection, err := g.connect(ctx, pod, tunnel.Address)
			if err == nil {
				replies[i].Answer, err = ask(ctx, connection)
			}
			if err != nil {
				replies[i].Problem = whyUnanswered(err, tunnel.Failure())
			}
			return nil
		})
	}
	_ = asking.Wait() // errors are in the replies
	return replies
}

// whyUnanswered explains a failed call. The client sees only the local end of the tunnel, so only the tunnel's failure
// can show that the port in the pod is closed.
func whyUnanswered(err, tunnelFailure error) *Unanswered {
	if errors.Is(err, gateway.ErrUnreachable) {
		if !errors.Is(tunnelFailure, tunnel.ErrPortClosed) {
			return unreachable(fmt.Errorf("port forwarding failed: %w", cmp.Or(tunnelFailure, err)),
				"run the command again, and check the pod and its node if the error persists")
		}
		err = fmt.Errorf("%w: %w", tunnel.ErrPortClosed, gateway.ErrRefused)
	}
	problem := inspection.ProblemOf(true, err)
	return &Unanswered{Reason: string(problem.Reason), Message: cli.OneLine(problem.Message)}
}

func unreachable(err error, remedy string) *Unanswered {
	return &Unanswered{Reason: string(inspection.ReasonUnreachable), Message: cli.OneLine(err.Error() + ": " + remedy)}
}

// Rows returns the rows of a status provider. There are none when the firmware lacks it, or hides it from the user.
func Rows(ctx context.Context, from *gateway.Client, domain, provider string) ([]gateway.Row, error) {
	found, err := from.Status(ctx, domain, provider)
	if gateway.IsHidden(err) {
		return nil, nil
	}
	return found, err
}
