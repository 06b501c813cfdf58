// SPDX-License-Identifier: Apache-2.0

//go:build slow

package rollout_test

import (
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	corev1 "k8s.io/api/core/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/datapower-operator/datapower-operator/test/gateway/config"
	"github.com/datapower-operator/datapower-operator/test/lib/env"
	"github.com/datapower-operator/datapower-operator/test/lib/rollouttest"
)

func TestAFailingCanaryIsNoMemberOfTheServiceAndIsNotRepeatedOnTheLastGateway(t *testing.T) {
	s := shared.Start(t, "lost-canary", "rolloutGate: {timeoutSeconds: 600}", "replicas: 2", rollouttest.ExposedWeb)
	good, first := s.Desired(), s.UIDs("pod/gw-0")
	s.Promotes(good)
	bad := s.Edit("shop", "b.cfg", rollouttest.MissingFile)
	s.RetriesObjects("gw-1")
	assert.Contains(t, s.Field("dpr/"+bad, ".status.canary.checks[0].message"), "shop/partner")
	s.Eventually("the canary is no endpoint, ready or not", func() bool {
		return s.Kubectl("get", "endpointslices", "--selector=kubernetes.io/service-name=gw",
			"--output=jsonpath={.items[*].endpoints[*].targetRef.name}") == "gw-0"
	})

	s.Kubectl("scale", "dp/gw", "--replicas=1")
	s.Rejects(bad, good, "ObjectsDown", "shop/partner")
	assert.Equal(t, first, s.UIDs("pod/gw-0"))
	const route = "{range .spec.ports[*]}{.port}>{.targetPort} {end}{.spec.selector.controller-revision-hash}"
	s.Becomes("service/gw", route, "80>8080 ")
}

func TestACandidateWhosePodIsNeverCreatedIsRejected(t *testing.T) {
	s := shared.Start(t, "no-canary", rollouttest.QuickGate, "replicas: 1")
	good := s.Desired()
	s.Promotes(good)
	// The operator's dry run passes, and only Kubernetes' own request is refused.
	s.Deny("CREATE", "pods", `request.userInfo.username == "operator" || !("refused" in object.metadata.labels)`,
		"run", "probe", "--image=probe", "--labels=refused=true")
	bad := s.Change("dp/gw", `{"spec":{"labels":{"refused":"true"}}}`)
	s.Rejects(bad, good, "GatewayFailed", "could not create the canary's pod")
}

func TestAHostMovesToANewPortAlthoughASecondIngressIsRefused(t *testing.T) {
	s := shared.Start(t, "one-ingress", rollouttest.QuickGate, "replicas: 2", rollouttest.ExposedWeb)
	good, ingress := s.Desired(), s.UIDs("ingress/gw-web")
	s.Promotes(good)
	s.Deny("CREATE", "ingresses", "false", "create", "ingress", "probe", "--rule=/=gw:80")
	const secureWeb = `{"name":"secure","port":443,"targetPort":8443,"ingress":{"host":"shop.example"}}`
	bad := s.MoveListener("both", 8443, secureWeb, config.WebService("plain", 8080)+rollouttest.MissingFile)
	s.Rejects(bad, good, "ObjectsDown", "shop/partner")
	s.Reaches("gw-0:8080", "gw-1:8080")
	const backend = ".spec.rules[0].http.paths[0].backend.service.port.number"
	assert.Equal(t, "80", s.Field("ingress/gw-web", backend))

	s.Accept(bad)
	s.Reaches("gw-0:8443", "gw-1:8443")
	s.Becomes("ingress/gw-web", backend, "443")
	s.Ready("gw")
	assert.Equal(t, ingress, s.UIDs("ingress/gw-web"))
}

func TestAPolicyAgainstAnExistingIngressStopsNoOperation(t *testing.T) {
	s := shared.Start(t, "old-ingress", "replicas: 1", rollouttest.ExposedWeb)
	s.Deny("UPDATE", "ingresses", `request.userInfo.username != "operator" && !request.dryRun`,
		"annotate", "ingress/gw-web", "probe=1")
	s.Kubectl("annotate", "ingress/gw-web", "example.com/backends=healthy", "--field-manager=ingress-controller")
	s.Says("dp/gw", "ReleaseFailed", "True", "Ingress gw-web")
	s.Kubectl("scale", "dp/gw", "--replicas=2")
	s.Reaches("gw-0:8080", "gw-1:8080")
	deleted := s.StatefulSet().UID
	s.Delete("statefulset/gw")
	s.Eventually("the gateways return", func() bool {
		set := s.StatefulSet()
		return set.UID != deleted && set.Status.ReadyReplicas == 2
	})
}

func TestThePortsOfARestoredServiceCanChange(t *testing.T) {
	const ports = "expose: {type: NodePort, ports: [{name: web, port: 80, targetPort: 8080}]}"
	s := shared.Start(t, "restored-ports", "replicas: 1", ports)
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
