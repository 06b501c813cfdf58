// SPDX-License-Identifier: Apache-2.0

//go:build slow

package rollout_test

import (
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	corev1 "k8s.io/api/core/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/datapower-operator/datapower-operator/test/env"
	"github.com/datapower-operator/datapower-operator/test/gateway/config"
)

func TestAFailingCanaryIsNoMemberOfTheServiceAndIsNotRepeatedOnTheLastGateway(t *testing.T) {
	s := start(t, "lost-canary", "rolloutGate: {timeoutSeconds: 600}", "replicas: 2", exposedWeb)
	good, first := s.desired(), s.uids("pod/gw-0")
	s.promotes(good)
	bad := s.edit("shop", "b.cfg", missingFile)
	s.retriesObjects("gw-1")
	assert.Contains(t, s.Field("dpr/"+bad, ".status.canary.checks[0].message"), "shop/partner")
	s.Eventually("the canary is no endpoint, ready or not", func() bool {
		return s.Kubectl("get", "endpointslices", "--selector=kubernetes.io/service-name=gw",
			"--output=jsonpath={.items[*].endpoints[*].targetRef.name}") == "gw-0"
	})

	s.Kubectl("scale", "dp/gw", "--replicas=1")
	s.rejects(bad, good, "ObjectsDown", "shop/partner")
	assert.Equal(t, first, s.uids("pod/gw-0"))
	s.Becomes("service/gw", route, "80>8080 ")
}

func TestACandidateWhosePodIsNeverCreatedIsRejected(t *testing.T) {
	s := start(t, "no-canary", quickGate, "replicas: 1")
	good := s.desired()
	s.promotes(good)
	// The operator's dry run passes, and only Kubernetes' own request is refused.
	s.deny("CREATE", "pods", `request.userInfo.username == "operator" || !("refused" in object.metadata.labels)`,
		"run", "probe", "--image=probe", "--labels=refused=true")
	bad := s.change("dp/gw", `{"spec":{"labels":{"refused":"true"}}}`)
	s.rejects(bad, good, "GatewayFailed", "could not create the canary's pod")
}

func TestAHostMovesToANewPortAlthoughASecondIngressIsRefused(t *testing.T) {
	s := start(t, "one-ingress", quickGate, "replicas: 2", exposedWeb)
	good, ingress := s.desired(), s.uids("ingress/gw-web")
	s.promotes(good)
	s.deny("CREATE", "ingresses", "false", "create", "ingress", "probe", "--rule=/=gw:80")
	const secureWeb = `{"name":"secure","port":443,"targetPort":8443,"ingress":{"host":"shop.example"}}`
	bad := s.moveListener("both", 8443, secureWeb, config.WebService("plain", 8080)+missingFile)
	s.rejects(bad, good, "ObjectsDown", "shop/partner")
	s.reaches("gw-0:8080", "gw-1:8080")
	const backend = ".spec.rules[0].http.paths[0].backend.service.port.number"
	assert.Equal(t, "80", s.Field("ingress/gw-web", backend))

	s.accept(bad)
	s.reaches("gw-0:8443", "gw-1:8443")
	s.Becomes("ingress/gw-web", backend, "443")
	s.Ready("gw")
	assert.Equal(t, ingress, s.uids("ingress/gw-web"))
}

func TestAPolicyAgainstAnExistingIngressStopsNoOperation(t *testing.T) {
	s := start(t, "old-ingress", "replicas: 1", exposedWeb)
	s.deny("UPDATE", "ingresses", `request.userInfo.username != "operator" && !request.dryRun`,
		"annotate", "ingress/gw-web", "probe=1")
	s.Kubectl("annotate", "ingress/gw-web", "example.com/backends=healthy", "--field-manager=ingress-controller")
	s.Says("dp/gw", "ReleaseFailed", "True", "Ingress gw-web")
	s.Kubectl("scale", "dp/gw", "--replicas=2")
	s.reaches("gw-0:8080", "gw-1:8080")
	deleted := s.statefulSet().UID
	s.Delete("statefulset/gw")
	s.Eventually("the gateways return", func() bool {
		set := s.statefulSet()
		return set.UID != deleted && set.Status.ReadyReplicas == 2
	})
}

func TestThePortsOfARestoredServiceCanChange(t *testing.T) {
	const ports = "expose: {type: NodePort, ports: [{name: web, port: 80, targetPort: 8080}]}"
	s := start(t, "restored-ports", "replicas: 1", ports)
	// The Service gets the managed fields of a restore, and a port that the spec has lost since the backup.
	s.Kubectl("annotate", "dp/gw", "datapower.ibm.com/pause=true")
	s.Says("dp/gw", "Warning", "True", "paused")
	backup := &corev1.Service{}
	api := env.Client(s, s.Config)
	require.NoError(t, api.Get(t.Context(), client.ObjectKey{Namespace: s.Namespace, Name: "gw"}, backup))
	require.NoError(t, api.Delete(t.Context(), backup))
	backup.ResourceVersion, backup.UID, backup.ManagedFields, backup.OwnerReferences = "", "", nil, nil
	backup.Spec.ClusterIP, backup.Spec.ClusterIPs = "", nil
	backup.Spec.Ports = append(backup.Spec.Ports, corev1.ServicePort{Name: "old", Port: 90})
	require.NoError(t, api.Create(t.Context(), backup, client.FieldOwner("velero-server")))
	nodePort := s.Field("service/gw", ".spec.ports[0].nodePort")
	s.Kubectl("annotate", "dp/gw", "datapower.ibm.com/pause-")
	s.Becomes("service/gw", ".spec.ports[*].port", "80")
	assert.Equal(t, nodePort, s.Field("service/gw", ".spec.ports[0].nodePort"))

	s.Patch("dp/gw", `{"spec":{"expose":{"ports":[{"name":"web","port":81,"targetPort":8080}]}}}`)
	s.Becomes("service/gw", ".spec.ports[*].port", "81")
}
