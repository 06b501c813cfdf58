// SPDX-License-Identifier: Apache-2.0

package fieldclass_test

import (
	"testing"

	"github.com/stretchr/testify/assert"

	"github.com/datapower-operator/datapower-operator/internal/service/fieldclass"
)

// restarts has changes that restart the gateways, for each field of the spec. It also has the changes of chart values
// that only the files of a revision contain.
var restarts = map[string][]string{
	"affinity":                     {"affinity: {}"},
	"annotations":                  {"annotations: {contact: a}"},
	"automountServiceAccountToken": {"automountServiceAccountToken: true"},
	"cryptoMode":                   {"cryptoMode: fips-140-3-l1"},
	"debug":                        {"debug: true"},
	"domains":                      {"domains: [{name: shop}]"},
	"env":                          {"env: [{name: TZ, value: UTC}]"},
	"extraExe":                     {"extraExe: [tools]"},
	"extraInitContainers":          {"extraInitContainers: [{name: prepare, image: prepare}]"},
	"extraVolumeMounts":            {"extraVolumeMounts: [{name: scratch, mountPath: /scratch}]"},
	"extraVolumes":                 {"extraVolumes: [{name: scratch, emptyDir: {medium: Memory}}]"},
	"healthCheck": {
		"healthCheck: {watchdog: {enabled: true}, logLevel: debug}",
		"healthCheck: {watchdog: {enabled: true}, probe: {port: 8888}}",
		"healthCheck: {watchdog: {enabled: true, softTimeoutSeconds: 30}}",
		"healthCheck: {watchdog: {enabled: false}}",
	},
	"hostAliases":      {"hostAliases: [{ip: 192.0.2.1, hostnames: [backend]}]"},
	"image":            {"image: example.com/gateway:1"},
	"imagePullPolicy":  {"imagePullPolicy: Always"},
	"imagePullSecrets": {"imagePullSecrets: [pull]"},
	"initCmds":         {"initCmds: [echo one]"},
	"labels":           {"labels: {team: a}"},
	"license":          {"license: {accept: true, license: L-EYGU-PVGRBC, use: production}"},
	"lifecycle":        {"lifecycle: {preStop: {exec: {command: [sleep, '1']}}}"},
	"livenessProbe":    {"livenessProbe: {periodSeconds: 7}"},
	"nodeSelector":     {"nodeSelector: {pool: a}"},
	"peering": {
		"peering: [{name: quotas, domain: default}]", "peering: [{name: sessions, domain: default, port: 17000}]",
		"peering: [{name: sessions, domain: default, tlsSecret: peers}]",
	},
	"podAutoScaling":                {"podAutoScaling: {method: VPA, vpa: {maxAllowedCPU: '8'}}"},
	"priorityClassName":             {"priorityClassName: high"},
	"rbm":                           {"rbm: {passwordHashAlgorithm: sha256}"},
	"readinessProbe":                {"readinessProbe: {periodSeconds: 7}"},
	"resources":                     {"resources: {limits: {memory: 9Gi}}"},
	"runAsRoot":                     {"runAsRoot: true"},
	"serviceAccountName":            {"serviceAccountName: gateways"},
	"snmp":                          {"snmp: {config: {port: 1162}}", "snmp: {exporter: {enabled: true}}"},
	"storage":                       {"storage: [{path: /scratch2, type: ephemeral}]"},
	"terminationGracePeriodSeconds": {"terminationGracePeriodSeconds: 120"},
	"tolerations":                   {"tolerations: [{key: gateways, operator: Exists}]"},
	"topologySpreadConstraints": {
		"topologySpreadConstraints: [{maxSkew: 1, topologyKey: zone, whenUnsatisfiable: DoNotSchedule}]",
	},
	"users":   {"users: [{name: admin, passwordSecret: other, accessLevel: privileged}]"},
	"version": {"version: 10.6.0.9sr2"},

	"defaults":            {"defaults: {healthCheck: {logLevel: debug}}", "defaults: {snmp: {port: 1162}}"},
	"healthCheckListener": {"healthCheckListener: false"},
	"snmpAgent":           {"snmpAgent: {community: other}"},
}

// Without the operator, the chart gets no revision. A reviewer must still see each restart in the output of Helm.
func TestEachRestartChangesThePodTemplateWithoutARevision(t *testing.T) {
	spec := map[string]any{}
	for field := range fieldclass.Spec {
		spec[field] = true
	}
	for field := range fieldclass.PodFields(spec) {
		assert.Contains(t, restarts, field, "add a change of %s to restarts", field)
	}

	// Some changes have an effect only together with these fields.
	const base = `
extraVolumes: [{name: scratch, emptyDir: {}}]
healthCheck: {watchdog: {enabled: true}}
snmp: {exporter: {enabled: false}}
`
	before := podTemplate(t, base)
	for _, changes := range restarts {
		for _, change := range changes {
			assert.NotEqual(t, before, podTemplate(t, base+change), change)
		}
	}
}
