// SPDX-License-Identifier: Apache-2.0

//go:build slow

package rollout_test

import (
	"fmt"
	"testing"

	"github.com/stretchr/testify/assert"

	"github.com/datapower-operator/datapower-operator/test/gateway/config"
	"github.com/datapower-operator/datapower-operator/test/lib/rollouttest"
)

// deploys waits until the operator has deployed the present spec.
func deploys(s *rollouttest.Service) {
	s.Helper()
	s.Becomes("dp/gw", ".status.deployedRelease.revision", s.Field("dp/gw", ".metadata.generation"))
}

func TestTheSettingsOfALoadBalancerComeAndGoWithoutARestart(t *testing.T) {
	s := shared.Start(t, "front-door", "replicas: 1", rollouttest.ExposedWeb)
	before := s.UIDs("pod/gw-0", "service/gw")
	const (
		settings = "{.spec.type}|{.spec.externalTrafficPolicy}|{.spec.loadBalancerClass}|" +
			"{.spec.loadBalancerSourceRanges[*]}|" +
			"{.spec.ports[?(@.port==80)].appProtocol}|{.spec.ports[?(@.port==80)].nodePort}"
		plain = `"ports":[{"name":"web","port":80,"targetPort":8080}]`
		all   = `"type":"LoadBalancer","externalTrafficPolicy":"Local","loadBalancerClass":"example.com/a",` +
			`"loadBalancerSourceRanges":["192.0.2.0/24"],"ports":[` +
			`{"name":"web","port":80,"targetPort":8080,"appProtocol":"http","nodePort":30010},` +
			`{"name":"any","port":81,"targetPort":8080},{"name":"next","port":82,"targetPort":8080,"nodePort":30011}]`
		allSet = "LoadBalancer|Local|example.com/a|192.0.2.0/24|http|30010"
		unset  = `"externalTrafficPolicy":null,"loadBalancerSourceRanges":null,` + plain
	)
	for _, step := range [][2]string{
		{all, allSet},
		{unset, "LoadBalancer|Cluster|example.com/a|||30010"},
		{`"type":"NodePort","loadBalancerClass":null,"externalTrafficPolicy":"Local"`, "NodePort|Local||||30010"},
		{all, allSet},
		{`"type":null,"loadBalancerClass":null,` + unset, "ClusterIP|||||"},
	} {
		s.Expose(step[0])
		s.Becomes("service/gw", settings, step[1])
	}
	assert.Equal(t, before, s.UIDs("pod/gw-0", "service/gw"))
}

const classPolicy = `---
apiVersion: admissionregistration.k8s.io/v1
kind: MutatingAdmissionPolicy
metadata: {name: balancer-class}
spec:
  reinvocationPolicy: Never
  matchConstraints:
    namespaceSelector: {matchLabels: {kubernetes.io/metadata.name: other-managers}}
    resourceRules: [{apiGroups: [""], apiVersions: [v1], operations: [CREATE, UPDATE], resources: [services]}]
  matchConditions: [{name: is-balancer, expression: "object.spec.type == 'LoadBalancer'"}]
  mutations:
    - patchType: JSONPatch
      jsonPatch: {expression: "[JSONPatch{op: 'add', path: '/spec/loadBalancerClass', value: 'site'}]"}
---
apiVersion: admissionregistration.k8s.io/v1
kind: MutatingAdmissionPolicyBinding
metadata: {name: balancer-class}
spec: {policyName: balancer-class}
`

func TestAnUnsetFieldOfTheServiceStaysWithWhoeverSetsIt(t *testing.T) {
	s := shared.Start(t, "other-managers", "replicas: 1", rollouttest.ExposedWeb)
	s.Apply(s.Policies(classPolicy))
	s.Eventually("the policy is in force", func() bool {
		return s.Kubectl("create", "service", "loadbalancer", "probe", "--tcp=80", "--dry-run=server",
			"--output=jsonpath={.spec.loadBalancerClass}") == "site"
	})
	s.Expose(`"type":"LoadBalancer"`)
	deploys(s)
	s.Apply(`{apiVersion: v1, kind: Service, metadata: {name: gw}, spec: {externalTrafficPolicy: Local,
  loadBalancerSourceRanges: [10.0.0.0/8], ports: [{port: 80, protocol: TCP, appProtocol: http, nodePort: 30020}]}}`,
		"--server-side", "--field-manager=site")

	s.Expose(`"annotations":{"a":"b"}`)
	deploys(s)
	assert.Equal(t, "b site Local 10.0.0.0/8 http 30020", s.Field("service/gw", "{.metadata.annotations.a} "+
		"{.spec.loadBalancerClass} {.spec.externalTrafficPolicy} {.spec.loadBalancerSourceRanges[*]} "+
		"{.spec.ports[0].appProtocol} {.spec.ports[0].nodePort}"))
	assert.NotContains(t, s.Kubectl("get", "events"), "DriftCorrected")

	s.Expose(`"loadBalancerSourceRanges":["10.1.0.0/16"]`)
	s.Becomes("service/gw", ".spec.loadBalancerSourceRanges[*]", "10.1.0.0/16")
}

func TestWhatOnlyTheClusterCanRefuseIsNamedAndChangesNothing(t *testing.T) {
	s := shared.Start(t, "refused-door", "replicas: 1",
		"expose: {type: LoadBalancer, ports: [{name: web, port: 8080}]}")
	s.Promotes(s.Desired())
	s.Kubectl("create", "service", "nodeport", "other", "--tcp=80", "--node-port=30030")
	versions := func() string {
		return s.Kubectl("get", "service/gw", "service/gw-headless", "serviceaccount/gw-datapower",
			"--output=jsonpath={..resourceVersion} ") + s.Field("statefulset/gw", ".metadata.generation") +
			s.Field("pod/gw-0", ".metadata.uid") // The sidecar may annotate the pod at any time.
	}
	before := versions()
	const nodePort = `"expose":{"ports":[{"name":"web","port":8080,"nodePort":%d}]}`
	takesChosenPort := `"expose":{"ports":[{"name":"web","port":8080},{"name":"more","port":81,"targetPort":8080,` +
		`"nodePort":` + s.Field("service/gw", ".spec.ports[0].nodePort") + `}]}`
	for _, c := range [][3]string{
		{takesChosenPort, "duplicate nodePort", "set the nodePort of that port too"},
		{fmt.Sprintf(nodePort, 30030), "spec.ports[0].nodePort", "already allocated"},
		{fmt.Sprintf(nodePort, 80), "spec.ports[0].nodePort", "not in the valid range"},
		{`"expose":{"loadBalancerClass":"a","ports":[{"name":"web","port":8080}]}`, "spec.loadBalancerClass", "change"},
		{`"expose":{"loadBalancerClass":null},"priorityClassName":"absent"`, "PriorityClass", "absent"},
	} {
		// The other fields would change the pods and every object.
		s.Patch("dp/gw", `{"spec":{"env":[{"name":"TZ","value":"UTC"}],"imagePullSecrets":["mirror"],`+
			`"healthCheck":{"probe":{"port":7880}},`+c[0]+`}}`)
		s.Says("dp/gw", "ReleaseFailed", "True", c[1], c[2])
		assert.Equal(t, before, versions(), c[0])
	}
}

func TestARejectedChangeKeepsTheNodePortAndTheProtocolButNarrowsTheSources(t *testing.T) {
	s := shared.Start(t, "rejected-door", rollouttest.QuickGate, "replicas: 2",
		"expose: {type: LoadBalancer, ports: [{name: web, port: 80, targetPort: 8080, nodePort: 30040}]}")
	good := s.Desired()
	s.Promotes(good)
	const ports = "{range .spec.ports[*]}{.nodePort}>{.targetPort}/{.appProtocol} {end}" +
		"{.spec.loadBalancerSourceRanges[*]}"
	bad := s.MoveListener("moved", 8443,
		`{"name":"secure","port":443,"targetPort":8443,"nodePort":30040,"appProtocol":"https"},`+
			`{"name":"more","port":444,"targetPort":8443,"nodePort":30041,"appProtocol":"https"}`,
		rollouttest.MissingFile)
	s.Rejects(bad, good, "ObjectsDown", "shop/partner")
	s.Expose(`"loadBalancerSourceRanges":["10.0.0.0/8"]`)
	s.Becomes("service/gw", ports, "30040>8080/ 30041>no-listener/https 10.0.0.0/8")
	s.Reaches("gw-0:8080", "gw-1:8080")

	s.Runs(s.Edit("moved", "a.cfg", config.WebService("web", 8443)))
	s.Becomes("service/gw", ports, "30040>8443/https 30041>8443/https 10.0.0.0/8")
}

func TestPodsGetTheirPriorityAndAreSpread(t *testing.T) {
	t.Parallel()
	shared.With(t).Apply("{apiVersion: scheduling.k8s.io/v1, kind: PriorityClass, metadata: {name: spread}, value: 0}")
	s := rollouttest.Create(shared.In(t, "placement"), "replicas: 2", "affinity: {}")
	s.Ready("gw")
	s.Runs(s.Change("dp/gw", `{"spec":{"priorityClassName":"spread","topologySpreadConstraints":[{"maxSkew":1,`+
		`"topologyKey":"kubernetes.io/hostname","whenUnsatisfiable":"DoNotSchedule",`+
		`"matchLabelKeys":["controller-revision-hash","datapower.ibm.com/service"]}]}}`))
	assert.Equal(t, "spread", s.Field("pod/gw-0", ".spec.priorityClassName"))
	assert.NotEqual(t, s.Field("pod/gw-0", ".spec.nodeName"), s.Field("pod/gw-1", ".spec.nodeName"))
}
