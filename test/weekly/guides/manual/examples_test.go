// SPDX-License-Identifier: Apache-2.0

//go:build slow

package manual_test

import (
	"path/filepath"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	"sigs.k8s.io/yaml"

	"github.com/datapower-operator/datapower-operator/test/gateway"
	"github.com/datapower-operator/datapower-operator/test/lib/env"
	"github.com/datapower-operator/datapower-operator/test/lib/guide"
)

func TestExamplesAreAdmittedWithoutWarningAndBoot(t *testing.T) {
	e, root := shared.With(t), env.File(t)
	e.InstallGatewayAPI("httproutes", "tlsroutes", "backendtlspolicies")
	basics := guide.Basics(e) + env.Shown(t, "docs/concepts.md", "management.yaml") + "---\n"
	try := func(name string, example func(*env.Env) string) {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			s := e.In(t, "example-"+strings.ToLower(strings.ReplaceAll(name, ".", "-")))
			s.Kubectl("create", "secret", "generic", "ibm-entitlement-key")
			for _, service := range apply(s, example(s)) {
				boots(s, service)
			}
		})
	}
	for name, text := range guide.Texts(t) {
		yamlBlocks := strings.Join(guide.YAMLBlock.FindAllString(text, -1), "")
		if !strings.Contains(yamlBlocks, "\napiVersion:") {
			continue
		}
		try(name, func(s *env.Env) (shown string) {
			if name != "README.md" && strings.Contains(text, "kind: DataPowerService") {
				s.Apply(basics + guide.Inputs(s, "docs/guides/"+name))
			}
			for _, block := range guide.YAMLBlock.FindAllStringSubmatch(text, -1) {
				shown += block[1] + "---\n"
			}
			return shown
		})
	}
	samples, err := filepath.Glob(filepath.Join(root, "config/samples/service-*.yaml"))
	require.NoError(t, err)
	require.NotEmpty(t, samples)
	for _, path := range samples {
		try(filepath.Base(path), func(s *env.Env) string { return guide.SamplePasswords(s) + env.ReadFile(s, path) })
	}
	try("other-samples", func(s *env.Env) string {
		s.Apply(basics)
		current := env.ReadFile(s, filepath.Join(root, "config/samples/olm/service.yaml"))
		return env.ReadFile(s, filepath.Join(root, "config/samples/monitor.yaml")) + "---\n" + current + "---\n" +
			s.Kubectl("kustomize", filepath.Join(root, "config/samples/exposedapi"))
	})
}

// apply creates what gateways need, and returns the names of the services. Other objects get a dry run: they may name
// other hosts.
func apply(s *env.Env, manifests string) (services []string) {
	s.Helper()
	byDryRun := map[string]string{}
	for _, object := range env.Objects(s, manifests) {
		dryRun := "none"
		switch object.GetKind() {
		case "", "Application": // These are Helm values, and the example that make test-argocd applies.
			continue
		case "DataPowerService":
			services = append(services, object.GetName())
		case "ConfigMap", "Secret", "DataPowerMonitor":
		default:
			dryRun = "server"
		}
		object.SetNamespace("")
		text, err := yaml.Marshal(object.Object)
		require.NoError(s, err)
		byDryRun[dryRun] += string(text) + "---\n"
	}
	for dryRun, text := range byDryRun {
		s.Apply(text, "--warnings-as-errors", "--dry-run="+dryRun)
	}
	return services
}

func boots(s *env.Env, service string) {
	s.Helper()
	s.Ready(service)
	var first *gateway.Instance
	s.Eventually("the gateway starts", func() bool {
		first = fleet.Instance(s.Namespace, service+"-0")
		return first != nil
	})
	assert.Empty(s, first.Config().Errors)
	assert.Empty(s, first.Config().Unchecked, "add these commands to the simulator, from a public record")
	assert.Empty(s, first.Config().Down())
	for route := range strings.FieldsSeq(s.Kubectl("get", "httproutes,tlsroutes", "--output=name")) {
		s.AnswerRoute(route, "True", "Accepted")
	}
	s.Says("dp/"+service, "Warning", "False")
}
