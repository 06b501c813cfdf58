package guides

import (
	"fmt"
	"os"
	"path/filepath"
	"regexp"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	"sigs.k8s.io/yaml"

	"github.com/datapower-operator/datapower-operator/test/cluster"
	"github.com/datapower-operator/datapower-operator/test/env"
	"github.com/datapower-operator/datapower-operator/test/gateway"
	"github.com/datapower-operator/datapower-operator/test/gateway/config"
	"github.com/datapower-operator/datapower-operator/test/gateway/fleettest"
	"github.com/datapower-operator/datapower-operator/test/internal/guide"
)

func TestExamplesAreAdmittedWithoutWarningAndBoot(t *testing.T) {
	e := env.New(t, cluster.Options{Nodes: 3}, env.File(t, "config/crd/bases"), env.File(t, "config/crd/oda/bases"),
		env.IstioCRDs(t))
	e.InstallGatewayAPI("httproutes", "tlsroutes", "backendtlspolicies")
	fleet := fleettest.Start(t, e.Config, gateway.FleetOptions{})
	e.Kubectl("create", "namespace", "datapower-system")
	e.Start(env.Command{Program: "helm-operator"})
	e.Start(env.Command{Program: "sidecar", Env: env.GatewayProxy(fleet.ProxyURL().String()), Args: []string{
		"--conversion=process", "--webhook-host=127.0.0.1", "--webhook-bind-address=127.0.0.1:0", "--webhook-drain=0",
	}})
	e.Eventually("the webhooks validate", func() bool {
		_, err := e.At("default").TryApply(env.Service("probe", "version: none"), "--dry-run=server")
		return err != nil && strings.Contains(err.Error(), "10.6-lts") // it lists the channels
	})
	basics := guide.Basics(e)
	try := func(name string, example func(*env.Env) string) {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			s := e.In(t, strings.ToLower(strings.ReplaceAll(name, ".", "-")))
			for _, service := range apply(s, example(s)) {
				boots(s, fleet, service)
			}
		})
	}
	for name, text := range guides(t) {
		if !strings.Contains(text, "\napiVersion:") {
			continue
		}
		try(name, func(s *env.Env) (shown string) {
			if name != "README.md" && strings.Contains(text, "kind: DataPowerService") {
				s.Apply(basics + guide.Inputs(s, "docs/guides/"+name))
			}
			if strings.Contains(text, "(domains-and-certificates.md#prepare)") {
				s.Apply(guide.Inputs(s, "docs/guides/domains-and-certificates.md"))
			}
			for _, block := range yamlBlock.FindAllStringSubmatch(text, -1) {
				shown += block[1] + "---\n"
			}
			return shown
		})
	}
	samples, err := filepath.Glob(filepath.Join(root, "config/samples/service-*.yaml"))
	require.NoError(t, err)
	require.NotEmpty(t, samples)
	for _, path := range samples {
		try(filepath.Base(path), func(s *env.Env) string { return read(s, path) })
	}
	try("other-samples", func(s *env.Env) string {
		s.Apply(basics)
		// The bundle's further examples are of deprecated versions, which warn on purpose.
		current, _, _ := strings.Cut(read(s, filepath.Join(root, "config/samples/olm/service.yaml")), "---\n")
		return read(s, filepath.Join(root, "config/samples/monitor.yaml")) + "---\n" + current + "---\n" +
			s.Kubectl("kustomize", filepath.Join(root, "config/samples/exposedapi"))
	})
}

func read(t testing.TB, path string) string {
	t.Helper()
	text, err := os.ReadFile(path)
	require.NoError(t, err)
	return string(text)
}

// apply creates what gateways need, and returns the names of the services. Other objects get a dry run: they may name other hosts.
func apply(s *env.Env, manifests string) (services []string) {
	s.Helper()
	byDryRun := map[string]string{}
	for _, object := range env.Objects(s, manifests) {
		dryRun := "none"
		switch object.GetKind() {
		case "": // Helm values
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

func boots(s *env.Env, fleet *gateway.Fleet, service string) {
	s.Helper()
	s.Ready(service)
	var first *gateway.Instance
	s.Eventually("the gateway starts", func() bool { first = fleet.Instance(s.Namespace, service+"-0"); return first != nil })
	assert.Empty(s, first.Config().Errors)
	assert.Empty(s, first.Config().Unchecked, "add these commands to the simulator, from a public record")
	assert.Empty(s, first.Config().Down())
	for route := range strings.FieldsSeq(s.Kubectl("get", "httproutes,tlsroutes", "--output=name")) {
		s.AnswerRoute(route, "True", "Accepted")
	}
	s.Says("dp/"+service, "Warning", "False")
}

// codeBlock has the language, if any, and the text.
var codeBlock = regexp.MustCompile("(?ms)^ *```(\\w*)\n(.*?)^ *```$")

func TestCommandsInDocumentsAreValid(t *testing.T) {
	paths, err := filepath.Glob(filepath.Join(root, "docs/*.md"))
	require.NoError(t, err)
	texts, found := guides(t), 0
	for _, path := range paths {
		texts[path] = read(t, path)
	}
	isCommands := regexp.MustCompile(`(?m)^ *(exit|statistics)$`)
	for name, text := range texts {
		for _, block := range codeBlock.FindAllStringSubmatch(text, -1) {
			for _, commands := range filesIn(t, block[1], block[2]) {
				if !isCommands.MatchString(commands) {
					continue
				}
				found++
				// The last command fails unless the example ends in the mode that it began in.
				loaded := config.Load(config.Files{config.FolderConfig + "/auto-startup.cfg": fmt.Append(nil, commands, "\nstatistics")})
				assert.Empty(t, loaded.Errors, "%s:\n%s", name, commands)
				assert.Empty(t, loaded.Unchecked, "%s:\n%s", name, commands)
			}
		}
	}
	assert.Positive(t, found)
}

// filesIn returns the text of a plain block, or the files of the ConfigMaps in YAML.
func filesIn(t *testing.T, language, text string) (files []string) {
	if language == "" || language == "text" {
		return []string{text}
	}
	if language != "yaml" || !strings.Contains(text, "kind: ConfigMap") {
		return nil
	}
	for document := range strings.SplitSeq(text, "\n---\n") {
		var object struct{ Data map[string]string }
		require.NoError(t, yaml.Unmarshal([]byte(document), &object))
		for _, file := range object.Data {
			files = append(files, file)
		}
	}
	return files
}
