// SPDX-License-Identifier: Apache-2.0

//go:build slow

package datapower_test

import (
	"maps"
	"slices"

	"github.com/datapower-operator/datapower-operator/test/lib/specrules"
)

// accepted are specs at the limits of the rules.
var accepted = []string{`
license: {accept: true, use: production}
`, `
license: {accept: true, use: developers, license: L-ABCD-012345}
version: 10.0.4.0sr1
replicas: 0
image: registry.example.com/datapower:1
imagePullPolicy: Never
users:
  - {name: a, passwordSecret: s, accessLevel: privileged, group: g}
  - {name: A, passwordSecret: s, accessLevel: group-defined, group: g}
  - {name: "it's a name: $(x) ü %", passwordSecret: s, accessLevel: privileged}
domains:
  - {name: idp, dpApp: {}, certs: [{certType: usrcerts, secret: s, subPath: a/b}, {certType: sharedcerts, secret: s, subPath: ""}]}
  - {name: IDP, dpApp: {config: [x, x], local: [z]}, certs: [{certType: usrcerts, secret: s, subPath: a..b/..c/d..}]}
  - {name: Dev_1.0-x, settings: {passphrase: {secret: s, generate: false}}, passwordMap: [{alias: x, secret: s}, {alias: z, generate: true}]}
  - {name: ..., passphraseSecret: "", settings: {passphrase: {secret: "", generate: true}}, passwordMap: [{alias: x, secret: s}]}
  - {name: -, passphraseSecret: s, settings: {}}
resources: {requests: {cpu: 100m, memory: 2Gi}, limits: {cpu: 500m, memory: 2048Mi}}
podAutoScaling: {method: HPA, hpa: {maxReplicas: 2, minReplicas: 1, targetCPUUtilizationPercentage: 0}}
storage: [{type: ephemeral, path: /a}, {type: ephemeral, path: /a/b}, {type: persistent, path: /c, size: 5Gi}]
healthCheck: {logLevel: dpanic, probe: {port: 65535}, watchdog: {enabled: true, softTimeoutSeconds: 20, hardTimeoutSeconds: 21}}
readinessTimeoutSeconds: 60
terminationGracePeriodSeconds: 0
labels: {app.kubernetes.io/instance: mine, datapower.ibm.com/other: x}
annotations: {prometheus.io/scrape: "false", datapower.ibm.com/mine: x, example.com/a.reconciled: x}
hostAliases: [{ip: 192.0.2.1, hostnames: [a]}, {ip: 192.0.2.2, hostnames: [a]}]
expose: {ports: [{name: a, port: 443, targetPort: 8443, ingress: {host: "*.a-b.example.com"}}, {name: b, port: 8443, targetPort: 8443}]}
podManagementPolicy: OrderedReady
updateStrategy: {mode: manual, partition: 0}
cryptoMode: permissive
rbm: {passwordHashAlgorithm: md5}
snmp: {config: {port: 1161}}
createServiceBinding: never
jaegerTracing: {samplingType: const, propagationFormat: jaeger}
affinity: {nodeAffinity: {}}
env: [{name: A, value: "1"}, {name: A, value: "2"}]`, `
license: {accept: true, use: developers-limited, license: L-RJON-CCCP46}
users: []
labels: {}
rbm: {}
resources: {requests: {cpu: "0.1", memory: 2147483648}, limits: {cpu: "0.5"}}
podAutoScaling: {method: VPA, vpa: {}}
healthCheck: {watchdog: {enabled: true, softTimeoutSeconds: 90}}
updateStrategy: {mode: automatic, rolloutHistoryLimit: 0}`, `
license: {accept: true, use: production, license: L-RJON-CCCP46}
resources: {requests: {cpu: 4, memory: 4Gi}, limits: {cpu: "4", memory: 4Gi}}
podAutoScaling: {hpa: {maxReplicas: 2}}`, `
resources: {requests: {cpu: 8, memory: 16Gi}, limits: {}}
podAutoScaling: {method: None}`, `
podAutoScaling: {}`, `{}`,
}

// refusal is a spec just outside a rule, the path of the field, and a part of the message.
type refusal struct{ spec, path, message string }

// sharedRefusals returns the examples of the rules that the chart repeats.
func sharedRefusals() (refusals []refusal) {
	for _, name := range slices.Sorted(maps.Keys(specrules.InCRD)) {
		rule := specrules.InCRD[name]
		refusals = append(refusals, refusal{rule.Refused, rule.Path, rule.Message})
	}
	return refusals
}

var refused = append(sharedRefusals(), []refusal{
	// The licence, the version and the image.
	{`license: {accept: true, use: production, license: L-ABCD-01234}`, "spec.license.license", "should match '^L-[A-Z0-9]{4}-[A-Z0-9]{6}$'"},
	{`license: {accept: true, use: test, license: L-RJON-CCCP46}`, "spec.license.use", `supported values: "production", "nonproduction", "developers", "developers-limited"`},
	{`version: ""`, "spec.version", "should be at least 1 chars long"},
	{`replicas: -1`, "spec.replicas", "should be greater than or equal to 0"},
	{`image: ""`, "spec.image", "should be at least 1 chars long"},
	{`imagePullPolicy: Sometimes`, "spec.imagePullPolicy", `supported values: "Always", "Never", "IfNotPresent"`},
	// Users.
	{`users: [{name: 'a"b', passwordSecret: s, accessLevel: privileged}]`, "spec.users[0].name", "name must not contain control characters, double quotes or backslashes"},
	{`users: [{name: 'a\b', passwordSecret: s, accessLevel: privileged}]`, "spec.users[0].name", "name must not contain control characters, double quotes or backslashes"},
	{`users: [{name: "a\u0085b", passwordSecret: s, accessLevel: privileged}]`, "spec.users[0].name", "name must not contain control characters, double quotes or backslashes"},
	{`users: [{name: "", passwordSecret: s, accessLevel: privileged}]`, "spec.users[0].name", "should be at least 1 chars long"},
	{`users: [{name: a, accessLevel: privileged}]`, "spec.users[0].passwordSecret", "Required value"},
	{`users: [{name: a, passwordSecret: s, accessLevel: user}]`, "spec.users[0].accessLevel", `supported values: "group-defined", "privileged"`},
	{`users: [{name: a, passwordSecret: s, accessLevel: group-defined, group: ""}]`, "spec.users[0].group", "group is required when accessLevel is group-defined"},
	// Domains.
	{`domains: [{name: "a\n"}]`, "spec.domains[0].name", "should match '^[a-zA-Z0-9_.-]+$'"},
	{`domains: [{name: a, certs: [{certType: certs, secret: s}]}]`, "spec.domains[0].certs[0].certType", `supported values: "sharedcerts", "usrcerts"`},
	{`domains: [{name: a, certs: [{certType: usrcerts, secret: ""}]}]`, "spec.domains[0].certs[0].secret", "should be at least 1 chars long"},
	{`domains: [{name: a, dpApp: {config: [""]}}]`, "spec.domains[0].dpApp.config[0]", "should be at least 1 chars long"},
	{`domains: [{name: a, settings: {passphrase: {generate: false}}}]`, "spec.domains[0].settings.passphrase", "set exactly one of secret and 'generate: true' for the passphrase"},
	{`domains: [{name: a, passphraseSecret: s, settings: {passphrase: {generate: true}}}]`, "spec.domains[0].passphraseSecret", "passphraseSecret and settings.passphrase exclude each other"},
	{`domains: [{name: a, passwordMap: [{alias: 'x"y', secret: s}]}]`, "spec.domains[0].passwordMap[0].alias", "alias must not contain control characters, double quotes or backslashes"},
	{`domains: [{name: a, passwordMap: [{alias: "", secret: s}]}]`, "spec.domains[0].passwordMap[0].alias", "should be at least 1 chars long"},
	// Resources and autoscaling.
	{`resources: {requests: {cpu: 99m}}`, "spec.resources.requests.cpu", "requests.cpu must be at least 100m"},
	{`resources: {limits: {cpu: 499m}}`, "spec.resources.limits.cpu", "limits.cpu must be at least 500m"},
	{`resources: {requests: {memory: 2G}}`, "spec.resources.requests.memory", "requests.memory must be at least 2Gi"},
	{`resources: {limits: {memory: 2047Mi}}`, "spec.resources.limits.memory", "limits.memory must be at least 2Gi"},
	{`resources: {requests: {cpu: 1001m}, limits: {cpu: 1}}`, "spec.resources.requests.cpu", "requests.cpu must not exceed limits.cpu"},
	{`resources: {requests: {memory: 4Gi}, limits: {memory: 4G}}`, "spec.resources.requests.memory", "requests.memory must not exceed limits.memory"},
	{`resources: {limits: {memory: 8 GB}}`, "spec.resources.limits.memory", "should match"},
	{`podAutoScaling: {method: HPA, vpa: {}}`, "spec.podAutoScaling.hpa", "hpa is required when method is HPA"},
	{`podAutoScaling: {method: VPA}`, "spec.podAutoScaling.vpa", "vpa is required when method is VPA"},
	{`podAutoScaling: {method: Both}`, "spec.podAutoScaling.method", `supported values: "None", "HPA", "VPA"`},
	{`podAutoScaling: {hpa: {maxReplicas: 2, minReplicas: 2}}`, "spec.podAutoScaling.hpa.maxReplicas", "maxReplicas must be greater than minReplicas"},
	{`podAutoScaling: {hpa: {maxReplicas: 1}}`, "spec.podAutoScaling.hpa.maxReplicas", "maxReplicas must be greater than minReplicas"},
	{`podAutoScaling: {hpa: {maxReplicas: 2, minReplicas: 0}}`, "spec.podAutoScaling.hpa.minReplicas", "should be greater than or equal to 1"},
	{`podAutoScaling: {hpa: {maxReplicas: 2, targetMemoryUtilizationPercentage: -1}}`, "spec.podAutoScaling.hpa.targetMemoryUtilizationPercentage", "should be greater than or equal to 0"},
	// Storage.
	{`storage: [{type: shared, path: /a, size: 5Gi}]`, "spec.storage[0].type", `supported values: "ephemeral", "persistent"`},
	{`storage: [{type: ephemeral, path: a/b}]`, "spec.storage[0].path", "path must be absolute"},
	{`storage: [{type: ephemeral, path: "/a:b"}]`, "spec.storage[0].path", "path must not contain ':'"},
	{`storage: [{type: ephemeral, path: ""}]`, "spec.storage[0].path", "should be at least 1 chars long"},
	// Fields that shape the pods.
	{`healthCheck: {watchdog: {enabled: true, softTimeoutSeconds: 60, hardTimeoutSeconds: 60}}`, "spec.healthCheck.watchdog.softTimeoutSeconds", "softTimeoutSeconds must be less than hardTimeoutSeconds"},
	{`healthCheck: {watchdog: {enabled: true, softTimeoutSeconds: 19}}`, "spec.healthCheck.watchdog.softTimeoutSeconds", "should be greater than or equal to 20"},
	{`healthCheck: {watchdog: {softTimeoutSeconds: 20}}`, "spec.healthCheck.watchdog.enabled", "Required value"},
	{`healthCheck: {logLevel: trace}`, "spec.healthCheck.logLevel", `supported values: "debug", "info", "warn", "error", "dpanic", "panic", "fatal"`},
	{`healthCheck: {probe: {port: 65536}}`, "spec.healthCheck.probe.port", "should be less than or equal to 65535"},
	{`readinessTimeoutSeconds: 59`, "spec.readinessTimeoutSeconds", "should be greater than or equal to 60"},
	{`terminationGracePeriodSeconds: -1`, "spec.terminationGracePeriodSeconds", "should be greater than or equal to 0"},
	{`labels: {datapower.ibm.com/service: mine}`, "spec.labels", "labels must not set datapower.ibm.com/service"},
	{`annotations: {datapower.ibm.com/domains.default.reconciled: now}`, "spec.annotations", "annotations must not set keys of the form datapower.ibm.com/*.reconciled"},
	{`hostAliases: [{ip: 192.0.2.1, hostnames: [a]}, {ip: 192.0.2.1, hostnames: [b]}]`, "spec.hostAliases[1]", `Duplicate value: {"ip":"192.0.2.1"}`},
	{`peering: [{name: a, domain: apiconnect}]`, "spec.peering[0].domain", "API Connect configures the peerings of the domain apiconnect"},
	{`expose: {ports: []}`, "spec.expose.ports", "should have at least 1 items"},
	{`expose: {ports: [{name: a, port: 443}, {name: a, port: 444}]}`, "spec.expose.ports[1]", `Duplicate value: {"name":"a"}`},
	{`expose: {ports: [{name: a, port: 443}, {name: b, port: 443}]}`, "spec.expose.ports", "ports must not contain a port twice"},
	{`expose: {ports: [{name: a, port: 443, ingress: {host: "https://a"}}]}`, "spec.expose.ports[0].ingress.host", "should match"},
	{`expose: {ports: [{name: a, port: 443, route: {parentRefs: [{name: a}], passthrough: true}}]}`,
		"spec.expose.ports[0].route.hostnames", "hostnames must be set for passthrough"},
	{`podManagementPolicy: Ordered`, "spec.podManagementPolicy", `supported values: "Parallel", "OrderedReady"`},
	{`updateStrategy: {mode: canary}`, "spec.updateStrategy.mode", `supported values: "manual", "automatic"`},
	{`cryptoMode: fips-140-2-l1`, "spec.cryptoMode", `supported values: "permissive", "fips-140-3-l1"`},
	{`rbm: {passwordHashAlgorithm: sha1}`, "spec.rbm.passwordHashAlgorithm", `supported values: "md5", "sha256"`},
	{`snmp: {config: {port: 0}}`, "spec.snmp.config.port", "should be greater than or equal to 1"},
	{`snmp: {generator: {config: ""}}`, "spec.snmp.generator.config", "should be at least 1 chars long"},
	{`createServiceBinding: sometimes`, "spec.createServiceBinding", `supported values: "automatic", "always", "never"`},
	{`odTracing: {enabled: false, imageAgent: a, imageCollector: c, imagePullPolicy: p, odTracingDataHostname: d}`, "spec.odTracing.odTracingRegistrationHostname", "Required value"},
	{`jaegerTracing: {samplingType: always}`, "spec.jaegerTracing.samplingType", `supported values: "remote", "const", "ratelimiting", "probabilistic"`},
	{`affinity: {nodeAffinity: {preferredDuringSchedulingIgnoredDuringExecution: [{weight: 1}]}}`, "spec.affinity.nodeAffinity.preferredDuringSchedulingIgnoredDuringExecution[0].preference", "Required value"},
	{`env: [{value: "1"}]`, "spec.env[0].name", "Required value"},
}...)

// olderRefused holds in v1beta1 and v1beta2 alike.
var olderRefused = []refusal{
	{`license: {accept: false, use: production}`, "spec.license.accept", "license.accept must be true"},
	{`resources: {limits: {memory: 4294967296}}`, "spec.resources.limits.memory", "must be of type string"},
	{`domains: [{name: a, dpApp: {config: []}}]`, "spec.domains[0].dpApp.config", "should have at least 1 items"},
	{`domains: [{name: ..}]`, "spec.domains[0].name", "name must not be '.' or '..'"},
	{`users: [{name: a, passwordSecret: s, accessLevel: group-defined}]`, "spec.users[0].group", "group is required when accessLevel is group-defined"},
	{`storage: [{type: persistent, path: /a}]`, "spec.storage[0].size", "size is required when type is persistent"},
	{`labels: {datapower.ibm.com/service: mine}`, "spec.labels", "labels must not set datapower.ibm.com/service"},
}

// persistent is a spec with one persistent volume that sets every field.
const persistent = `storage: [{type: persistent, path: /a, size: 5Gi, class: fast, selector: {matchLabels: {t: g}}, deleteClaim: false}]`

// acceptedUpdates are changes from one spec to another.
var acceptedUpdates = map[string][2]string{
	"persistent storage may stay as it is":                                           {persistent, persistent},
	"the claims of persistent storage may be given to deletion":                      {persistent, `storage: [{type: persistent, path: /a, size: 5Gi, class: fast, selector: {matchLabels: {t: g}}, deleteClaim: true}]`},
	"the claims of persistent storage may be kept from deletion":                     {`storage: [{type: persistent, path: /a, size: 5Gi, deleteClaim: true}]`, `storage: [{type: persistent, path: /a, size: 5Gi}]`},
	"persistent storage may change what has no effect":                               {`storage: [{type: persistent, path: /a, size: 5Gi, deleteClaim: false, volumeMode: Block}, {type: persistent, path: /b, size: 5Gi}]`, `storage: [{type: persistent, path: /b, size: 5Gi, deleteClaim: false}, {type: persistent, path: /a, size: 5Gi, volumeMode: Filesystem}]`},
	"ephemeral storage may be added, changed and removed":                            {`storage: [{type: persistent, path: /a, size: 5Gi}, {type: ephemeral, path: /t, size: 1Gi}, {type: ephemeral, path: /u}]`, `storage: [{type: ephemeral, path: /v}, {type: ephemeral, path: /t, size: 2Gi}, {type: persistent, path: /a, size: 5Gi}]`},
	"the pod management policy may be named later, since the default is the chart's": {`{}`, `podManagementPolicy: Parallel`},
	"what an older schema let in does not block a change elsewhere":                  {`{resources: {limits: {memory: 1Gi}}, replicas: 1}`, `{resources: {limits: {memory: 1Gi}}, replicas: 2}`},
}

// refusedUpdates are changes from one spec to another outside a rule.
var refusedUpdates = []struct {
	was string
	refusal
}{
	{`{}`, refusal{persistent, "spec.storage", "persistent storage must not be added to an existing service"}},
	{`storage: [{type: ephemeral, path: /t}]`, refusal{`storage: [{type: ephemeral, path: /t}, {type: persistent, path: /a, size: 5Gi}]`, "spec.storage", "persistent storage must not be added to an existing service"}},
	{`storage: [{type: persistent, path: /a, size: 5Gi}]`, refusal{`storage: [{type: persistent, path: /a, size: 5Gi}, {type: persistent, path: /b, size: 5Gi}]`, "spec.storage", "persistent storage must not be added to an existing service"}},
	{`storage: [{type: persistent, path: /a, size: 5Gi}, {type: persistent, path: /b, size: 5Gi}]`, refusal{`storage: [{type: persistent, path: /a, size: 5Gi}]`, "spec.storage", "persistent storage must not be removed from an existing service"}},
	{persistent, refusal{`{}`, "spec.storage", "persistent storage must not be removed from an existing service"}},
	{persistent, refusal{`storage: []`, "spec.storage", "persistent storage must not be removed from an existing service"}},
	{`storage: [{type: ephemeral, path: /a}]`, refusal{`storage: [{type: persistent, path: /a, size: 5Gi}]`, "spec.storage", "persistent storage must not be added to an existing service"}},
	{`storage: [{type: persistent, path: /a, size: 5Gi}]`, refusal{`storage: [{type: ephemeral, path: /a, size: 5Gi}]`, "spec.storage", "persistent storage must not be removed from an existing service"}},
	{persistent, refusal{`storage: [{type: persistent, path: /a, size: 5Gi, selector: {matchLabels: {t: g}}}]`, "spec.storage[0].class", "class of persistent storage must not change"}},
	{persistent, refusal{`storage: [{type: persistent, path: /a, size: 5Gi, class: fast, selector: {matchLabels: {t: h}}}]`, "spec.storage[0].selector", "selector of persistent storage must not change"}},
	{`podManagementPolicy: Parallel`, refusal{`podManagementPolicy: OrderedReady`, "spec.podManagementPolicy", "podManagementPolicy must not change"}},
	{`{}`, refusal{`podManagementPolicy: OrderedReady`, "spec.podManagementPolicy", "podManagementPolicy must not change"}},
	{`podManagementPolicy: OrderedReady`, refusal{`{}`, "spec.podManagementPolicy", "podManagementPolicy must not change"}},
	{`{resources: {limits: {memory: 1Gi}}}`, refusal{`{resources: {limits: {memory: 1025Mi}}}`, "spec.resources.limits.memory", "limits.memory must be at least 2Gi"}},
}

// refusedNames are names of a service and the reasons for their refusal.
var refusedNames = map[string]string{
	longestName + "a": "metadata.name must have at most 52 characters",
	"gw.example":      "metadata.name must start with a letter",
	"1gw":             "metadata.name must start with a letter",
}
