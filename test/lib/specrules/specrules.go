// SPDX-License-Identifier: Apache-2.0

// Package specrules has the examples for the rules of a DataPowerService that the chart repeats. The chart needs these
// rules for helm template. The tests of the CRD, the webhook and the chart all use these examples.
package specrules

// Rule has one example on each side of a rule.
type Rule struct {
	// Accepted and Refused are fields of a spec, as YAML. They replace those of a minimal valid spec.
	Accepted, Refused string
	// Path and Message are the field and the message with which the CRD or the webhook refuses the example.
	Path, Message string
	// ChartMessage is a part of the message with which the chart refuses the example.
	ChartMessage string
}

// InCRD are the rules that the CRD's schema checks. Message is a part of the API server's message.
var InCRD = map[string]Rule{
	"the licence is accepted": {
		Accepted:     `license: {accept: true, use: production, license: L-RJON-CCCP46}`,
		Refused:      `license: {accept: false, use: production, license: L-RJON-CCCP46}`,
		Path:         "spec.license.accept",
		Message:      "license.accept must be true: accept the licence",
		ChartMessage: "spec.license.accept: must be true, which accepts the licence named in spec.license.license",
	},
	"users have different names": {
		Accepted: `users:
- {name: a, passwordSecret: s, accessLevel: privileged}
- {name: A, passwordSecret: t, accessLevel: privileged}`,
		Refused: `users:
- {name: a, passwordSecret: s, accessLevel: privileged}
- {name: a, passwordSecret: t, accessLevel: privileged}`,
		Path:         "spec.users[1]",
		Message:      `Duplicate value: {"name":"a"}`,
		ChartMessage: `spec.users[1].name: "a" is used twice`,
	},
	"a user's name is one line": {
		Accepted:     `users: [{name: "a b", passwordSecret: s, accessLevel: privileged}]`,
		Refused:      `users: [{name: "a\nb", passwordSecret: s, accessLevel: privileged}]`,
		Path:         "spec.users[0].name",
		Message:      "name must not contain control characters, double quotes or backslashes",
		ChartMessage: "spec.users[0].name: must not be empty or contain control characters",
	},
	"a group-defined user has a group": {
		Accepted:     `users: [{name: a, passwordSecret: s, accessLevel: group-defined, group: g}]`,
		Refused:      `users: [{name: a, passwordSecret: s, accessLevel: group-defined}]`,
		Path:         "spec.users[0].group",
		Message:      "group is required when accessLevel is group-defined",
		ChartMessage: "spec.users[0].group: must not be empty or contain control characters",
	},
	"domains have different names": {
		Accepted:     `domains: [{name: a}, {name: b}, {name: A}]`,
		Refused:      `domains: [{name: a}, {name: b}, {name: a}]`,
		Path:         "spec.domains[2]",
		Message:      `Duplicate value: {"name":"a"}`,
		ChartMessage: `spec.domains[2].name: "a" is used twice`,
	},
	"a domain's name has no slash": {
		Accepted:     `domains: [{name: a-b}]`,
		Refused:      `domains: [{name: a/b}]`,
		Path:         "spec.domains[0].name",
		Message:      "should match '^[a-zA-Z0-9_.-]+$'",
		ChartMessage: "/domains/0/name",
	},
	"a domain is not the parent directory": {
		Accepted:     `domains: [{name: ...}]`,
		Refused:      `domains: [{name: ..}]`,
		Path:         "spec.domains[0].name",
		Message:      "name must not be '.' or '..'",
		ChartMessage: `spec.domains[0].name: ".." cannot name a directory`,
	},
	"a domain is not the current directory": {
		Accepted:     `domains: [{name: .a}]`,
		Refused:      `domains: [{name: .}]`,
		Path:         "spec.domains[0].name",
		Message:      "name must not be '.' or '..'",
		ChartMessage: `spec.domains[0].name: "." cannot name a directory`,
	},
	"shared certificates have no sub-path": {
		Accepted:     `domains: [{name: a, certs: [{certType: usrcerts, secret: s, subPath: a}]}]`,
		Refused:      `domains: [{name: a, certs: [{certType: sharedcerts, secret: s, subPath: a}]}]`,
		Path:         "spec.domains[0].certs[0].subPath",
		Message:      "subPath is allowed only with certType usrcerts",
		ChartMessage: "spec.domains[0].certs[0].subPath: only allowed with certType usrcerts",
	},
	"a sub-path is relative": {
		Accepted:     `domains: [{name: a, certs: [{certType: usrcerts, secret: s, subPath: a/b}]}]`,
		Refused:      `domains: [{name: a, certs: [{certType: usrcerts, secret: s, subPath: /a}]}]`,
		Path:         "spec.domains[0].certs[0].subPath",
		Message:      "subPath must be relative and must not contain a '..' segment",
		ChartMessage: "spec.domains[0].certs[0].subPath: must be relative and without ..",
	},
	"a sub-path does not lead through a parent": {
		Accepted:     `domains: [{name: a, certs: [{certType: usrcerts, secret: s, subPath: a..b/..c/d..}]}]`,
		Refused:      `domains: [{name: a, certs: [{certType: usrcerts, secret: s, subPath: a/../b}]}]`,
		Path:         "spec.domains[0].certs[0].subPath",
		Message:      "subPath must be relative and must not contain a '..' segment",
		ChartMessage: "spec.domains[0].certs[0].subPath: must be relative and without ..",
	},
	"a sub-path does not lead out": {
		Accepted:     `domains: [{name: a, certs: [{certType: usrcerts, secret: s, subPath: x/...}]}]`,
		Refused:      `domains: [{name: a, certs: [{certType: usrcerts, secret: s, subPath: x/../..}]}]`,
		Path:         "spec.domains[0].certs[0].subPath",
		Message:      "subPath must be relative and must not contain a '..' segment",
		ChartMessage: "spec.domains[0].certs[0].subPath: must be relative and without ..",
	},
	"a sub-path is not the parent": {
		Accepted:     `domains: [{name: a, certs: [{certType: usrcerts, secret: s, subPath: ...}]}]`,
		Refused:      `domains: [{name: a, certs: [{certType: usrcerts, secret: s, subPath: ..}]}]`,
		Path:         "spec.domains[0].certs[0].subPath",
		Message:      "subPath must be relative and must not contain a '..' segment",
		ChartMessage: "spec.domains[0].certs[0].subPath: must be relative and without ..",
	},
	"a passphrase is given or generated": {
		Accepted:     `domains: [{name: a, settings: {passphrase: {secret: s, generate: false}}}]`,
		Refused:      `domains: [{name: a, settings: {passphrase: {secret: s, generate: true}}}]`,
		Path:         "spec.domains[0].settings.passphrase",
		Message:      "set exactly one of secret and 'generate: true' for the passphrase",
		ChartMessage: "spec.domains[0].settings.passphrase: secret and generate exclude each other",
	},
	"the password of an alias is given or generated": {
		Accepted:     `domains: [{name: a, passwordMap: [{alias: x, secret: s, generate: false}]}]`,
		Refused:      `domains: [{name: a, passwordMap: [{alias: x, secret: s, generate: true}]}]`,
		Path:         "spec.domains[0].passwordMap[0]",
		Message:      "set exactly one of secret and 'generate: true' for the password alias",
		ChartMessage: "spec.domains[0].passwordMap[0]: needs either secret or generate",
	},
	"an alias has a password": {
		Accepted:     `domains: [{name: a, passwordMap: [{alias: x, generate: true}]}]`,
		Refused:      `domains: [{name: a, passwordMap: [{alias: x}]}]`,
		Path:         "spec.domains[0].passwordMap[0]",
		Message:      "set exactly one of secret and 'generate: true' for the password alias",
		ChartMessage: "spec.domains[0].passwordMap[0]: needs either secret or generate",
	},
	"an alias is one line": {
		Accepted:     `domains: [{name: a, passwordMap: [{alias: "x z", secret: s}]}]`,
		Refused:      `domains: [{name: a, passwordMap: [{alias: "x\nz", secret: s}]}]`,
		Path:         "spec.domains[0].passwordMap[0].alias",
		Message:      "alias must not contain control characters, double quotes or backslashes",
		ChartMessage: "spec.domains[0].passwordMap[0].alias: must not be empty or contain control characters",
	},
	"aliases have different names": {
		Accepted:     `domains: [{name: a, passwordMap: [{alias: x, secret: s}, {alias: z, secret: t}]}]`,
		Refused:      `domains: [{name: a, passwordMap: [{alias: x, secret: s}, {alias: x, secret: t}]}]`,
		Path:         "spec.domains[0].passwordMap[1]",
		Message:      `Duplicate value: {"alias":"x"}`,
		ChartMessage: `spec.domains[0].passwordMap[1].alias: "x" is used twice`,
	},
	"volumes have different paths": {
		Accepted:     `storage: [{type: ephemeral, path: /a}, {type: persistent, path: /a/b, size: 5Gi}]`,
		Refused:      `storage: [{type: ephemeral, path: /a}, {type: persistent, path: /a, size: 5Gi}]`,
		Path:         "spec.storage[1]",
		Message:      `Duplicate value: {"path":"/a"}`,
		ChartMessage: `spec.storage[1].path: "/a" is used twice`,
	},
	"persistent storage has a size": {
		Accepted:     `storage: [{type: ephemeral, path: /a}]`,
		Refused:      `storage: [{type: persistent, path: /a}]`,
		Path:         "spec.storage[0].size",
		Message:      "size is required when type is persistent",
		ChartMessage: "spec.storage[0].size: required for persistent storage",
	},
	"a request does not exceed its limit": {
		Accepted:     `resources: {requests: {memory: 8Gi}, limits: {memory: 8Gi}}`,
		Refused:      `resources: {requests: {memory: 9Gi}, limits: {memory: 8Gi}}`,
		Path:         "spec.resources.requests.memory",
		Message:      "requests.memory must not exceed limits.memory",
		ChartMessage: "spec.resources.requests.memory: 9Gi exceeds the limit 8Gi",
	},
	"a request for the node's disk does not exceed its limit": {
		Accepted:     `resources: {requests: {ephemeral-storage: 2Gi}, limits: {ephemeral-storage: 2Gi}}`,
		Refused:      `resources: {requests: {ephemeral-storage: 3Gi}, limits: {ephemeral-storage: 2Gi}}`,
		Path:         "spec.resources.requests.ephemeral-storage",
		Message:      "requests.ephemeral-storage must not exceed limits.ephemeral-storage",
		ChartMessage: "spec.resources.requests.ephemeral-storage: 3Gi exceeds the limit 2Gi",
	},
	"manual updates have a partition": {
		Accepted:     `updateStrategy: {mode: manual, partition: 0}`,
		Refused:      `updateStrategy: {mode: manual}`,
		Path:         "spec.updateStrategy.partition",
		Message:      "partition is required when mode is manual",
		ChartMessage: "spec.updateStrategy.partition: required with mode manual",
	},
	"horizontal scaling has bounds": {
		Accepted:     `podAutoScaling: {method: HPA, hpa: {minReplicas: 1, maxReplicas: 2}}`,
		Refused:      `podAutoScaling: {method: HPA}`,
		Path:         "spec.podAutoScaling.hpa",
		Message:      "hpa is required when method is HPA",
		ChartMessage: "spec.podAutoScaling.hpa.maxReplicas: required with method HPA",
	},
	"horizontal scaling has room": {
		Accepted:     `podAutoScaling: {method: HPA, hpa: {minReplicas: 3, maxReplicas: 4}}`,
		Refused:      `podAutoScaling: {method: HPA, hpa: {minReplicas: 3, maxReplicas: 3}}`,
		Path:         "spec.podAutoScaling.hpa.maxReplicas",
		Message:      "maxReplicas must be greater than minReplicas",
		ChartMessage: "spec.podAutoScaling.hpa.maxReplicas: must be greater than minReplicas",
	},
}

const (
	channels       = "10.0-cd, 10.0-lts, 10.5-cd, 10.5-lts, 10.6-cd, 10.6-lts, 11.0-sc2"
	unknownVersion = "Invalid value: must be an exact version such as 10.6.0.1 or one of the channels " + channels
	specialBuild   = "Invalid value: is a special build, for which there is no public image: " +
		"name its image in spec.image, or write "
)

// InWebhook are the rules that the webhook checks in Go. Message is the complete message.
var InWebhook = map[string]Rule{
	"a channel is known": {
		Accepted: `version: 10.5-lts`,
		Refused:  `version: 12.0-lts`,
		Path:     "spec.version",
		Message:  unknownVersion,
		ChartMessage: `spec.version: "12.0-lts" is neither an exact version such as 10.6.0.1 nor a known channel (` +
			channels + ")",
	},
	"an exact version has four numbers": {
		Accepted:     `version: 12.1.2.3`,
		Refused:      `version: 10.6.0`,
		Path:         "spec.version",
		Message:      unknownVersion,
		ChartMessage: `spec.version: "10.6.0"`,
	},
	"an exact version may have a service release": {
		Accepted:     `version: 12.1.2.3sr1`,
		Refused:      `version: 10.6.0.1-rc1`,
		Path:         "spec.version",
		Message:      unknownVersion,
		ChartMessage: `spec.version: "10.6.0.1-rc1"`,
	},
	"an exact version may have a fifth number": {
		Accepted:     `version: 12.1.2.3.4`,
		Refused:      `version: 12.1.2.3.`,
		Path:         "spec.version",
		Message:      unknownVersion,
		ChartMessage: `spec.version: "12.1.2.3."`,
	},
	"an exact version begins with a number": {
		Accepted:     `version: 12.10.20.30`,
		Refused:      `version: v12.1.2.3`,
		Path:         "spec.version",
		Message:      unknownVersion,
		ChartMessage: `spec.version: "v12.1.2.3"`,
	},
	"a service release has a number": {
		Accepted:     `version: 12.1.2.3sr10`,
		Refused:      `version: 12.1.2.3sr`,
		Path:         "spec.version",
		Message:      specialBuild + "12.1.2.3",
		ChartMessage: `spec.version: "12.1.2.3sr"`,
	},
	"an exact version has at most five numbers": {
		Accepted:     `version: 12.1.2.3.40`,
		Refused:      `version: 12.1.2.3.4.5`,
		Path:         "spec.version",
		Message:      specialBuild + "12.1.2.3",
		ChartMessage: `spec.version: "12.1.2.3.4.5"`,
	},
	"a special build has an image": {
		Accepted:     `{version: 10.6.0.6em5, image: registry.example.com/gateway:1}`,
		Refused:      `version: 10.6.0.6em5`,
		Path:         "spec.version",
		Message:      specialBuild + "10.6.0.6",
		ChartMessage: `spec.version: "10.6.0.6em5"`,
	},
	"an image does not excuse any version": {
		Accepted:     `{version: 10.6.0.6.em5, image: registry.example.com/gateway:1}`,
		Refused:      `{version: 10.6.0.6-em5, image: registry.example.com/gateway:1}`,
		Path:         "spec.version",
		Message:      unknownVersion,
		ChartMessage: `spec.version: "10.6.0.6-em5"`,
	},
	"a group is one line": {
		Accepted:     `users: [{name: a, passwordSecret: s, accessLevel: group-defined, group: g}]`,
		Refused:      `users: [{name: a, passwordSecret: s, accessLevel: group-defined, group: "g\nreboot"}]`,
		Path:         "spec.users[0].group",
		Message:      "Invalid value: must not contain control characters: name a user group of the default domain",
		ChartMessage: "spec.users[0].group: must not be empty or contain control characters",
	},
	"horizontal scaling has a target": {
		Accepted: `podAutoScaling: {method: HPA, hpa: {minReplicas: 1, maxReplicas: 2}}`,
		Refused: `podAutoScaling: {method: HPA,
  hpa: {minReplicas: 1, maxReplicas: 2, targetCPUUtilizationPercentage: 0}}`,
		Path:         "spec.podAutoScaling.hpa",
		Message:      "Invalid value: must have a target above 0 for CPU or memory: 0 disables a target",
		ChartMessage: "spec.podAutoScaling.hpa: needs a target above 0 for CPU or memory",
	},
	"a source range has a prefix length": {
		Accepted: exposed("LoadBalancer", "loadBalancerSourceRanges: [192.0.2.1/32, '2001:db8::/32', '::/0']", ""),
		Refused:  exposed("LoadBalancer", "loadBalancerSourceRanges: [192.0.2.1]", ""),
		Path:     "spec.expose.loadBalancerSourceRanges[0]",
		Message: "Invalid value: must be the first address of a network and a prefix length, " +
			"for example 192.0.2.0/24",
		ChartMessage: "spec.expose.loadBalancerSourceRanges[0]: must be a CIDR, for example 192.0.2.0/24",
	},
	"a class is a qualified name": {
		Accepted:     exposed("LoadBalancer", "loadBalancerClass: service.k8s.aws/nlb", ""),
		Refused:      exposed("LoadBalancer", "loadBalancerClass: a/b/c", ""),
		Path:         "spec.expose.loadBalancerClass",
		Message:      "Invalid value: " + qualified,
		ChartMessage: "spec.expose.loadBalancerClass: " + qualified,
	},
	"a node port needs a type with node ports": {
		Accepted:     exposed("LoadBalancer", "", "nodePort: 30080"),
		Refused:      exposed("ClusterIP", "", "nodePort: 30080"),
		Path:         "spec.expose.ports[0].nodePort",
		Message:      "Forbidden: " + needsNodes,
		ChartMessage: "spec.expose.ports[0].nodePort: " + needsNodes,
	},
	"node ports differ": {
		Accepted:     exposed("NodePort", "", "nodePort: 30080}, {name: b, port: 81, nodePort: 30081"),
		Refused:      exposed("NodePort", "", "nodePort: 30080}, {name: b, port: 81, nodePort: 30080"),
		Path:         "spec.expose.ports[1].nodePort",
		Message:      "Invalid value: must differ from the node ports of the other ports",
		ChartMessage: "spec.expose.ports[1].nodePort: must differ from the node ports of the other ports",
	},
	"an application protocol is a qualified name": {
		Accepted:     exposed("ClusterIP", "", "appProtocol: kubernetes.io/h2c"),
		Refused:      exposed("ClusterIP", "", "appProtocol: HTTP 2"),
		Path:         "spec.expose.ports[0].appProtocol",
		Message:      "Invalid value: " + qualified,
		ChartMessage: "spec.expose.ports[0].appProtocol: " + qualified,
	},
	"a skew is positive": {
		Accepted:     spread(constraint(1, "zone", hard, "")),
		Refused:      spread(constraint(0, "zone", hard, "")),
		Path:         "spec.topologySpreadConstraints[0].maxSkew",
		Message:      "Invalid value: must be at least 1: raise it",
		ChartMessage: "spec.topologySpreadConstraints[0].maxSkew: must be at least 1",
	},
	"a topology key is a label's key": {
		Accepted:     spread(constraint(1, "topology.kubernetes.io/zone", hard, "")),
		Refused:      spread(constraint(1, "a zone", hard, "")),
		Path:         "spec.topologySpreadConstraints[0].topologyKey",
		Message:      "Invalid value: " + qualified,
		ChartMessage: "spec.topologySpreadConstraints[0].topologyKey: " + qualified,
	},
	"a constraint has a known action": {
		Accepted:     spread(constraint(1, "zone", soft, "")),
		Refused:      spread(constraint(1, "zone", "Never", "")),
		Path:         "spec.topologySpreadConstraints[0].whenUnsatisfiable",
		Message:      "Invalid value: must be DoNotSchedule or ScheduleAnyway",
		ChartMessage: "spec.topologySpreadConstraints[0].whenUnsatisfiable: must be DoNotSchedule or ScheduleAnyway",
	},
	"constraints differ": {
		Accepted:     spread(constraint(1, "zone", hard, ""), constraint(1, "zone", soft, "")),
		Refused:      spread(constraint(1, "zone", hard, ""), constraint(2, "zone", hard, "")),
		Path:         "spec.topologySpreadConstraints[1]",
		Message:      "Invalid value: " + repeated,
		ChartMessage: "spec.topologySpreadConstraints[1]: " + repeated,
	},
	"a minimum of domains needs a hard constraint": {
		Accepted:     spread(constraint(1, "zone", hard, "minDomains: 2")),
		Refused:      spread(constraint(1, "zone", soft, "minDomains: 2")),
		Path:         "spec.topologySpreadConstraints[0].minDomains",
		Message:      "Forbidden: needs whenUnsatisfiable: DoNotSchedule",
		ChartMessage: "spec.topologySpreadConstraints[0].minDomains: needs whenUnsatisfiable: DoNotSchedule",
	},
	"a key to match is not in the selector": {
		Accepted:     spread(constraint(1, "zone", hard, "matchLabelKeys: [b], labelSelector: {matchLabels: {a: x}}")),
		Refused:      spread(constraint(1, "zone", hard, "matchLabelKeys: [a], labelSelector: {matchLabels: {a: x}}")),
		Path:         "spec.topologySpreadConstraints[0].matchLabelKeys[0]",
		Message:      "Invalid value: " + onlyOnce,
		ChartMessage: "spec.topologySpreadConstraints[0].matchLabelKeys[0]: " + onlyOnce,
	},
	"keys to match differ": {
		Accepted:     spread(constraint(1, "zone", hard, "matchLabelKeys: [a, datapower.ibm.com/service]")),
		Refused:      spread(constraint(1, "zone", hard, "matchLabelKeys: [a, a]")),
		Path:         "spec.topologySpreadConstraints[0].matchLabelKeys[1]",
		Message:      "Invalid value: " + onlyOnce,
		ChartMessage: "spec.topologySpreadConstraints[0].matchLabelKeys[1]: " + onlyOnce,
	},
	"a password's key needs a Secret": inBoth(Rule{
		Accepted: `domains: [{name: a, passwordMap: [{alias: a, key: k, secret: s}]}]`,
		Refused:  `domains: [{name: a, passwordMap: [{alias: a, key: k, generate: true}]}]`,
		Path:     "spec.domains[0].passwordMap[0].key",
		Message:  "Forbidden: " + needsSecret,
	}),
	"a passphrase's key needs a Secret": inBoth(Rule{
		Accepted: `domains: [{name: a, settings: {passphrase: {key: k, secret: s}}}]`,
		Refused:  `domains: [{name: a, settings: {passphrase: {key: k, generate: true}}}]`,
		Path:     "spec.domains[0].settings.passphrase.key",
		Message:  "Forbidden: " + needsSecret,
	}),
	"a container's name is not reserved": inBoth(Rule{
		Accepted: `extraInitContainers: [{name: datapower-logs, image: a}]`,
		Refused:  `extraInitContainers: [{name: restore-wait, image: a}]`,
		Path:     "spec.extraInitContainers[0].name",
		Message:  `Invalid value: the operator reserves "restore-wait": begin the name with another word`,
	}),
	"only a sidecar has probes": inBoth(Rule{
		Accepted: container("startupProbe: {tcpSocket: {port: 1}}, restartPolicy: Always"),
		Refused:  container("startupProbe: {tcpSocket: {port: 1}}"),
		Path:     "spec.extraInitContainers[0].restartPolicy",
		Message:  "Required value: only a sidecar can have probes: set Always, or remove the probes",
	}),
	"a volume has one source": inBoth(Rule{
		Accepted: oneVolume,
		Refused:  `extraVolumes: [{name: a, emptyDir: {}, csi: {driver: a}}]`,
		Path:     "spec.extraVolumes[0]",
		Message: "Invalid value: must have exactly one source: " +
			"set one of 'emptyDir: {}', configMap, secret, csi, downwardAPI, persistentVolumeClaim and projected",
	}),
	"a volume names its ConfigMap": inBoth(Rule{
		Accepted: `extraVolumes: [{name: a, configMap: {name: a}}]`,
		Refused:  `extraVolumes: [{name: a, configMap: {}}]`,
		Path:     "spec.extraVolumes[0].configMap.name",
		Message:  "Required value: name a ConfigMap",
	}),
	"a container mounts only extra volumes": inBoth(Rule{
		Accepted: container("volumeMounts: [{name: a, mountPath: /opt}]"),
		Refused:  container("volumeMounts: [{name: revision, mountPath: /opt}]"),
		Path:     "spec.extraInitContainers[0].volumeMounts[0].name",
		Message:  "Invalid value: " + noVolume,
	}),
	"the gateway mounts only extra volumes": inBoth(Rule{
		Accepted: mounted("/a"),
		Refused:  `extraVolumeMounts: [{name: revision, mountPath: /a}]`,
		Path:     "spec.extraVolumeMounts[0].name",
		Message:  "Invalid value: " + noVolume,
	}),
	"a mount's path is absolute": inBoth(Rule{
		Accepted: mounted("/a/"),
		Refused:  mounted("opt"),
		Path:     "spec.extraVolumeMounts[0].mountPath",
		Message:  "Invalid value: must be an absolute path below / without ':', for example /mnt/keys",
	}),
	"mounts have different paths": inBoth(Rule{
		Accepted: mounted("/a", "/a/b"),
		Refused:  mounted("/a", "/a/"),
		Path:     "spec.extraVolumeMounts[1].mountPath",
		Message:  "Invalid value: is used twice: choose another path",
	}),
	"a mount hides no directory of the operator": inBoth(Rule{
		Accepted: mounted("/usr/local/extras"),
		Refused:  mounted("/tmp/..//usr/local/"),
		Path:     "spec.extraVolumeMounts[0].mountPath",
		Message:  "Invalid value: overlaps the operator's directory /usr/local/extra" + elsewhere,
	}),
	"a mount is outside of the storage": inBoth(Rule{
		Accepted: mounted("/ab") + "storage: [{type: ephemeral, path: /a/}]",
		Refused:  mounted("/a/b") + "storage: [{type: ephemeral, path: /a/}]",
		Path:     "spec.extraVolumeMounts[0].mountPath",
		Message: "Invalid value: overlaps spec.storage[0].path" +
			": choose another path, or move that storage to extraVolumes",
	}),
	"a probe has no host": inBoth(Rule{
		Accepted: container("restartPolicy: Always, livenessProbe: {httpGet: {port: 1}}, startupProbe: null"),
		Refused:  container("restartPolicy: Always, livenessProbe: {httpGet: {port: 1, host: localhost}}"),
		Path:     "spec.extraInitContainers[0].livenessProbe",
		Message:  "Forbidden: the Pod Security Standards allow no host: remove it",
	}),
	"a container leaves the management port to the gateway": inBoth(Rule{
		Accepted: container("ports: [{containerPort: 5554, protocol: UDP}, {containerPort: 1}]"),
		Refused:  container("ports: [{containerPort: 5554}]"),
		Path:     "spec.extraInitContainers[0].ports[0]",
		Message:  "Invalid value: the pod already has a port 5554/TCP: choose another one",
	}),
	"containers have different names": {
		Accepted:     container("}, {name: b, image: a"),
		Refused:      container("}, {name: a, image: a"),
		Path:         "spec.extraInitContainers[1].name",
		Message:      "Invalid value: is used twice: choose another name",
		ChartMessage: `spec.extraInitContainers[1].name: "a" is used twice`,
	},
}
