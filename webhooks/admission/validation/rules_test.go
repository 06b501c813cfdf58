package validation_test

import (
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/datapower-operator/datapower-operator/webhooks/admission/validation"
)

// rule has spec fields that satisfy a rule, fields that violate it, and the exact errors.
type rule struct {
	accepted, refused string
	want              []string
}

func TestARuleAcceptsAndRefuses(t *testing.T) {
	t.Parallel()
	for name, r := range rules {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			errors, _ := validation.Service(service(t, r.accepted), nil, smallCatalogue{})
			assert.Empty(t, texts(errors), "accepted")
			errors, _ = validation.Service(service(t, r.refused), nil, smallCatalogue{})
			assert.Equal(t, r.want, texts(errors), "refused")
		})
	}
}

// rules are those that only the webhook has. Package specrules has the rules that the chart repeats.
var rules = map[string]rule{
	"a password Secret has the name of a Secret": {
		`users: [{name: a, passwordSecret: a.b-c, accessLevel: privileged}]`, `users: [{name: a, passwordSecret: A_B, accessLevel: privileged}]`,
		[]string{`spec.users[0].passwordSecret: Invalid value: must be the name of a Secret: lower-case letters, digits, '-' and '.', at most 253 characters`},
	},
	"configuration comes from ConfigMaps": {
		`domains: [{name: a, dpApp: {config: [c], local: [l]}}]`, `domains: [{name: a, dpApp: {config: [""], local: [L]}}]`,
		[]string{
			`spec.domains[0].dpApp.config[0]: Required value: name a ConfigMap`,
			`spec.domains[0].dpApp.local[0]: Invalid value: must be the name of a ConfigMap: lower-case letters, digits, '-' and '.', at most 253 characters`,
		},
	},
	"a peering needs its domain": {
		`{domains: [{name: shop}], peering: [{name: a, domain: shop}, {name: a, domain: default}]}`, `peering: [{name: a, domain: shop}]`,
		[]string{`spec.peering[0].domain: Invalid value: must be "default" or a name in spec.domains: add the domain there`},
	},
	"a peering has ports of its own": {
		`peering: [{name: a, domain: default}, {name: b, domain: default}]`,
		`peering: [{name: a, domain: default, port: 16380}, {name: b, domain: default, port: 5554, monitorPort: 16380}]`,
		[]string{
			`spec.peering[1].port: Invalid value: REST management already uses port 5554: choose another port`,
			`spec.peering[1].monitorPort: Invalid value: spec.peering[0].port already uses port 16380: ` +
				`choose another port`,
		},
	},
	"an image is trimmed": {
		`image: registry/a:b`, `image: "registry/a:b "`,
		[]string{`spec.image: Invalid value: must not start or end with white space: remove it`},
	},
	"executables come from ConfigMaps": {
		`extraExe: [a]`, `extraExe: [a, ""]`, []string{`spec.extraExe[1]: Required value: name a ConfigMap`},
	},
	"a variable needs a name": {
		`env: [{name: A.B-c, value: v}]`, `env: [{name: "", value: hunter2}, {name: "A=B"}]`,
		[]string{
			`spec.env[0].name: Invalid value: must be the name of an environment variable: printable ASCII without '='`,
			`spec.env[1].name: Invalid value: must be the name of an environment variable: printable ASCII without '='`,
		},
	},
	"a variable has one value": {
		`env: [{name: A, valueFrom: {secretKeyRef: {name: s, key: k}}}]`, `env: [{name: A, value: hunter2, valueFrom: {secretKeyRef: {name: s, key: k}}}]`,
		[]string{`spec.env[0].valueFrom: Invalid value: value and valueFrom are mutually exclusive: remove one`},
	},
	"a variable has one source": {
		`env: [{name: A, valueFrom: {fieldRef: {fieldPath: p}}}]`, `env: [{name: A, valueFrom: {}}]`,
		[]string{`spec.env[0].valueFrom: Invalid value: must have exactly one source: name one of configMapKeyRef, secretKeyRef, fieldRef and resourceFieldRef`},
	},
	"a source has a name": {
		`env: [{name: A, valueFrom: {configMapKeyRef: {name: c, key: k}}}]`, `env: [{name: A, valueFrom: {configMapKeyRef: {key: k}}}]`,
		[]string{`spec.env[0].valueFrom.configMapKeyRef.name: Required value: name a ConfigMap`},
	},
	"a hook has one handler": {
		`lifecycle: {preStop: {sleep: {seconds: 1}}}`, `lifecycle: {preStop: {}, postStart: {sleep: {seconds: 1}, exec: {command: [a]}}}`,
		[]string{
			`spec.lifecycle.postStart: Invalid value: must have exactly one handler: name one of exec, httpGet, tcpSocket and sleep`,
			`spec.lifecycle.preStop: Invalid value: must have exactly one handler: name one of exec, httpGet, tcpSocket and sleep`,
		},
	},
	"a probe has one handler": {
		`livenessProbe: {tcpSocket: {port: 1}}`, `livenessProbe: {tcpSocket: {port: 1}, httpGet: {port: 2}}`,
		[]string{`spec.livenessProbe: Invalid value: must have at most one handler: keep one of exec, httpGet, tcpSocket and grpc`},
	},
	"a probe's numbers are not negative": {
		`readinessProbe: {periodSeconds: 1, successThreshold: 3}`, `readinessProbe: {periodSeconds: -1, failureThreshold: -2}`,
		[]string{
			`spec.readinessProbe.periodSeconds: Invalid value: must be at least 0: raise it`,
			`spec.readinessProbe.failureThreshold: Invalid value: must be at least 0: raise it`,
		},
	},
	"a probe asks at a port": {
		`livenessProbe: {httpGet: {port: web-mgmt}}
readinessProbe: {grpc: {port: 65535}}`,
		`livenessProbe: {httpGet: {port: 65536}}
readinessProbe: {tcpSocket: {port: "no port"}}`,
		[]string{
			`spec.livenessProbe.httpGet.port: Invalid value: must be a port number from 1 to 65535`,
			`spec.readinessProbe.tcpSocket.port: Invalid value: must be the name of a port: at most 15 lower-case letters, digits and '-'`,
		},
	},
	"a probe runs a command": {
		`livenessProbe: {exec: {command: [a]}}`, `livenessProbe: {exec: {}}`,
		[]string{`spec.livenessProbe.exec.command: Required value: set the command that the probe runs`},
	},
	"a liveness probe succeeds at once": {
		`livenessProbe: {successThreshold: 1}`, `livenessProbe: {successThreshold: 2}`,
		[]string{`spec.livenessProbe.successThreshold: Invalid value: must be 1: Kubernetes allows no other number for a liveness probe`},
	},
	"a readiness probe ends nothing": {
		`livenessProbe: {terminationGracePeriodSeconds: 1}`, `readinessProbe: {terminationGracePeriodSeconds: 1}`,
		[]string{`spec.readinessProbe.terminationGracePeriodSeconds: Invalid value: must not be set: ` +
			`a readiness probe never terminates a container`},
	},
	"pull secrets are Secrets": {
		`imagePullSecrets: [a, a]`, `imagePullSecrets: [A]`,
		[]string{`spec.imagePullSecrets[0]: Invalid value: must be the name of a Secret: lower-case letters, digits, '-' and '.', at most 253 characters`},
	},
	"a toleration's operator must be known": {
		`tolerations: [{operator: Exists}, {key: a.b/c, operator: Equal, value: v, effect: NoSchedule}, {key: size, operator: Gt, value: "5"}]`,
		`tolerations: [{key: a, operator: In}, {operator: Equal}, {value: hunter2}]`,
		[]string{
			`spec.tolerations[0].operator: Unsupported value: supported values: "Equal", "Exists", "Gt", "Lt"`,
			`spec.tolerations[1].operator: Invalid value: must be Exists when there is no key: it then tolerates every taint`,
			`spec.tolerations[2].operator: Invalid value: must be Exists when there is no key: it then tolerates every taint`,
		},
	},
	"a toleration has the form of a taint": {
		`tolerations: [{key: a, effect: NoExecute, tolerationSeconds: 5}]`,
		`tolerations: [{key: "a b", value: "c d", effect: Now}, {key: a, operator: Exists, value: v}, {key: a, tolerationSeconds: 5}]`,
		[]string{
			`spec.tolerations[0].effect: Unsupported value: supported values: "NoExecute", "NoSchedule", "PreferNoSchedule"`,
			`spec.tolerations[0].key: Invalid value: must be the key of a taint: an optional domain and '/', then at most 63 letters, digits, '-', '_' and '.'`,
			`spec.tolerations[0].value: Invalid value: must be the value of a taint: at most 63 letters, digits, '-', '_' and '.'`,
			`spec.tolerations[1].value: Invalid value: must not be set when operator is Exists: remove it`,
			`spec.tolerations[2].effect: Invalid value: must be NoExecute when tolerationSeconds is set`,
		},
	},
	"a ServiceAccount has its name": {
		`serviceAccountName: a`, `serviceAccountName: A`,
		[]string{`spec.serviceAccountName: Invalid value: must be the name of a ServiceAccount: lower-case letters, digits, '-' and '.', at most 253 characters`},
	},
	"an affinity is complete": {
		`affinity: {nodeAffinity: {requiredDuringSchedulingIgnoredDuringExecution: {nodeSelectorTerms: [{}]}, preferredDuringSchedulingIgnoredDuringExecution: [{weight: 1, preference: {}}]},
 podAffinity: {requiredDuringSchedulingIgnoredDuringExecution: [{topologyKey: a}]}, podAntiAffinity: {preferredDuringSchedulingIgnoredDuringExecution: [{weight: 100, podAffinityTerm: {topologyKey: a}}]}}`,
		`affinity: {nodeAffinity: {requiredDuringSchedulingIgnoredDuringExecution: {nodeSelectorTerms: []}, preferredDuringSchedulingIgnoredDuringExecution: [{weight: 0, preference: {}}]},
 podAffinity: {requiredDuringSchedulingIgnoredDuringExecution: [{topologyKey: ""}]}, podAntiAffinity: {preferredDuringSchedulingIgnoredDuringExecution: [{weight: 101, podAffinityTerm: {topologyKey: ""}}]}}`,
		[]string{
			`spec.affinity.nodeAffinity.requiredDuringSchedulingIgnoredDuringExecution.nodeSelectorTerms: ` +
				`Required value: add at least one term`,
			`spec.affinity.nodeAffinity.preferredDuringSchedulingIgnoredDuringExecution[0].weight: Invalid value: ` +
				`must be from 1 to 100`,
			`spec.affinity.podAffinity.requiredDuringSchedulingIgnoredDuringExecution[0].topologyKey: ` +
				`Required value: set a node label, for example kubernetes.io/hostname`,
			`spec.affinity.podAntiAffinity.preferredDuringSchedulingIgnoredDuringExecution[0].weight: Invalid value: ` +
				`must be from 1 to 100`,
			`spec.affinity.podAntiAffinity.preferredDuringSchedulingIgnoredDuringExecution[0].podAffinityTerm.` +
				`topologyKey: Required value: set a node label, for example kubernetes.io/hostname`,
		},
	},
	"labels have their form": {
		`labels: {a/b: ""}`, `labels: {a b: x, c: "no value"}`,
		[]string{
			`spec.labels[a b]: Invalid value: must have a valid label key: ` +
				`an optional domain and '/', then at most 63 letters, digits, '-', '_' and '.'`,
			`spec.labels[c]: Invalid value: must be a valid label value: at most 63 letters, digits, '-', '_' and '.'`,
		},
	},
	"node labels have their form": {
		`nodeSelector: {a: b}`, `nodeSelector: {"": b}`,
		[]string{`spec.nodeSelector[]: Invalid value: must have a valid label key: ` +
			`an optional domain and '/', then at most 63 letters, digits, '-', '_' and '.'`},
	},
	"annotations have their form": {
		`annotations: {A/b: "any value"}`, `annotations: {a b: x}`,
		[]string{`spec.annotations[a b]: Invalid value: must have a valid annotation key: ` +
			`an optional domain and '/', then at most 63 letters, digits, '-', '_' and '.'`},
	},
	"an alias has an address and host names": {
		`hostAliases: [{ip: 10.0.0.1, hostnames: [a]}]`, `hostAliases: [{ip: localhost, hostnames: [A_b]}]`,
		[]string{
			`spec.hostAliases[0].ip: Invalid value: must be an IP address, for example 10.9.8.7`,
			`spec.hostAliases[0].hostnames[0]: Invalid value: must be a host name: lower-case letters, digits, '-' and '.'`,
		},
	},
	"a size is more than nothing": {
		`storage: [{type: ephemeral, path: /a, size: 0}]`, `storage: [{type: persistent, path: /a, size: 0}, {type: ephemeral, path: /b, size: -1Gi}]`,
		[]string{
			`spec.storage[0].size: Invalid value: must be greater than zero: say how much storage to claim, for example 5Gi`,
			`spec.storage[1].size: Invalid value: must be greater than zero: say how much storage to claim, for example 5Gi`,
		},
	},
	"a Service and an Ingress are as Kubernetes wants them": {
		`expose: {ports: [{name: a, port: 443, ingress: {host: a, tlsSecret: a.b, annotations: {A/b: c}}}]}`,
		`expose: {annotations: {a b: c}, ports: [{name: a, port: 443, ingress: {host: a, tlsSecret: A, annotations: {a b: c}}}]}`,
		[]string{
			`spec.expose.annotations[a b]: Invalid value: must have a valid annotation key: ` +
				`an optional domain and '/', then at most 63 letters, digits, '-', '_' and '.'`,
			`spec.expose.ports[0].ingress.tlsSecret: Invalid value: must be the name of a Secret: lower-case letters, digits, '-' and '.', at most 253 characters`,
			`spec.expose.ports[0].ingress.annotations[a b]: Invalid value: must have a valid annotation key: ` +
				`an optional domain and '/', then at most 63 letters, digits, '-', '_' and '.'`,
		},
	},
	"an upper bound is above the lower one": {
		`podAutoScaling: {method: VPA, vpa: {maxAllowedCPU: 4, maxAllowedMemory: 8Gi}}
resources: {requests: {cpu: 4, memory: 4Gi}}`,
		`podAutoScaling: {method: VPA, vpa: {maxAllowedCPU: 3, maxAllowedMemory: -1}}
resources: {requests: {cpu: 4}}`,
		[]string{
			`spec.podAutoScaling.vpa.maxAllowedCPU: Invalid value: must not be below resources.requests.cpu, which is the lower bound: raise it`,
			`spec.podAutoScaling.vpa.maxAllowedMemory: Invalid value: must not be below resources.requests.memory, which is the lower bound: raise it`,
		},
	},
}

func TestTheValidServiceHasNoErrorsAndNoWarnings(t *testing.T) {
	t.Parallel()
	errors, warnings := validation.Service(service(t, ``), nil, smallCatalogue{})
	require.Empty(t, errors)
	require.Empty(t, warnings)
}
