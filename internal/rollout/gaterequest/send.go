// SPDX-License-Identifier: Apache-2.0

package gaterequest

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"io"
	"net"
	"net/http"
	"net/netip"
	"strconv"
	"strings"
	"syscall"
	"time"

	corev1 "k8s.io/api/core/v1"
)

// Dial opens a connection. It has the signature of [net.Dialer.DialContext]. The address is always the pod's IP address
// with the request's port. Closing the connection must end a Read or Write that is in progress.
type Dial func(ctx context.Context, network, address string) (net.Conn, error)

// Send sends the request to a pod, and checks the response. The caller must have made sure that the pod belongs to the
// service. If ctx ends before the request's own timeout, the outcome is [NotSent].
func (r Request) Send(ctx context.Context, pod *corev1.Pod, dial Dial) Result {
	ip, problem := addressOf(pod)
	if problem = cmp.Or(r.problem, problem); problem != "" {
		return Result{Name: r.spec.Name, Outcome: NotSent, Problem: problem}
	}
	limited, cancel := context.WithTimeout(ctx, r.timeout())
	defer cancel()
	start := time.Now()
	result := r.exchange(limited, net.JoinHostPort(ip.String(), strconv.Itoa(int(r.spec.Port))), dial)
	incomplete := result.Outcome == NoResponse || result.Outcome == HandshakeFailed
	switch {
	case incomplete && ctx.Err() != nil:
		result = Result{Outcome: NotSent, Problem: "the check was interrupted"}
	case incomplete && limited.Err() != nil:
		result.Outcome = NoResponse
		result.Problem = fmt.Sprintf("no complete response arrived from port %d within %s", r.spec.Port, r.timeout())
	}
	result.Name, result.Duration = r.spec.Name, time.Since(start)
	return result
}

// addressOf returns the address of a pod, or why no request may go there. The address of a pod in the host's network
// leads to everything that listens on the node.
func addressOf(pod *corev1.Pod) (ip netip.Addr, problem string) {
	ip, err := netip.ParseAddr(pod.Status.PodIP)
	switch {
	case err != nil:
		return ip, "the pod has no IP address"
	case pod.Spec.HostNetwork, pod.Status.PodIP == pod.Status.HostIP:
		return ip, "the pod is in the host's network"
	case !ip.Unmap().IsGlobalUnicast():
		return ip, "the pod's IP address is not an address of a pod network"
	}
	return ip, ""
}

func (r Request) timeout() time.Duration {
	if r.spec.TimeoutSeconds <= 0 {
		return defaultTimeout
	}
	return min(time.Duration(r.spec.TimeoutSeconds)*time.Second, MaxTimeout)
}

// exchange uses the connection directly. An [http.Transport] would start goroutines that outlive the request, and would
// log a part of an unexpected response.
func (r Request) exchange(ctx context.Context, address string, dial Dial) Result {
	request, valid := r.httpRequest(ctx, address)
	if !valid {
		return Result{Outcome: NotSent, Problem: "the method or the path is invalid"}
	}
	connection, err := dial(ctx, "tcp", address)
	if err != nil {
		return r.dialFailure(err)
	}
	hangUp := func() { _ = connection.Close() } // The result does not depend on how the connection ends.
	defer hangUp()
	defer context.AfterFunc(ctx, hangUp)()
	stream := connection
	if r.spec.TLS != nil {
		secured := r.secure(connection)
		if err := secured.Handshake(); err != nil {
			return handshakeFailure(err)
		}
		defer func() { _ = secured.Close() }() // Gateways log an error if a client does not end the TLS session.
		stream = secured
	}
	// A gateway may respond and close the connection before it has read the request, so the response decides.
	_ = request.Write(stream)
	return r.receive(stream, request)
}

func (r Request) httpRequest(ctx context.Context, address string) (request *http.Request, valid bool) {
	var body io.Reader
	if r.spec.Body != "" {
		body = strings.NewReader(r.spec.Body)
	}
	request, err := http.NewRequestWithContext(ctx, r.spec.Method, "/", body)
	if err != nil {
		return nil, false
	}
	request.Host = cmp.Or(r.header.Get("Host"), r.spec.Host, address)
	request.Header, request.Close = r.header, true
	request.URL, valid = parsePath(r.spec.Path)
	return request, valid
}

func (r Request) dialFailure(err error) Result {
	switch {
	case errors.Is(err, errProxy):
		return Result{Outcome: NotSent, Problem: errProxy.Error() + ": check the sidecar's flag --gateway-proxy"}
	case errors.Is(err, syscall.ECONNREFUSED):
		return Result{Outcome: NoResponse, Problem: fmt.Sprintf("port %d refused the connection", r.spec.Port)}
	}
	return Result{Outcome: NoResponse, Problem: fmt.Sprintf("port %d cannot be reached", r.spec.Port)}
}
