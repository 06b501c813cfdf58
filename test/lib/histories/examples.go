// SPDX-License-Identifier: Apache-2.0

package histories

// Example is a correct change of one field of the spec. It must fit every other example, and every [Shape] for
// which [Generate] draws it.
type Example struct {
	// Value is YAML that is merged into the field. The entries of a list are appended.
	Value string
	// KeepsPods means that the change leaves the pod template as it is.
	KeepsPods bool
	// Immutable means that the API server refuses the change, so only the shape can set the field.
	Immutable bool
	// Needs is the manifest of an object that the value names.
	Needs string
	// With is YAML with other fields of the spec that the value needs. It is merged in the same edit.
	With string
}

// The pull Secrets that the pods of a history can have.
const (
	// DefaultPullSecret is in the ServiceAccount that the operator creates.
	DefaultPullSecret = "ibm-entitlement-key"
	// AccountPullSecret is in the ServiceAccount of the example for serviceAccountName.
	AccountPullSecret = "of-the-account"
	// SpecPullSecret is the example for imagePullSecrets. It takes precedence over those of a ServiceAccount.
	SpecPullSecret = "mirror"
)

// GreeterPort is the port of a listener that never moves. The requests of the rollout gate go to that port.
const GreeterPort = 9000

// syncedSecret has the passwords of several examples.
const syncedSecret = "{apiVersion: v1, kind: Secret, metadata: {name: synced}, " +
	"stringData: {second: of-the-user, ldap: of-the-alias, orders: of-the-domain}}"

// Examples has a change for each field of the spec. The event [Field] carries out one of them.
var Examples = map[string]Example{
	"affinity": {Value: "{podAntiAffinity: {preferredDuringSchedulingIgnoredDuringExecution: " +
		"[{weight: 5, podAffinityTerm: {topologyKey: kubernetes.io/hostname}}]}}"},
	"annotations": {Value: "{example.com/team: edge}"},
	"automountServiceAccountToken": {
		Value: "true",
	},
	"commonMetadata":       {Value: "{labels: {owner: edge}, annotations: {cost-centre: a}}", KeepsPods: true},
	"createServiceBinding": {Value: "always", KeepsPods: true},
	"cryptoMode":           {Value: "permissive"},
	"debug":                {Value: "true"},
	"domains": {
		Value: "[{name: orders, passwordMap: [{alias: ldap, secret: synced, key: ldap}], " +
			"settings: {passphrase: {secret: synced, key: orders}}}]",
		Needs: syncedSecret,
	},
	"env": {Value: "[{name: TZ, value: Europe/Berlin}]"},
	"expose": {
		Value: "{ports: [{name: rest, port: 5554}], " +
			"sessionAffinity: ClientIP, ipFamilyPolicy: PreferDualStack}",
		KeepsPods: true,
	},
	"extraExe": {
		Value: "[tools]", Needs: "{apiVersion: v1, kind: ConfigMap, metadata: {name: tools}, data: {tool: 'true'}}",
	},
	"extraInitContainers": {
		Value: "[{name: shipper, image: 'example.com/shipper:1', restartPolicy: Always, " +
			"env: [{name: TOKEN, valueFrom: {secretKeyRef: {name: shipper, key: token}}}]}]",
		Needs: "{apiVersion: v1, kind: Secret, metadata: {name: shipper}, stringData: {token: of-the-shipper}}",
	},
	"extraVolumeMounts": {
		Value: "[{name: logs, mountPath: /logs}]", With: "extraVolumes: [{name: logs, emptyDir: {}}]",
	},
	"extraVolumes": {
		Value: "[{name: settings, configMap: {name: settings}}]",
		Needs: "{apiVersion: v1, kind: ConfigMap, metadata: {name: settings}, data: {level: info}}",
	},
	"healthCheck":     {Value: "{probe: {port: 7880}}"},
	"hostAliases":     {Value: "[{ip: 192.0.2.10, hostnames: [backend.example.com]}]"},
	"image":           {Value: "mirror.example.com/datapower:10.6.0.11"},
	"imagePullPolicy": {Value: "Always"},
	"imagePullSecrets": {
		Value: "[" + SpecPullSecret + "]",
		Needs: "{apiVersion: v1, kind: Secret, metadata: {name: " + SpecPullSecret + "}, " +
			"type: kubernetes.io/dockerconfigjson, stringData: {.dockerconfigjson: '{}'}}",
	},
	"initCmds":      {Value: "['true']"},
	"jaegerTracing": {Value: "{samplingType: const}", KeepsPods: true},
	"labels":        {Value: "{team: edge}"},
	"license":       {Value: "{use: developers}"},
	"lifecycle":     {Value: "{preStop: {exec: {command: [sleep, '10']}}}"},
	"livenessProbe": {Value: "{periodSeconds: 7}"},
	"nodeSelector":  {Value: "{kubernetes.io/arch: amd64}"},
	"odTracing": {KeepsPods: true, Value: "{enabled: false, imageAgent: agent, imageCollector: collector, " +
		"imagePullPolicy: Always, odTracingDataHostname: data, odTracingRegistrationHostname: registration}"},
	"peering":             {Value: "[{name: quotas, domain: shop}]"},
	"podAutoScaling":      {Value: "{method: HPA, hpa: {minReplicas: 1, maxReplicas: 4}}", KeepsPods: true},
	"podManagementPolicy": {Value: "OrderedReady", KeepsPods: true, Immutable: true},
	"priorityClassName": {
		Value: "gateways",
		Needs: "{apiVersion: scheduling.k8s.io/v1, kind: PriorityClass, metadata: {name: gateways}, value: 0}",
	},
	"rbm":                     {Value: "{passwordHashAlgorithm: sha256}"},
	"readinessProbe":          {Value: "{periodSeconds: 7}"},
	"readinessTimeoutSeconds": {Value: "600", KeepsPods: true},
	"replicas":                {Value: "3", KeepsPods: true},
	"resources":               {Value: "{requests: {cpu: 500m}}"},
	// In a service without the gate, this example switches the gate on. [Version.Gated] shows that.
	"rolloutGate": {KeepsPods: true, Value: "{timeoutSeconds: 7, requests: " +
		"[{name: example, port: 9000, method: POST, body: hi, headers: [{name: Accept, value: text/plain}]}]}"},
	"runAsRoot": {Value: "true"},

	"readOnlyRootFilesystem": {Value: "false", KeepsPods: true},
	"serviceAccountName": {
		Value: "gateways",
		Needs: "{apiVersion: v1, kind: ServiceAccount, metadata: {name: gateways}, " +
			"imagePullSecrets: [{name: " + AccountPullSecret + "}]}",
	},
	"snmp":                          {Value: "{config: {port: 1161}}"},
	"storage":                       {Value: "[{type: ephemeral, path: /scratch}]"},
	"terminationGracePeriodSeconds": {Value: "45"},
	"tolerations":                   {Value: "[{key: gateways, operator: Exists}]"},
	"topologySpreadConstraints": {
		Value: "[{maxSkew: 1, topologyKey: kubernetes.io/hostname, whenUnsatisfiable: ScheduleAnyway}]",
	},
	"updateStrategy": {Value: "{rolloutHistoryLimit: 5}", KeepsPods: true},
	"users": {
		Value: "[{name: second, passwordSecret: synced, passwordKey: second, accessLevel: privileged}]",
		Needs: syncedSecret,
	},
	"version": {Value: "10.6.0.11sr1"},
}
