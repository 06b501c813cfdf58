// SPDX-License-Identifier: Apache-2.0

package takeover

import (
	"fmt"
	"slices"
	"strings"

	"github.com/stretchr/testify/assert"
	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/watch"

	"github.com/datapower-operator/datapower-operator/test/gateway/config"
	"github.com/datapower-operator/datapower-operator/test/lib/env"
)

const (
	servicePorts     = "{.spec.ports[*].port}>{.spec.ports[*].targetPort}"
	selectedRevision = ".spec.selector.controller-revision-hash"
	podReady         = `.status.conditions[?(@.type=="Ready")].status`

	movedPort  = `{"name":"web","port":80,"targetPort":8081}`
	securePort = `{"name":"secure","port":443,"targetPort":8443}`
)

// inPortMoves has the services whose old port only the rollout record knows at the upgrade, with fields of their specs.
var inPortMoves = map[string]string{
	// One of three gateways has the new listener.
	"moving": "{replicas: 3, updateStrategy: {mode: manual, partition: 2}}",
	// The spec has a new target port, on which no gateway listens yet.
	"early": "{replicas: 1}",
	// The gate has rejected a change that replaces the port and removes its Ingress.
	"rejected": "{replicas: 2, rolloutGate: {timeoutSeconds: 2}}",
}

// beginPortMoves deploys the services of [inPortMoves], and begins to move each away from the port 8080.
func beginPortMoves(e *env.Env) {
	for name, commands := range map[string]string{
		"management": "rest-mgmt\n admin-state enabled\n local-address 0.0.0.0 5554\nexit\n",
		"on-8080":    config.WebService("web", 8080),
		"on-8081":    config.WebService("web", 8081),
		"on-8443":    config.WebService("web", 8443),
		"broken":     config.WebService("web", 8443) + "crypto\n certificate partner cert:///missing.pem\nexit\n",
	} {
		e.Kubectl("create", "configmap", name, "--from-literal=a.cfg="+commands)
	}
	for name, fields := range inPortMoves {
		port := fmt.Sprintf(`{"name":"web","port":80,"targetPort":8080,"ingress":{"host":"%s.example"}}`, name)
		e.Apply(env.Service(name, fields, exposing(port, "on-8080")))
		e.There("dpm/" + name)
		e.Patch("dpm/"+name, `{"spec":{"lifecycleDebounceMs":1000}}`)
	}
	for name := range inPortMoves {
		e.Ready(name)
		e.Becomes("dp/"+name, ".status.rolloutState", "Stable")
	}
	expose(e, "moving", movedPort, "on-8081")
	expose(e, "early", movedPort, "on-8080")
	expose(e, "rejected", securePort, "broken")
	e.Changes("pod/moving-2", podRevision, e.Field("pod/moving-0", podRevision))
	e.Becomes("pod/moving-2", podReady, "True")
	servesOnTheOldPorts(e)
}

// exposing returns the fields of a spec with one exposed port, and with the listener of a ConfigMap.
func exposing(port, configMap string) string {
	return fmt.Sprintf(`{"expose":{"ports":[%s]},"domains":[{"name":"default","dpApp":{"config":["management"]}},`+
		`{"name":"shop","dpApp":{"config":[%q]}}]}`, port, configMap)
}

func expose(e *env.Env, service, port, configMap string) {
	e.Patch("dp/"+service, `{"spec":`+exposing(port, configMap)+`}`)
}

// servesOnTheOldPorts waits until clients reach exactly the gateways that listen on 8080.
func servesOnTheOldPorts(e *env.Env) {
	e.Says("dp/early", "Warning", "True", "keeps the target 8080 until the gateways listen on 8081")
	e.Says("dp/rejected", "Ready", "False", "ready: 2/2", "the rollout is stopped")
	reaches(e, "moving", "80>8080", "moving-0:8080", "moving-1:8080")
	reaches(e, "early", "80>8080", "early-0:8080")
	reaches(e, "rejected", "80>8080", "rejected-0:8080", "rejected-1:8080")
}

// watchPorts returns the check that no Service of [inPortMoves] has lost its old port, not even for a moment.
func watchPorts(e *env.Env) func() {
	isOld := func(port corev1.ServicePort) bool { return port.Port == 80 && port.TargetPort.IntVal == 8080 }
	losses := recordEvents(e, &corev1.ServiceList{}, func(event watch.Event) string {
		s, isService := event.Object.(*corev1.Service)
		if !isService || inPortMoves[s.Name] == "" {
			return ""
		}
		if event.Type != watch.Deleted && slices.ContainsFunc(s.Spec.Ports, isOld) {
			return ""
		}
		return fmt.Sprintf("%s %s %v", event.Type, s.Name, s.Spec.Ports)
	})
	return func() { assert.Empty(e, losses(), "Services have lost their old port") }
}

// finishPortMoves checks that this version repairs the old ports from the record, and then completes each move.
func finishPortMoves(e *env.Env) {
	for object, field := range map[string]string{
		"svc/moving": servicePorts, "svc/early": servicePorts, "ingress/rejected-web": ".spec",
	} {
		deleted, before := e.Field(object, uid), e.Field(object, field)
		e.Delete(object)
		e.Changes(object, uid, deleted)
		assert.Equal(e, before, e.Field(object, field), object)
	}
	servesOnTheOldPorts(e)

	e.Patch("dp/moving", `{"spec":{"updateStrategy":{"partition":0}}}`)
	expose(e, "early", movedPort, "on-8081")
	expose(e, "rejected", securePort, "on-8443")
	reaches(e, "moving", "80>8081", "moving-0:8081", "moving-1:8081", "moving-2:8081")
	reaches(e, "early", "80>8081", "early-0:8081")
	reaches(e, "rejected", "443>8443", "rejected-0:8443", "rejected-1:8443")
	e.Gone("ingress/rejected-web")
	for name := range inPortMoves {
		e.Ready(name)
		e.Becomes("svc/"+name, selectedRevision, "")
	}
}

// reaches waits until a Service has one port, given as port>target, and these ready endpoints, each given as pod:port.
func reaches(e *env.Env, service, port string, endpoints ...string) {
	e.Helper()
	const template = `{{range .items}}{{$ports := .ports}}{{range .endpoints}}{{if .conditions.ready}}` +
		`{{$pod := .targetRef.name}}{{range $ports}}{{$pod}}:{{.port}} {{end}}{{end}}{{end}}{{end}}`
	e.Becomes("svc/"+service, servicePorts, port)
	e.Until("the endpoints of "+service, func() error {
		ready := strings.Fields(e.Kubectl("get", "endpointslices", "--selector=kubernetes.io/service-name="+service,
			"--output=go-template="+template))
		if slices.Sort(ready); !slices.Equal(ready, endpoints) {
			return fmt.Errorf("the ready endpoints are %v, but should be %v", ready, endpoints)
		}
		return nil
	})
}
