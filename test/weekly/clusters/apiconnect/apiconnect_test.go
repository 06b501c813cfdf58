//go:build slow

// Package apiconnect_test does to the operator what API Connect does: it writes whole objects with the fields of a GatewayCluster, and its
// installation replaces the CustomResourceDefinitions by IBM's.
package apiconnect_test

import (
	"fmt"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	corev1 "k8s.io/api/core/v1"
	policyv1 "k8s.io/api/policy/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/datapower-operator/datapower-operator/api/datapower/v1beta2"
	"github.com/datapower-operator/datapower-operator/api/datapower/v1beta3"
	"github.com/datapower-operator/datapower-operator/test/cluster"
	"github.com/datapower-operator/datapower-operator/test/gateway"
	"github.com/datapower-operator/datapower-operator/test/lib/env"
	"github.com/datapower-operator/datapower-operator/test/lib/fleettest"
)

// rights are those that the Role of ibm-apiconnect gives on the operator's resources.
const rights = `
apiVersion: rbac.authorization.k8s.io/v1
kind: Role
metadata: {name: ibm-apiconnect}
rules: [{apiGroups: [datapower.ibm.com], resources: [datapowerservices, datapowermonitors], verbs: [create, delete, get, list, patch, update, watch]}]
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {name: ibm-apiconnect}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: Role, name: ibm-apiconnect}
subjects: [{apiGroup: rbac.authorization.k8s.io, kind: User, name: ibm-apiconnect}]`

// files are the ConfigMaps of the domains, and the administrator's Secret. The fleet replaces @PEERS@, as API Connect's
// init command would.
const files = `
{apiVersion: v1, kind: Secret, metadata: {name: admin-secret}, stringData: {password: s3cret}}
---
{apiVersion: v1, kind: Secret, metadata: {name: apic-registry-secret}}
---
{apiVersion: v1, kind: ConfigMap, metadata: {name: default-config}, data: {web.cfg: "rest-mgmt\n  admin-state enabled\n  local-address 0.0.0.0 5554\nexit\n"}}
---
apiVersion: v1
kind: ConfigMap
metadata: {name: gwd-config}
data:
  gwd.cfg: |
    gateway-peering "gwd"
      local-address eth0_ipv4_1
      local-port 16380
      monitor-port 26380
      enable-ssl off
    # @PEERS@
    exit
    gateway-peering "tms"
      local-address eth0_ipv4_1
      local-port 16383
      monitor-port 26383
      enable-ssl off
    # @PEERS@
    exit
---
{apiVersion: v1, kind: ConfigMap, metadata: {name: custom-config}, data: {custom.cfg: "# of the user\n"}}`

// written are the objects that API Connect writes for a GatewayCluster, with every field that it passes on. Both domains are there twice:
// its own, and those of additionalDomainConfig.
const written = `
apiVersion: datapower.ibm.com/v1beta2
kind: DataPowerMonitor
metadata: {name: gwv6}
spec: {lifecycleDebounceMs: 1000, monitorGatewayPeering: true, peeringRecoveryCheckIntervalMs: 1000}
---
apiVersion: datapower.ibm.com/v1beta3
kind: DataPowerService
metadata: {name: gwv6}
spec:
  replicas: 3
  version: 10.6-lts
  license: {accept: true, use: nonproduction, license: L-EYGU-PVGRBC}
  image: registry.example.com/datapower-api-gateway:10.6.0.6
  imagePullSecrets: [apic-registry-secret]
  users: [{name: admin, accessLevel: privileged, passwordSecret: admin-secret}]
  domains:
    - {name: default, dpApp: {config: [default-config]}}
    - {name: apiconnect, dpApp: {config: [gwd-config]}}
    - {name: default, dpApp: {config: [custom-config]}}
    - {name: apiconnect, dpApp: {config: [custom-config]}, certs: [{certType: usrcerts, secret: admin-secret}]}
  extraExe: [custom-config]
  initCmds: ["true"]
  createServiceBinding: never
  healthCheck: {logLevel: info}
  hostAliases: [{ip: 192.0.2.1, hostnames: [api.example.com]}]
  lifecycle: {preStop: {exec: {command: [sleep, "1"]}}}
  podAutoScaling: {method: None}
  readinessTimeoutSeconds: 600
  terminationGracePeriodSeconds: 60
  updateStrategy: {mode: automatic}
  nodeSelector: {kubernetes.io/arch: amd64}
  tolerations: [{key: gateways, operator: Exists}]
  storage: [{type: persistent, path: /opt/ibm/datapower/drouter/tms, size: 1Gi}]
  annotations: {productID: abc}
  labels: {crd.apiconnect.ibm.com/instance: gwv6, crd.apiconnect.ibm.com/kind: datapower}`

const (
	pods   = "pods,crd.apiconnect.ibm.com/kind=datapower"
	budget = `
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata: {name: ibm-apiconnect-gwv6}
spec: {maxUnavailable: 1, selector: {matchLabels: {crd.apiconnect.ibm.com/instance: gwv6}}}`
	conditions = "{.status.phase} {.status.workPending} {.status.workInProgress}"
)

// apic is API Connect with a gateway gwv6.
type apic struct {
	*env.Env
	fleet *gateway.Fleet
	// user may do what API Connect may.
	user client.Client
}

// start runs the operator, and gateways that sign their own certificates.
func start(t *testing.T) *apic {
	e := env.New(t, cluster.Options{Nodes: 5, AuditLog: true})
	fleet := fleettest.Start(t, e.Config, gateway.FleetOptions{})
	e.Kubectl("create", "namespace", "datapower-system")
	e.Start(env.Command{Program: "helm-operator", User: "helm-operator"})
	e.Start(env.Command{
		Program: "sidecar", User: "sidecar",
		Env:  append(env.GatewayProxy(fleet.ProxyURL().String()), "POD_NAMESPACE=datapower-system"),
		Args: []string{"--webhook-host=127.0.0.1", "--webhook-bind-address=127.0.0.1:0", "--conversion=process", "--monitor-retry-interval=2s"},
	})
	e.There("mutatingwebhookconfiguration/datapower-system.datapowerservices.defaulter.datapower.ibm.com")
	s := &apic{Env: e.In(t, "apic"), fleet: fleet}
	s.Apply(rights)
	s.Apply(files)
	config, err := e.Cluster.RESTConfigFor("ibm-apiconnect")
	require.NoError(t, err)
	s.user = env.Client(t, config, v1beta2.AddToScheme, v1beta3.AddToScheme)
	s.Until("the API server has loaded the rights and the defaulter", func() error {
		service := env.Objects(t, written)[1]
		service.SetNamespace(s.Namespace)
		if err := s.user.Create(s.Context(), service, client.DryRunAll); err != nil {
			return err
		}
		if domains := env.Field(service, ".spec.domains[*].name"); domains != "default apiconnect" {
			return fmt.Errorf("the domains are %s", domains)
		}
		return nil
	})
	return s
}

// write does what API Connect's reconcile does: it creates the objects, or replaces their specs.
func (s *apic) write(manifests string) error {
	for _, object := range env.Objects(s, manifests) {
		object.SetNamespace(s.Namespace)
		live := object.DeepCopy()
		err := s.user.Get(s.Context(), client.ObjectKeyFromObject(object), live)
		if apierrors.IsNotFound(err) {
			err = s.user.Create(s.Context(), object)
		} else if err == nil {
			live.Object["spec"] = object.Object["spec"]
			err = s.user.Update(s.Context(), live)
		}
		if err != nil {
			return err
		}
	}
	return nil
}

// healed waits until all gateways are linked to each other and the operator has nothing left to do.
func (s *apic) healed() {
	s.Helper()
	fleettest.WaitHealed(s, s.fleet, s.Namespace, "gwv6", 3, s.Patience)
	s.Becomes("dpm/gwv6", conditions, "Running false false")
	s.Ready("gwv6")
}

// drain evicts a gateway as a drain of its node does, and waits until its successor on another node is a peer of the others.
func (s *apic) drain(pod string) {
	s.Helper()
	node, before := "node/"+s.Field("pod/"+pod, ".spec.nodeName"), s.fleet.Instance(s.Namespace, pod).Address()
	s.Patch(node, `{"spec":{"unschedulable":true}}`)
	defer s.Patch(node, `{"spec":{"unschedulable":false}}`)
	evicted := &corev1.Pod{ObjectMeta: metav1.ObjectMeta{Namespace: s.Namespace, Name: pod}}
	s.Until("the eviction of "+pod, func() error {
		return s.Kube.SubResource("eviction").Create(s.Context(), evicted, &policyv1.Eviction{})
	})
	s.Eventually("a successor of "+pod, func() bool {
		now := s.fleet.Instance(s.Namespace, pod)
		return now != nil && now.Address() != before
	})
	s.healed()
}

func TestAPIConnectFindsWhatItExpects(t *testing.T) {
	s := start(t)
	require.NoError(t, s.write(written))
	s.healed()
	assert.Equal(t, "Running", s.Field("dp/gwv6", ".status.phase"))
	assert.NotEmpty(t, s.Field("dp/gwv6", ".status.versions.reconciled"))
	selected := s.Kubectl("get", "pods", "--selector=crd.apiconnect.ibm.com/instance=gwv6,crd.apiconnect.ibm.com/kind=datapower", "--output=name")
	assert.Equal(t, "pod/gwv6-0\npod/gwv6-1\npod/gwv6-2", selected)
	assert.Equal(t, "datapower", s.Field("statefulset/gwv6", `.metadata.labels.app\.kubernetes\.io/component`))
	assert.Contains(t, s.Field("pod/gwv6-0", ".spec.containers[*].name"), "datapower")

	t.Run("a domain that is named twice is merged, and writing it again changes nothing", func(t *testing.T) {
		s := &apic{Env: s.With(t), fleet: s.fleet, user: s.user}
		assert.Equal(t, "default apiconnect", s.Field("dp/gwv6", ".spec.domains[*].name"))
		assert.Equal(t, `["default-config","custom-config"] ["gwd-config","custom-config"]`, s.Field("dp/gwv6", ".spec.domains[*].dpApp.config"))
		before := s.Field("dp/gwv6", ".metadata.generation") + s.Field("dpm/gwv6", ".metadata.generation")
		require.NoError(t, s.write(written))
		assert.Equal(t, before, s.Field("dp/gwv6", ".metadata.generation")+s.Field("dpm/gwv6", ".metadata.generation"))

		err := s.write(strings.Replace(written, "{name: default, dpApp: {config: [custom-config]}}",
			"{name: default, passphraseSecret: a}\n    - {name: default, passphraseSecret: b}", 1))
		require.ErrorContains(t, err, "spec.domains[3].passphraseSecret")
		require.ErrorContains(t, err, "spec.domains[0].passphraseSecret has another value")
	})

	t.Run("two budgets never meet on a pod", func(t *testing.T) {
		s := &apic{Env: s.With(t), fleet: s.fleet, user: s.user}
		s.There("pdb/gwv6")
		s.Apply(budget)
		s.Gone("pdb/gwv6")
		s.drain("gwv6-2")
		s.Delete("pdb/ibm-apiconnect-gwv6")
		s.There("pdb/gwv6")
	})

	t.Run("with the definitions of its installation all goes on, and a warning says what is missing", func(t *testing.T) {
		s := &apic{Env: s.With(t), fleet: s.fleet, user: s.user}
		_, err := s.TryKubectl(env.IBMDefinitions(t), "replace", "--filename=-")
		require.NoError(t, err)
		s.Says("dp/gwv6", "Warning", "True", "(datapowerservices.datapower.ibm.com, datapowermonitors.datapower.ibm.com)")
		s.Becomes("crd/datapowerservices.datapower.ibm.com", ".spec.conversion.strategy", "Webhook")
		s.drain("gwv6-1")
		require.NoError(t, s.write(strings.ReplaceAll(written, "gwv6", "second")))
		s.Ready("second")
		assert.Empty(t, s.Field("dp/second", "{.status.observedGeneration}{.status.deployedRelease}"))
		for _, pod := range []string{"second-0", "second-1", "second-2"} { // their firmware is the last thing that the status gets
			s.Eventually("the gateway was asked for its firmware", func() bool {
				return strings.Contains(s.Field("pod/"+pod, `.metadata.annotations.datapower\.ibm\.com/gateway`), "asked")
			})
		}
		for _, program := range []string{"helm-operator", "sidecar"} {
			s.StaysIdle(program, s.Idle(program))
		}

		s.Kubectl("apply", "--server-side", "--force-conflicts", "--kustomize="+env.File(t, "config", "crd"))
		// API Connect's image is older than the channel, so the warnings about the firmware remain.
		s.Becomes("dp/gwv6", "{.status.warnings[*].kind}", "Insecure Configuration")
		s.Says("dp/gwv6", "Warning", "True", "reports firmware 10.6.0.6")
		s.Becomes("dp/gwv6", ".status.observedGeneration", s.Field("dp/gwv6", ".metadata.generation"))
		s.drain("gwv6-0")
		assert.NotEmpty(t, s.Field("dpm/gwv6", ".status.gateways"))
	})
	t.Run("what it deletes is gone with all that belongs to it", func(t *testing.T) {
		s := &apic{Env: s.With(t), fleet: s.fleet, user: s.user}
		for _, object := range env.Objects(t, written) {
			object.SetNamespace(s.Namespace)
			require.NoError(t, s.user.Delete(t.Context(), object))
		}
		s.Gone("dp/gwv6", "dpm/gwv6", "statefulset/gwv6", "pdb/gwv6", "pod/gwv6-0")
	})
}
