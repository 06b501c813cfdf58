// SPDX-License-Identifier: Apache-2.0

//go:build slow

package troubleshooting_test

import (
	"fmt"
	"testing"

	appsv1 "k8s.io/api/apps/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/datapower-operator/datapower-operator/internal/rollout/rolloutstate"
	"github.com/datapower-operator/datapower-operator/test/gateway/config"
	"github.com/datapower-operator/datapower-operator/test/lib/env"
)

const (
	gated       = "rolloutGate: {timeoutSeconds: 2}"
	management  = "rest-mgmt\n admin-state enabled\n local-address 0.0.0.0 5554\nexit\n"
	missingFile = "crypto\n certificate partner cert:///missing.pem\nexit\n"
)

// faults cause one fault each in the service shop. Each function returns when the fault has reached its final state.
var faults = map[string]func(*env.Env){
	"missing-secret": func(e *env.Env) {
		create(e, "users: [{name: admin, passwordSecret: shop-password, accessLevel: privileged}]")
		e.Says("dp/shop", "Error", "True ReferenceNotFound") // The operator waits two minutes for the Secret.
	},
	"unknown-version": func(e *env.Env) {
		start(e)
		e.Patch("dp/shop", `{"spec":{"version":"10.9-lts"}}`)
		e.Says("dp/shop", "Irreconcilable", "True")
	},
	"unschedulable": func(e *env.Env) {
		create(e, "nodeSelector: {disk: ssd}")
		e.Says("dp/shop", "Error", "True Unschedulable")
	},
	"missing-service-account": func(e *env.Env) {
		create(e, "serviceAccountName: gateways", "replicas: 1")
		e.Says("dp/shop", "Error", "True", "gateways")
	},
	"limit-range": func(e *env.Env) {
		start(e)
		e.Apply(env.Manifest("v1", "LimitRange", "sizes", "limits: [{type: Container, max: {memory: 8Gi}}]"))
		e.Patch("dp/shop", `{"spec":{"resources":{"limits":{"memory":"12Gi"}}}}`)
		e.Says("dp/shop", "Error", "True", "8Gi")
	},
	"objects-down": func(e *env.Env) {
		start(e, gated)
		edit(e, "partner.cfg", missingFile)
		stopped(e, "ObjectsDown")
	},
	"port-closed": func(e *env.Env) {
		start(e, gated, "expose: {ports: [{name: web, port: 80, targetPort: 8080}]}")
		edit(e, "shop.cfg", config.WebService("web", 8008))
		stopped(e, "PortClosed")
	},
	"lint-failed": func(e *env.Env) {
		start(e, gated, "replicas: 1")
		edit(e, "partner.cfg", missingFile)
		stopped(e, "LintFailed")
	},
	"paused": func(e *env.Env) {
		start(e)
		e.Kubectl("annotate", "dp/shop", "datapower.ibm.com/pause-rollout=true")
		e.Says("dp/shop", "Warning", "True")
		edit(e, "admin.cfg", config.WebService("admin", 8081))
		e.Says("dp/shop", "Ready", "False")
	},
	"rest-management-off": func(e *env.Env) {
		start(e, "domains: []")
		e.Patch("dpm/shop", `{"spec":{"monitorGatewayPeering":true}}`)
		e.Becomes("dpm/shop", `.status.conditions[?(@.type=="PeeringHealthy")].reason`, "RestManagementOff")
	},
}

func TestEachFaultShowsItsCauseAndTheNextStep(t *testing.T) {
	for name, cause := range faults {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			e := shared.In(t, name)
			cause(e)
			matchesGolden(e, name)
		})
	}
}

// create creates the service shop with two gateways, REST management and one web service.
func create(e *env.Env, spec ...string) {
	e.Helper()
	const configMap = "---\n{apiVersion: v1, kind: ConfigMap, metadata: {name: %[1]s}, data: {%[1]s.cfg: %[2]q}}\n"
	e.Apply(fmt.Sprintf(configMap, "management", management) +
		fmt.Sprintf(configMap, "shop", config.WebService("web", 8080)) + "---\n" +
		env.Service("shop", append([]string{
			"replicas: 2",
			"domains: [{name: default, dpApp: {config: [management]}}, {name: shop, dpApp: {config: [shop]}}]",
		}, spec...)...))
}

// start creates the service, and waits until its first revision is stable.
func start(e *env.Env, spec ...string) {
	e.Helper()
	create(e, spec...)
	e.There("dpm/shop")
	e.Patch("dpm/shop", `{"spec":{"lifecycleDebounceMs":1000}}`)
	e.Ready("shop")
	e.Eventually("the first revision is promoted", func() bool {
		set := &appsv1.StatefulSet{}
		err := e.Kube.Get(e.Context(), client.ObjectKey{Namespace: e.Namespace, Name: "shop"}, set)
		return err == nil && !rolloutstate.PlanOf(set).FirstInstallation
	})
}

// edit writes a file of the domain shop.
func edit(e *env.Env, key, commands string) {
	e.Helper()
	e.Patch("configmap/shop", fmt.Sprintf(`{"data":{%q:%q}}`, key, commands))
}

// stopped waits until the rollout has stopped for a reason, and all gateways are ready again.
func stopped(e *env.Env, reason string) {
	e.Helper()
	e.Says("dp/shop", "Stalled", "True "+reason)
	e.Becomes("statefulset/shop", ".status.readyReplicas", e.Field("dp/shop", ".spec.replicas"))
}
