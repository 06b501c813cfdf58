//go:build slow

package webhooks_test

import (
	"context"
	"fmt"
	"io"
	"net"
	"net/http"
	"os"
	"path/filepath"
	"strings"
	"sync"
	"syscall"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	corev1 "k8s.io/api/core/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/datapower-operator/datapower-operator/internal/program/certs"
	"github.com/datapower-operator/datapower-operator/test/cluster"
	"github.com/datapower-operator/datapower-operator/test/lib/env"
	"github.com/datapower-operator/datapower-operator/test/lib/webhooksidecar"
	"github.com/datapower-operator/datapower-operator/webhooks/install"
)

// host is the address of the replicas' endpoints, because Kubernetes refuses loopback there. Nothing dials it.
const host = "192.0.2.200"

// routeToLoopback connects the API server to the same port of this machine when it calls an endpoint.
func routeToLoopback(e *env.Env) {
	socket := e.Cluster.EgressSocket()
	require.NoError(e, os.MkdirAll(filepath.Dir(socket), 0o700))
	listener, err := net.Listen("unix", socket)
	require.NoError(e, err)
	server := &http.Server{Handler: http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		replica, err := net.Dial("tcp", "127.0.0.1:"+r.URL.Port())
		if err != nil {
			http.Error(w, err.Error(), http.StatusBadGateway)
			return
		}
		defer replica.Close()
		caller, _, err := http.NewResponseController(w).Hijack()
		if err != nil {
			return
		}
		defer caller.Close()
		_, _ = io.WriteString(caller, "HTTP/1.1 200 OK\r\n\r\n")
		go func() { _, _ = io.Copy(replica, caller); replica.Close() }()
		_, _ = io.Copy(caller, replica)
	})}
	go func() { _ = server.Serve(listener) }()
	e.Cleanup(func() { _ = server.Close() })
}

// clients bounds the requests of a load that are under way. Without a bound they pile up on a busy machine, until the API
// server needs longer for a renewal than the certificates of this test last.
const clients = 4

// enoughRequests is the number of requests that a load must exceed. A busy machine only needs longer for them.
const enoughRequests = 200

// load makes up to 25 requests in a second. The returned function ends the load, and returns the failures.
func load(t testing.TB, request func() error) func() []string {
	t.Helper()
	ctx, cancel := context.WithCancel(context.Background())
	var running sync.WaitGroup
	var mutex sync.Mutex
	count, failures := 0, []string{}
	ticks := time.Tick(40 * time.Millisecond)
	for range clients {
		running.Go(func() {
			for ctx.Err() == nil {
				<-ticks
				err := request()
				mutex.Lock()
				count++
				if err != nil {
					failures = append(failures, fmt.Sprint(time.Now().Format(time.StampMilli), " ", err))
				}
				mutex.Unlock()
			}
		})
	}
	stop := func() { cancel(); running.Wait() }
	t.Cleanup(stop)
	return func() []string {
		env.Until(t, "the load has made enough requests", func() error {
			mutex.Lock()
			defer mutex.Unlock()
			if count <= enoughRequests {
				return fmt.Errorf("there are only %d", count)
			}
			return nil
		})
		stop()
		return failures
	}
}

// authorities are the serial numbers of the CAs in the bundle of a Secret.
func authorities(s *env.Env, name string) []string {
	secret := &corev1.Secret{}
	require.NoError(s, s.Kube.Get(s.Context(), client.ObjectKey{Namespace: s.Namespace, Name: name}, secret))
	bundle, err := certs.ParseBundle(secret.Data["ca.crt"])
	require.NoError(s, err)
	var serials []string
	for _, cert := range bundle {
		serials = append(serials, cert.SerialNumber.String())
	}
	return serials
}

func TestNeitherRotationsNorEndsOfReplicasFailARequest(t *testing.T) {
	// Without kube-proxy, this is how the API server reaches a Service's endpoints.
	e := env.New(t, cluster.Options{APIServerArgs: []string{"--enable-aggregator-routing=true"}})
	routeToLoopback(e)
	s, converter := e.In(t, "replicas"), e.In(t, "converter")
	s.Apply("{apiVersion: v1, kind: Service, metadata: {name: datapower-operator}, spec: {ports: [{name: webhooks, port: 443}]}}")
	var operators []*webhooksidecar.Sidecar
	for i := range 3 { // their addresses are on this machine, and the test does what the endpoints controller does for pods
		address := env.FreeAddress(t)
		operators = append(operators, webhooksidecar.Start(s, "--certificate-lifetime=24s", "--webhook-host=",
			"--webhook-bind-address="+address, "--webhook-drain=2s", "--leader-elect=true",
			// A leader that a busy machine keeps from renewing its Lease ends, and here nobody would take its endpoint away.
			"--leader-election-lease-duration=60s", "--leader-election-renew-deadline=40s",
			"--leader-election-retry-period=500ms").UntilReady())
		s.Apply(fmt.Sprintf(`
apiVersion: discovery.k8s.io/v1
kind: EndpointSlice
metadata: {name: replica-%d, labels: {kubernetes.io/service-name: datapower-operator}}
addressType: IPv4
endpoints: [{addresses: [%s], conditions: {ready: true}}]
ports: [{name: webhooks, port: %s, protocol: TCP}]`, i, host, address[strings.LastIndex(address, ":")+1:]))
	}
	webhooksidecar.Start(converter, "--certificate-lifetime=24s", "--webhooks=false", "--conversion=process")
	webhooksidecar.UntilAdmits(s)
	makeOld(converter, "old")

	admissions := load(t, func() error { return webhooksidecar.Admits(s) })
	conversions := load(t, func() error { return converts(converter, "old") })
	for secret, in := range map[string]*env.Env{"datapower-operator": s, install.ConversionSecret: converter} {
		first := authorities(in, secret)
		in.Eventually("the CA of "+secret+" is replaced", func() bool {
			now := authorities(in, secret)
			return len(now) == 1 && now[0] != first[0]
		})
	}
	for i, operator := range operators[:2] { // as Kubernetes stops a pod: the order to stop first, and a little later the endpoint goes
		operator.AllowExit()
		require.NoError(t, syscall.Kill(operator.Pid(), syscall.SIGTERM))
		time.Sleep(500 * time.Millisecond)
		s.Delete(fmt.Sprintf("endpointslice/replica-%d", i))
		<-operator.Ended()
	}
	time.Sleep(time.Second)
	for what, end := range map[string]func() []string{"admissions": admissions, "conversions": conversions} {
		assert.Empty(t, end(), what)
	}
	s.Delete("secret/datapower-operator")
	s.There("secret/datapower-operator") // the last replica has taken over
}
