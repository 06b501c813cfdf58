// SPDX-License-Identifier: Apache-2.0

package plantruth

import (
	"maps"
	"math/rand/v2"
	"slices"
	"strings"

	"github.com/datapower-operator/datapower-operator/test/gateway/config"
	"github.com/datapower-operator/datapower-operator/test/lib/env"
	"github.com/datapower-operator/datapower-operator/test/lib/rollouttest"
)

// removed is the choice that leaves a field out of the file.
const removed = "null"

// drawnSettings has the choices for each field of the spec, file, Secret and chart value. The first choice is valid.
var drawnSettings = map[string][]string{
	"replicas": {"2", "1", "3", removed},
	"env": {
		removed, "[{name: TZ, value: UTC}]", "[{name: A, valueFrom: {secretKeyRef: {name: token, key: a}}}]",
	},
	"labels":         {removed, "{team: a}"},
	"commonMetadata": {removed, "{labels: {team: b}}"},
	"expose": {
		"{ports: [{name: web, port: 8080, ingress: {host: a.example.com}}]}",
		"{ports: [{name: http, port: 8080, ingress: {host: a.example.com}}]}",
		"{ports: [{name: web, port: 8080, ingress: {host: b.example.com}}]}",
		"{ports: [{name: web, port: 8080}]}", "{ports: [{name: web, port: 80, targetPort: 8080}]}", removed,
		"{ports: [{name: web, port: 8080}], sessionAffinity: ClientIP, ipFamilyPolicy: PreferDualStack}",
	},
	"automountServiceAccountToken": {removed, "true", "false"},
	"extraInitContainers": {
		removed, "[]", "[{name: agent, image: agent}]",
		"[{name: agent, image: agent, restartPolicy: Always, " +
			"env: [{name: A, valueFrom: {secretKeyRef: {name: token, key: a}}}]}]",
	},
	"extraVolumes": {
		"[{name: own, emptyDir: {}}]", "[{name: own, secret: {secretName: token}}]",
		"[{name: own, configMap: {name: shop}}]", removed,
	},
	"extraVolumeMounts": {removed, "[{name: own, mountPath: /own}]", "[{name: own, mountPath: /opt}]"},
	"domains": {
		"[{name: shop, dpApp: {config: [shop]}}]",
		"[{name: shop, dpApp: {config: [shop]}, passwordMap: [{alias: a, secret: token, key: a}]}]",
	},
	"updateStrategy":      {"{mode: automatic}", "{mode: automatic, maxSurge: 1}"},
	"rolloutGate":         {removed, "{timeoutSeconds: 90}", "{timeoutSeconds: 60}"},
	"resources":           {"{requests: {cpu: 500m}}", "{requests: {cpu: '0.5'}}", "{requests: {cpu: 600m}}"},
	"tolerations":         {removed, "[]", "[{key: a, operator: Exists}]"},
	"podManagementPolicy": {"Parallel", "OrderedReady"},
	"version":             {"10.6-lts", "10.6.0.11", "11.0.0.3"},
	"annotation": {
		"", "helm.sdk.operatorframework.io/ignore-drift: 'StatefulSet:/spec/replicas'",
		"datapower.ibm.com/stop: 'true'", "datapower.ibm.com/hibernate: 'true'",
	},
	"file": {
		"", "# a comment\n", "# another comment\n", "<<<<<<< HEAD\n=======\n>>>>>>> other\n",
	},
	"secret": {"{a: b25l}", "{a: dHdv}", "{a: b25l, unused: eA==}", "{b: b25l}"},
	"values": {
		"{}", "{annotations: {site: a}}", "{catalogue: {listOlderVersions: false}}",
		"{registries: {nonproduction: mirror.example.com/dp}}", "{podDisruptionBudget: {enabled: false}}",
		"{extraInitContainers: [{name: shipper, image: shipper, restartPolicy: Always}]}",
	},
}

// A name that is repeated in one of these lists is drawn more often.
var (
	drawnInputs = []string{"file", "file", "file", "secret", "values"}
	drawnFields = []string{
		"replicas", "replicas", "replicas", "expose", "expose", "expose", "updateStrategy", "updateStrategy", "env",
		"labels", "commonMetadata", "rolloutGate", "resources", "tolerations", "podManagementPolicy", "version",
		"automountServiceAccountToken", "extraInitContainers", "extraVolumes", "extraVolumeMounts", "domains",
	}
)

// drawnPatches are changes of the spec that bypass the files.
var drawnPatches = []string{
	`{"spec":{"replicas":1}}`, `{"spec":{"labels":{"patched":"a"}}}`,
	`{"spec":{"env":[{"name":"PATCHED","value":"a"}]}}`,
}

// drawnService has the index of the present choice for each of the drawnSettings.
type drawnService map[string]int

func (d drawnService) choice(name string) string { return drawnSettings[name][d[name]] }

// manifests has the inputs before the service, as the output of Kustomize does.
func (d drawnService) manifests() string { return d.inputs() + "\n---\n" + d.service() }

// service returns the manifest of the DataPowerService.
func (d drawnService) service() string {
	var spec []string
	for _, name := range drawnFields {
		spec = append(spec, name+": "+d.choice(name))
	}
	isRemoved := func(line string) bool { return strings.HasSuffix(line, ": "+removed) }
	service := strings.Join(slices.DeleteFunc(strings.Split(env.Service("gw", spec...), "\n"), isRemoved), "\n")
	return strings.Replace(service, "\nmetadata:\n", "\nmetadata:\n  annotations: {"+d.choice("annotation")+"}\n", 1)
}

// inputs returns the manifests of the Secret and the ConfigMap.
func (d drawnService) inputs() string {
	secret := "{apiVersion: v1, kind: Secret, metadata: {name: token}, data: " + d.choice("secret") + "}"
	file := rollouttest.ConfigMap("shop", config.WebService("web", 8080)+d.choice("file"))
	return strings.Join([]string{"", secret, file}, "\n---\n")
}

func (d drawnService) isStopped() bool { return strings.HasSuffix(d.choice("annotation"), "'true'") }

// edited returns the service with other choices for up to two settings, and describes the edit. A stopped service is
// always started again.
func (d drawnService) edited(random *rand.Rand) (next drawnService, edits []string) {
	next = maps.Clone(d)
	if d.isStopped() {
		next["annotation"] = 0
		return next, []string{"start"}
	}
	field := oneOf(random, drawnFields)
	input := oneOf(random, drawnInputs)
	names := oneOf(random, [][]string{
		{}, {"annotation"}, {input}, {field}, {field}, {field}, {field, input}, {field, input}, {field, input},
		{field, oneOf(random, drawnFields)},
	})
	for _, name := range names {
		choices := len(drawnSettings[name])
		next[name] = (d[name] + 1 + random.IntN(choices-1)) % choices
		edits = append(edits, name+": "+d.choice(name)+" to "+next.choice(name))
	}
	return next, edits
}

func oneOf[T any](random *rand.Rand, choices []T) T { return choices[random.IntN(len(choices))] }
