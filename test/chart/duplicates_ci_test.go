// SPDX-License-Identifier: Apache-2.0

//go:build slow

package chart_test

import (
	"fmt"
	"os"
	"path/filepath"
	"regexp"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	apiextensionsv1 "k8s.io/apiextensions-apiserver/pkg/apis/apiextensions/v1"
	"k8s.io/apimachinery/pkg/runtime"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/datapower-operator/datapower-operator/api/datapower/v1beta3"
	"github.com/datapower-operator/datapower-operator/internal/config"
	"github.com/datapower-operator/datapower-operator/webhooks/admission/validation"
)

// duplicated has, for every list of the spec that the operator reads, a list with the same entry twice. The lists within
// affinity, probes, lifecycle and selectors go to Kubernetes as they are, and Kubernetes merges none of them by a key.
var duplicated = map[string]string{
	"users":                   `users: [{name: a, passwordSecret: a, accessLevel: privileged}, {name: a, passwordSecret: a, accessLevel: privileged}]`,
	"domains":                 `domains: [{name: a}, {name: a}]`,
	"domains[].certs":         `domains: [{name: a, certs: [{certType: usrcerts, secret: a}, {certType: usrcerts, secret: a}]}]`,
	"domains[].dpApp.config":  `domains: [{name: a, dpApp: {config: [a, a]}}]`,
	"domains[].dpApp.local":   `domains: [{name: a, dpApp: {local: [a, a]}}]`,
	"domains[].passwordMap":   `domains: [{name: a, passwordMap: [{alias: a, secret: a}, {alias: a, secret: a}]}]`,
	"env":                     `env: [{name: A, value: a}, {name: A, value: a}]`,
	"expose.ports":            `expose: {ports: [{name: a, port: 1}, {name: a, port: 1}]}`,
	"extraExe":                `extraExe: [a, a]`,
	"hostAliases":             `hostAliases: [{ip: 192.0.2.1, hostnames: [a]}, {ip: 192.0.2.1, hostnames: [a]}]`,
	"hostAliases[].hostnames": `hostAliases: [{ip: 192.0.2.1, hostnames: [a, a]}]`,
	"imagePullSecrets":        `imagePullSecrets: [a, b, a]`,
	"initCmds":                `initCmds: ["true", "true"]`,
	"peering":                 `peering: [{name: a, domain: default}, {name: a, domain: default}]`,
	"rolloutGate.ignore":      `rolloutGate: {ignore: [{name: a}, {name: a}]}`,
	"rolloutGate.requests":    `rolloutGate: {requests: [{name: a, port: 1}, {name: a, port: 1}]}`,
	"storage":                 `storage: [{type: ephemeral, path: /a}, {type: ephemeral, path: /a}]`,
	"tolerations":             `tolerations: [{key: a, operator: Exists}, {key: a, operator: Exists}]`,

	"rolloutGate.requests[].headers": `rolloutGate: {requests: [{name: a, port: 1,
  headers: [{name: a, value: a}, {name: a, value: a}]}]}`,
	"expose.loadBalancerSourceRanges": `expose: {type: LoadBalancer, ports: [{name: a, port: 1}],
  loadBalancerSourceRanges: [192.0.2.0/24, 192.0.2.0/24]}`,
	"expose.ports[].route.hostnames": `expose: {ports: [{name: a, port: 1,
  route: {parentRefs: [{name: a}], hostnames: [a, a]}}]}`,
	"expose.ports[].route.parentRefs": `expose: {ports: [{name: a, port: 1,
  route: {parentRefs: [{name: a}, {name: a}]}}]}`,
	"topologySpreadConstraints": `topologySpreadConstraints: [
  {maxSkew: 1, topologyKey: a, whenUnsatisfiable: DoNotSchedule},
  {maxSkew: 1, topologyKey: a, whenUnsatisfiable: DoNotSchedule}]`,
	"topologySpreadConstraints[].matchLabelKeys": `topologySpreadConstraints: [
  {maxSkew: 1, topologyKey: a, whenUnsatisfiable: DoNotSchedule, matchLabelKeys: [a, a]}]`,

	"extraInitContainers":           `extraInitContainers: [{name: a, image: a}, {name: a, image: a}]`,
	"extraInitContainers[].args":    `extraInitContainers: [{name: a, image: a, args: [a, a]}]`,
	"extraInitContainers[].command": `extraInitContainers: [{name: a, image: a, command: [a, a]}]`,
	"extraInitContainers[].env":     `extraInitContainers: [{name: a, image: a, env: [{name: A}, {name: A}]}]`,
	"extraInitContainers[].ports": `extraInitContainers: [{name: a, image: a,
  ports: [{containerPort: 1}, {containerPort: 1, protocol: TCP}]}]`,
	"extraInitContainers[].volumeMounts": `extraInitContainers: [{name: a, image: a,
  volumeMounts: [{name: a, mountPath: /a}, {name: a, mountPath: /a}]}]`,
	"extraVolumes":      `extraVolumes: [{name: a, emptyDir: {}}, {name: a, emptyDir: {}}]`,
	"extraVolumeMounts": `extraVolumeMounts: [{name: a, mountPath: /a}, {name: a, mountPath: /a}]`,
}

// passedOnLists begin the paths of the lists that duplicated leaves out.
var passedOnLists = regexp.MustCompile(`^(affinity|lifecycle|livenessProbe|readinessProbe|storage\[\]\.selector|` +
	`extraInitContainers\[\]\.\w+Probe|extraVolumes\[\]|` +
	`jaegerTracing|topologySpreadConstraints\[\]\.labelSelector)\.`)

func duplicatesAreRefusedOrNoObstacle(t *testing.T, server client.Client) {
	for _, path := range lists("", specSchema(t)) {
		if !passedOnLists.MatchString(path) {
			assert.Contains(t, duplicated, path)
		}
	}
	text, err := os.ReadFile(filepath.Join(chartFolder, "values.yaml"))
	require.NoError(t, err)
	known, err := config.ParseCatalogue(text)
	require.NoError(t, err)
	makeNamespaces(t, server, render(t, values(t, minimal)))
	for path, duplicates := range duplicated {
		t.Run(path, func(t *testing.T) {
			service := &v1beta3.DataPowerService{}
			service.Name = releaseName
			spec := values(t, minimal, duplicates)
			require.NoError(t, runtime.DefaultUnstructuredConverter.FromUnstructured(spec, &service.Spec))
			if refused, _ := validation.Stored(service, known); len(refused) > 0 {
				name := path[strings.LastIndex(path, ".")+1:]
				assert.Contains(t, refused.ToAggregate().Error(), fmt.Sprintf("%s[1]", name))
				return
			}
			for _, object := range render(t, spec).objects {
				assert.NoError(t, apply(t, server, object, client.DryRunAll), object.GetKind())
			}
		})
	}
}

// lists are the paths of the lists of a schema.
func lists(path string, schema apiextensionsv1.JSONSchemaProps) []string {
	var found []string
	if schema.Items != nil && schema.Items.Schema != nil {
		found = append([]string{path}, lists(path+"[]", *schema.Items.Schema)...)
	}
	for name, field := range schema.Properties {
		found = append(found, lists(strings.TrimPrefix(path+"."+name, "."), field)...)
	}
	return found
}
