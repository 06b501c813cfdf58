// SPDX-License-Identifier: Apache-2.0

//go:build slow

package rollout_test

import (
	"fmt"
	"strings"
	"syscall"
	"testing"

	"github.com/stretchr/testify/assert"

	"github.com/datapower-operator/datapower-operator/test/env"
	"github.com/datapower-operator/datapower-operator/test/gateway/config"
)

func aServiceCanBeOperatedWhileItsChangeCannotBeDeployed(t *testing.T) {

	for _, c := range []struct{ name, policy, mistake, condition, reason string }{
		{"missing-input", gated, `{"spec":{"extraExe":["absent"]}}`, "Irreconcilable", "True ReferenceNotFound"},
		{"invalid-spec", "rolloutGate: null", `{"spec":{"version":"1.2-lts"}}`, "Irreconcilable", "True"},
		{"refused-spec", "rolloutGate: null", `{"spec":{"serviceAccountName":"typo"}}`, "ReleaseFailed", "True"},
	} {
		t.Run(c.name, func(t *testing.T) {
			t.Parallel()
			e := withoutOperator.In(t, c.name)
			both := namespaced(e)
			helmOperator := e.Start(both[0])
			e.Start(both[1])
			s := create(e, c.policy, "replicas: 1", exposedWeb)
			s.Ready("gw")
			good := s.desired()
			s.promotes(good)
			s.Patch("dp/gw", c.mistake)
			s.Says("dp/gw", c.condition, c.reason)
			helmOperator.Stop(syscall.SIGKILL)
			e.Start(both[0])

			s.Kubectl("scale", "dp/gw", "--replicas=2")
			s.reaches("gw-0:8080", "gw-1:8080")
			s.Kubectl("annotate", "dp/gw", "datapower.ibm.com/stop=true")
			s.Gone("pod/gw-0", "pod/gw-1")
			s.Kubectl("annotate", "dp/gw", "datapower.ibm.com/stop-")
			s.DeleteRecreated("service/gw")
			s.reaches("gw-0:8080", "gw-1:8080")
			s.orphanStatefulSet()
			s.Kubectl("annotate", "dp/gw", "datapower.ibm.com/hibernate=true")
			s.Gone("statefulset/gw", "service/gw", "pod/gw-0", "pod/gw-1")
			s.Kubectl("annotate", "dp/gw", "datapower.ibm.com/hibernate-")
			s.reaches("gw-0:8080", "gw-1:8080")
			assert.Equal(t, good, s.Field("pod/gw-1", podRevision))
			s.Says("dp/gw", c.condition, c.reason)
			user := both[0].User
			if mark := s.Idle(user); c.condition == "ReleaseFailed" { // The operator is idle only between two attempts.
				s.Eventually("the spec is tried again", func() bool { return len(s.Requests(user, mark)) > 0 })
			}
			s.StaysIdle(user, s.Idle(user))
		})
	}
}

// ingressWebhook is a webhook for the Ingresses of one namespace. Nothing listens at its address.
const ingressWebhook = `apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingWebhookConfiguration
metadata: {name: %[1]s}
webhooks:
  - name: ingress.example.com
    clientConfig: {url: "https://%[2]s/"}
    namespaceSelector: {matchLabels: {kubernetes.io/metadata.name: %[1]s}}
    rules: [{apiGroups: [networking.k8s.io], apiVersions: [v1], operations: [CREATE], resources: [ingresses]}]
    sideEffects: None
    admissionReviewVersions: [v1]`

func TestAServiceCanBeStoppedWhileAWebhookFailsItsChange(t *testing.T) {
	s := start(t, "failing-webhook", "replicas: 1")
	s.Apply(fmt.Sprintf(ingressWebhook, s.Namespace, env.FreeAddress(t)))
	s.Eventually("the webhook is called", func() bool {
		_, err := s.TryKubectl("", "create", "ingress", "probe", "--rule=/=gw:80", "--dry-run=server")
		return err != nil
	})
	s.Patch("dp/gw", `{"spec":{"expose":{"ports":[{"name":"web","port":8080,"ingress":{"host":"shop.example"}}]}}}`)
	s.Kubectl("annotate", "dp/gw", "datapower.ibm.com/stop=true")
	s.Gone("pod/gw-0")
	s.Says("dp/gw", "Irreconcilable", "True ClusterError", "ingress.example.com")
}

func TestARolloutKeepsTheLastSelectedGatewayUntilTheServiceIsSwitched(t *testing.T) {
	t.Parallel()
	for name, policy := range map[string]string{"gated": quickGate, "ungated": "rolloutGate: null"} {
		t.Run(name, func(t *testing.T) {
			s := start(t, "refused-switch-"+name, policy, "replicas: 2", exposedWeb)
			s.promotes(s.desired())
			first := s.uids("pod/gw-0")
			s.Kubectl("annotate", "dp/gw", "datapower.ibm.com/pause-rollout=true")
			moved := s.moveListener("moved", 8081, `{"name":"web","port":80,"targetPort":8081}`, "")
			s.denyTarget8081()
			s.Kubectl("annotate", "dp/gw", "datapower.ibm.com/pause-rollout-")
			s.Says("dp/gw", "ReleaseFailed", "True", "the site forbids that")
			if policy == quickGate {
				s.Says("dpr/"+moved, "Progressing", "", "waiting until the Service selects the updated pods")
			} else { // Kubernetes replaces the pods, and the partition protects the first pod.
				since := s.Now()
				s.Eventually("the operator tries the switch again", func() bool {
					return strings.Contains(fmt.Sprint(s.Requests(env.Operator, since)), s.Namespace+"/services/gw?")
				})
				assert.Equal(t, "1", s.Field("sts/gw", ".spec.updateStrategy.rollingUpdate.partition"))
			}
			s.reaches("gw-0:8080")
			assert.Equal(t, first, s.uids("pod/gw-0"))

			s.Kubectl("delete", "validatingadmissionpolicybinding", s.Namespace)
			s.runs(moved)
			s.reaches("gw-0:8081", "gw-1:8081")
		})
	}
}

func TestAMoveDoesNotBeginIfItsServiceWouldBeRefused(t *testing.T) {
	s := start(t, "refused-move", "replicas: 2", exposedWeb)
	good, pods := s.desired(), s.uids("pod/gw-0", "pod/gw-1")
	s.promotes(good)
	s.denyTarget8081()
	s.Kubectl("create", "configmap", "moved", "--from-literal=a.cfg="+config.WebService("web", 8081))
	s.Patch("dp/gw", `{"spec":{"expose":{"ports":[{"name":"web","port":80,"targetPort":8081}]},`+
		`"domains":[{"name":"shop","dpApp":{"config":["moved"]}}]}}`)
	s.Says("dp/gw", "ReleaseFailed", "True", "the site forbids that")
	assert.Equal(t, good, s.desired())
	assert.Equal(t, pods, s.uids("pod/gw-0", "pod/gw-1"))
}

func TestAFallbackKeepsTheAccountThatTheNextAttemptNeeds(t *testing.T) {
	s := start(t, "kept-account", "replicas: 1", "serviceAccountName: default")
	s.deny("CREATE", "pods", "false", "run", "probe", "--image=probe")
	s.Patch("dp/gw", `{"spec":{"serviceAccountName":null}}`)
	s.Says("dp/gw", "ReleaseFailed", "True", "the site forbids that")
	assert.NotNil(t, s.Get("serviceaccount/gw-datapower"))

	s.Patch("dp/gw", `{"spec":{"serviceAccountName":"default"}}`)
	s.Gone("serviceaccount/gw-datapower")
}

func (s *service) denyTarget8081() {
	s.Helper()
	s.deny("UPDATE", "services", "object.spec.ports.all(p, p.targetPort != 8081)",
		"patch", "service/gw", "--type=merge", `--patch={"spec":{"ports":[{"port":80,"targetPort":8081}]}}`)
}

func TestAnObjectThatCannotBeCreatedAgainStopsNoOperation(t *testing.T) {
	s := start(t, "left-out", "replicas: 1", exposedWeb)
	s.Patch("dp/gw", `{"spec":{"extraExe":["absent"]}}`)
	s.Says("dp/gw", "Irreconcilable", "True ReferenceNotFound")
	s.deny("CREATE", "ingresses", "false", "create", "ingress", "probe", "--rule=/=gw:80")
	s.Delete("ingress/gw-web")
	s.Kubectl("scale", "dp/gw", "--replicas=2")
	s.reaches("gw-0:8080", "gw-1:8080")
	s.Says("dp/gw", "Warning", "True", "Ingress gw-web", "the site forbids that")

	s.Kubectl("delete", "validatingadmissionpolicybinding", s.Namespace)
	s.There("ingress/gw-web")
	s.Says("dp/gw", "Warning", "False")
}

// deny installs a policy for the namespace, and waits until the policy refuses the kubectl command probe.
func (s *service) deny(operation, resource, allowed string, probe ...string) {
	s.Helper()
	s.Apply(strings.NewReplacer(`request.userInfo.username != "operator"`, allowed, "the site is frozen",
		"the site forbids that").Replace(fmt.Sprintf(denyOperator, s.Namespace, operation, resource)))
	s.Eventually("the policy is in force", func() bool {
		_, err := s.TryKubectl("", append(probe, "--dry-run=server")...)
		return err != nil && strings.Contains(err.Error(), "the site forbids that")
	})
}
