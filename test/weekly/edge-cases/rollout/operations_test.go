// SPDX-License-Identifier: Apache-2.0

//go:build slow

package rollout_test

import (
	"fmt"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"

	"github.com/datapower-operator/datapower-operator/test/gateway/config"
	"github.com/datapower-operator/datapower-operator/test/lib/env"
	"github.com/datapower-operator/datapower-operator/test/lib/rollouttest"
)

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
	s := shared.Start(t, "failing-webhook", "replicas: 1")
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
	for name, policy := range map[string]string{"gated": rollouttest.QuickGate, "ungated": "rolloutGate: null"} {
		t.Run(name, func(t *testing.T) {
			s := shared.Start(t, "refused-switch-"+name, policy, "replicas: 2", rollouttest.ExposedWeb)
			s.Promotes(s.Desired())
			first := s.UIDs("pod/gw-0")
			s.Kubectl("annotate", "dp/gw", "datapower.ibm.com/pause-rollout=true")
			moved := s.MoveListener("moved", 8081, `{"name":"web","port":80,"targetPort":8081}`, "")
			denyTarget8081(s)
			s.Kubectl("annotate", "dp/gw", "datapower.ibm.com/pause-rollout-")
			s.Says("dp/gw", "ReleaseFailed", "True", "the site forbids that")
			if policy == rollouttest.QuickGate {
				s.Says("dpr/"+moved, "Progressing", "", "waiting until the Service selects the updated pods")
			} else { // Kubernetes replaces the pods, and the partition protects the first pod.
				since := s.Now()
				s.Eventually("the operator tries the switch again", func() bool {
					return strings.Contains(fmt.Sprint(s.Requests(env.Operator, since)), s.Namespace+"/services/gw?")
				})
				assert.Equal(t, "1", s.Field("sts/gw", ".spec.updateStrategy.rollingUpdate.partition"))
			}
			s.Reaches("gw-0:8080")
			assert.Equal(t, first, s.UIDs("pod/gw-0"))

			s.Kubectl("delete", "validatingadmissionpolicybinding", s.Namespace)
			s.Runs(moved)
			s.Reaches("gw-0:8081", "gw-1:8081")
		})
	}
}

func TestAMoveDoesNotBeginIfItsServiceWouldBeRefused(t *testing.T) {
	s := shared.Start(t, "refused-move", "replicas: 2", rollouttest.ExposedWeb)
	good, pods := s.Desired(), s.UIDs("pod/gw-0", "pod/gw-1")
	s.Promotes(good)
	denyTarget8081(s)
	s.Kubectl("create", "configmap", "moved", "--from-literal=a.cfg="+config.WebService("web", 8081))
	s.Patch("dp/gw", `{"spec":{"expose":{"ports":[{"name":"web","port":80,"targetPort":8081}]},`+
		`"domains":[{"name":"shop","dpApp":{"config":["moved"]}}]}}`)
	s.Says("dp/gw", "ReleaseFailed", "True", "the site forbids that")
	assert.Equal(t, good, s.Desired())
	assert.Equal(t, pods, s.UIDs("pod/gw-0", "pod/gw-1"))
}

func TestAFallbackKeepsTheAccountThatTheNextAttemptNeeds(t *testing.T) {
	s := shared.Start(t, "kept-account", "replicas: 1", "serviceAccountName: default")
	s.Deny("CREATE", "pods", "false", "run", "probe", "--image=probe")
	s.Patch("dp/gw", `{"spec":{"serviceAccountName":null}}`)
	s.Says("dp/gw", "ReleaseFailed", "True", "the site forbids that")
	assert.NotNil(t, s.Get("serviceaccount/gw-datapower"))

	s.Patch("dp/gw", `{"spec":{"serviceAccountName":"default"}}`)
	s.Gone("serviceaccount/gw-datapower")
}

func denyTarget8081(s *rollouttest.Service) {
	s.Helper()
	s.Deny("UPDATE", "services", "object.spec.ports.all(p, p.targetPort != 8081)",
		"patch", "service/gw", "--type=merge", `--patch={"spec":{"ports":[{"port":80,"targetPort":8081}]}}`)
}

func TestAnObjectThatCannotBeCreatedAgainStopsNoOperation(t *testing.T) {
	s := shared.Start(t, "left-out", "replicas: 1", rollouttest.ExposedWeb)
	s.Patch("dp/gw", `{"spec":{"extraExe":["absent"]}}`)
	s.Says("dp/gw", "Irreconcilable", "True ReferenceNotFound")
	s.Deny("CREATE", "ingresses", "false", "create", "ingress", "probe", "--rule=/=gw:80")
	s.Delete("ingress/gw-web")
	s.Kubectl("scale", "dp/gw", "--replicas=2")
	s.Reaches("gw-0:8080", "gw-1:8080")
	s.Says("dp/gw", "Warning", "True", "Ingress gw-web", "the site forbids that")

	s.Kubectl("delete", "validatingadmissionpolicybinding", s.Namespace)
	s.There("ingress/gw-web")
	s.Says("dp/gw", "Warning", "False")
}
