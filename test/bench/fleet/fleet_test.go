// SPDX-License-Identifier: Apache-2.0

//go:build slow

package fleet_test

import (
	"crypto/tls"
	"fmt"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/require"
	appsv1 "k8s.io/api/apps/v1"
	"k8s.io/apimachinery/pkg/api/meta"
	"k8s.io/apimachinery/pkg/util/sets"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/datapower-operator/datapower-operator/api/datapower"
	"github.com/datapower-operator/datapower-operator/api/datapower/v1beta3"
	"github.com/datapower-operator/datapower-operator/internal/program/chartvalues"
	"github.com/datapower-operator/datapower-operator/internal/service/gatewaypod"
	"github.com/datapower-operator/datapower-operator/test/cluster"
	"github.com/datapower-operator/datapower-operator/test/gateway"
	"github.com/datapower-operator/datapower-operator/test/gateway/config"
	"github.com/datapower-operator/datapower-operator/test/gateway/proxy"
	"github.com/datapower-operator/datapower-operator/test/lib/env"
	"github.com/datapower-operator/datapower-operator/test/lib/fleettest"
	"github.com/datapower-operator/datapower-operator/test/lib/pki"
)

// fleet is a cluster with the operator, and with services whose gateways are ready.
type fleet struct {
	*env.Env
	gateways *gateway.Fleet
	kubelet  *kubelet
	// metrics has the URL of each container's metrics.
	metrics map[string]string
}

const domains = `domains:
- {name: default, dpApp: {config: [management]}}
- {name: shop, dpApp: {config: [shop], local: [script]}, certs: [{certType: usrcerts, secret: shared}]}`

// newFleet installs the services, each with further fields of the spec.
func newFleet(b *testing.B, spec ...string) *fleet {
	b.Helper()
	// The kubelet of this package sends no heartbeats.
	options := cluster.Options{
		ControllerManagerArgs: []string{"--controllers=*,-node-lifecycle-controller"}, AuditLog: *audited,
	}
	f := &fleet{Env: env.New(b, options).At("default"), metrics: map[string]string{}}
	f.Patience = 30 * time.Minute
	f.gateways = fleettest.Start(b, f.Config, gateway.FleetOptions{BootTime: *bootTime})
	f.kubelet = startKubelet(f.Env, f.gateways)
	f.startOperator()
	f.storeCertificate()
	f.Kubectl("create", "configmap", "management",
		"--from-literal=a.cfg=rest-mgmt\n admin-state enabled\n local-address 0.0.0.0 5554\nexit\n")
	f.Kubectl("create", "configmap", "script", "--from-literal=greeter.js="+config.Script("hello"))
	f.Kubectl("create", "configmap", "shop", "--from-literal=a.cfg=statistics\n"+
		config.HTTPSHandler("web", 8443)+config.ScriptedService("greeter", "web"))
	spec = append(spec, fmt.Sprint("replicas: ", replicas), domains, "expose: {ports: [{name: web, port: 8443}]}")
	for i := range *services {
		require.NoError(b, f.create(env.Service(serviceName(i), spec...)))
	}
	f.awaitReplacement(nil)
	f.awaitRest()
	return f
}

// startOperator starts both containers with the limits of config/manager, and waits until the webhooks work.
func (f *fleet) startOperator() {
	f.Kubectl("create", "namespace", "datapower-system")
	for name, args := range map[string][]string{"helm-operator": nil, "sidecar": {
		"--webhook-host=127.0.0.1", "--webhook-bind-address=127.0.0.1:0", "--webhook-drain=0", "--conversion=process",
		"--must-gather-bind-address=127.0.0.1:0", "--must-gather-folder=" + f.TempDir(),
	}} {
		address := env.FreeAddress(f)
		f.metrics[name] = "http://" + address + "/metrics"
		f.Start(env.Command{
			Program: name, User: name,
			Args: append(args, "--metrics-secure=false", "--metrics-bind-address="+address),
			Env: append(env.GatewayProxy(f.gateways.ProxyURL().String()), "GOMEMLIMIT=460MiB", "GOGC=",
				"POD_NAMESPACE=datapower-system", chartvalues.Variable+"=datapower-operator-chart-values"),
		})
	}
	f.Eventually("the webhooks refuse only an unknown version", func() bool {
		err := f.create(env.Service("trial", "version: 9.9-lts"), client.DryRunAll)
		isRefused := err != nil && strings.Contains(err.Error(), "denied the request")
		return isRefused && f.create(env.Service("trial"), client.DryRunAll) == nil
	})
}

func (f *fleet) create(manifests string, options ...client.CreateOption) error {
	for _, object := range env.Objects(f, manifests) {
		object.SetNamespace(f.Namespace)
		if err := f.Kube.Create(f.Context(), object, options...); err != nil {
			return err
		}
	}
	return nil
}

// storeCertificate puts a new certificate into the shared Secret, and returns the certificate as DER.
func (f *fleet) storeCertificate() []byte {
	issued := pki.SelfSigned()
	f.Apply(fmt.Sprintf("{apiVersion: v1, kind: Secret, metadata: {name: shared}, "+
		"stringData: {tls.crt: %q, tls.key: %q}}", pki.PEM(issued), issued.Key()))
	return issued.Raw
}

// revisions returns the revisions of all pods.
func (f *fleet) revisions() sets.Set[string] {
	revisions := sets.New[string]()
	for _, pod := range f.kubelet.pods() {
		revisions.Insert(pod.Labels[appsv1.ControllerRevisionHashLabelKey])
	}
	return revisions
}

// awaitReplacement waits until all pods are ready, and none has an old revision. It sends no request.
func (f *fleet) awaitReplacement(old sets.Set[string]) {
	f.Until("all pods are ready with a new revision", func() error {
		missing := replicas * *services
		for _, pod := range f.kubelet.pods() {
			isNew := !old.Has(pod.Labels[appsv1.ControllerRevisionHashLabelKey])
			if isReady, _ := gatewaypod.Ready(pod); isReady && isNew && pod.DeletionTimestamp == nil {
				missing--
			}
		}
		if missing > 0 {
			return fmt.Errorf("%d pods are missing", missing)
		}
		return nil
	})
}

// awaitRest waits until all services are Ready, and the operator has finished the work that follows a rollout.
func (f *fleet) awaitRest() {
	const quiet = 12 * time.Second // A monitor waits 10 s after the last event of a pod.
	f.Eventually("the operator sends no request", func() bool {
		before := f.requests()
		time.Sleep(quiet)
		return f.requests() == before
	})
	list := &v1beta3.DataPowerServiceList{}
	require.NoError(f, f.Kube.List(f.Context(), list))
	for _, service := range list.Items {
		conditions := service.Status.Conditions
		require.True(f, meta.IsStatusConditionTrue(conditions, datapower.ConditionReady), "%v", conditions)
	}
}

// requirePresented connects to each gateway as a client does, and compares the certificate of the handshake.
func (f *fleet) requirePresented(certificate []byte) {
	instances := f.gateways.Instances()
	require.Len(f, instances, replicas**services)
	for _, instance := range instances {
		tunnel, err := proxy.Dial(f.Context(), f.gateways.ProxyURL().Host, instance.Address()+":8443")
		require.NoError(f, err, instance.Name())
		conn := tls.Client(tunnel, &tls.Config{InsecureSkipVerify: true}) //nolint:gosec // The bytes are compared.
		require.NoError(f, conn.HandshakeContext(f.Context()), instance.Name())
		require.Equal(f, certificate, conn.ConnectionState().PeerCertificates[0].Raw, instance.Name())
		require.NoError(f, conn.Close())
	}
}

// requestsByService counts the requests that the present gateways of each service have received.
func (f *fleet) requestsByService() map[string]int {
	counts := map[string]int{}
	for i := range *services {
		for _, instance := range f.gateways.ServiceInstances(f.Namespace, serviceName(i)) {
			counts[serviceName(i)] += instance.Served("shop", "web")
		}
	}
	require.Len(f, counts, *services)
	return counts
}
