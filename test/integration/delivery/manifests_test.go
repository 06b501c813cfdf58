//go:build slow

// Package delivery_test checks the text of what users install: the manifests and the chart of config/. It needs no
// cluster. The tests in test/weekly/clusters/delivery install both on a real API server.
package delivery_test

import (
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"sigs.k8s.io/yaml"

	"github.com/datapower-operator/datapower-operator/test/lib/env"
	"github.com/datapower-operator/datapower-operator/test/lib/manifests"
)

const (
	repository = "../../.."
	system     = manifests.Namespace
)

func deployment(t *testing.T, all []*unstructured.Unstructured) *appsv1.Deployment {
	t.Helper()
	at := slices.IndexFunc(all, func(o *unstructured.Unstructured) bool { return o.GetKind() == "Deployment" })
	require.GreaterOrEqual(t, at, 0, "a Deployment")
	return manifests.As[appsv1.Deployment](t, all[at])
}

func TestNoRoleHasAWildcard(t *testing.T) {
	all := manifests.Built(t, "default")
	for _, rule := range manifests.RulesOf(t, all, func(*unstructured.Unstructured) bool { return true }) {
		for _, words := range [][]string{
			rule.APIGroups, rule.Resources, rule.Verbs, rule.ResourceNames, rule.NonResourceURLs,
		} {
			assert.NotContains(t, strings.Join(words, " "), "*")
		}
		assert.NotContains(t, rule.Verbs, "escalate")
		assert.NotContains(t, rule.Verbs, "bind")
		assert.NotContains(t, rule.Verbs, "impersonate")
	}
}

// The tests of exposed APIs run the helm-operator with this role.
func TestTheOperatorHasTheRightsThatExposedAPIsNeed(t *testing.T) {
	held := manifests.Rights(manifests.RulesOf(t, manifests.Built(t, "default"), manifests.IsOperatorsRole))
	text, err := os.ReadFile(filepath.Join(repository, "cmd", "helm-operator", "testdata", "role-exposedapi.yaml"))
	require.NoError(t, err)
	rules := manifests.RulesOf(t, env.Objects(t, string(text)), manifests.IsOperatorsRole)
	for wanted := range manifests.Rights(rules) {
		assert.True(t, held[wanted], "it needs %s", wanted)
	}
}

func TestEachModeWatchesWhatItMayWorkOn(t *testing.T) {
	for overlay, want := range map[string]struct{ watched, bound string }{
		"default":                     {"", "the cluster"},
		"install-modes/own-namespace": {"datapower-system", "datapower-system"},
		"install-modes/namespaces":    {"team-a,team-b", "team-a,team-b"},
	} {
		t.Run(overlay, func(t *testing.T) {
			all := manifests.Built(t, overlay)
			for _, container := range deployment(t, all).Spec.Template.Spec.Containers {
				at := slices.IndexFunc(container.Env, func(e corev1.EnvVar) bool { return e.Name == "WATCH_NAMESPACE" })
				require.GreaterOrEqual(t, at, 0)
				assert.Equal(t, want.watched, container.Env[at].Value, container.Name)
			}
			var bound []string
			for _, object := range all {
				role, _, _ := unstructured.NestedString(object.Object, "roleRef", "name")
				switch {
				case role != "datapower-system.datapower-operator-watched":
				case object.GetKind() == "ClusterRoleBinding":
					bound = append(bound, "the cluster")
				default:
					bound = append(bound, object.GetNamespace())
				}
			}
			assert.Equal(t, want.bound, strings.Join(bound, ","))
		})
	}
}

// printed is what hack/manifests.sh makes of settings.
func printed(t *testing.T, settings ...string) []*unstructured.Unstructured {
	t.Helper()
	bin := os.Getenv("DATAPOWER_CLUSTER_BIN")
	if bin == "" {
		t.Fatal("DATAPOWER_CLUSTER_BIN is not set: there is no kubectl")
	}
	cmd := exec.Command(filepath.Join(repository, "hack", "manifests.sh"))
	cmd.Env = append(append(os.Environ(), "KUBECTL="+filepath.Join(bin, "kubectl")), settings...)
	cmd.Stderr = os.Stderr
	text, err := cmd.Output()
	require.NoError(t, err)
	return env.Objects(t, string(text))
}

func TestOneSettingGivesEachMode(t *testing.T) {
	for overlay, setting := range map[string]string{
		"default": "", "install-modes/own-namespace": "datapower-system", "install-modes/namespaces": "team-a,team-b",
	} {
		assert.ElementsMatch(t, manifests.Lines(t, manifests.Built(t, overlay)),
			manifests.Lines(t, printed(t, "WATCH_NAMESPACE="+setting)), overlay)
	}
}

func TestUndeployAndTheManualsCommandDeleteEverythingButTheNamespace(t *testing.T) {
	original, folder := filepath.Join(os.Getenv("DATAPOWER_CLUSTER_BIN"), "kubectl"), t.TempDir()
	// This kubectl writes what it would delete into a file.
	kubectl := "#!/bin/sh\ncase $1 in config) echo context ;; delete) cat >" + folder + "/deleted ;; " +
		"*) exec " + original + ` "$@" ;; esac`
	require.NoError(t, os.WriteFile(filepath.Join(folder, "kubectl"), []byte(kubectl), 0o700))
	inManual := regexp.MustCompile(`(?m)^hack/manifests.sh.*kubectl delete.*$`).
		FindString(env.ReadFile(t, filepath.Join(repository, "docs/install.md")))
	require.NotEmpty(t, inManual)
	isNamespace := func(u *unstructured.Unstructured) bool { return u.GetKind() == "Namespace" }
	for _, settings := range [][]string{nil, {"NAMESPACE=team", "WATCH_NAMESPACE=team,other"}} {
		installed := printed(t, settings...)
		require.True(t, slices.ContainsFunc(installed, isNamespace))
		want := manifests.Lines(t, slices.DeleteFunc(installed, isNamespace))
		for _, command := range []string{"hack/deploy.sh undeploy", inManual} {
			cmd := exec.Command("sh", "-c", command)
			cmd.Dir = repository
			cmd.Env = append([]string{"PATH=" + folder + ":" + os.Getenv("PATH"), "KUBECONFIG=none"}, settings...)
			output, err := cmd.CombinedOutput()
			require.NoError(t, err, string(output))
			deleted := env.Objects(t, env.ReadFile(t, filepath.Join(folder, "deleted")))
			assert.ElementsMatch(t, want, manifests.Lines(t, deleted), command)
		}
	}
}

func TestAnotherNamespaceIsMeantEverywhere(t *testing.T) {
	all := printed(t, "NAMESPACE=gateways-operator", "WATCH_NAMESPACE=team-a",
		"IMAGE=registry:5000/dp@sha256:"+strings.Repeat("a", 64))
	assert.NotContains(t, strings.Join(manifests.Lines(t, all), ""), system)
	for _, container := range deployment(t, all).Spec.Template.Spec.Containers {
		assert.Equal(t, "registry:5000/dp@sha256:"+strings.Repeat("a", 64), container.Image)
	}
	var names []string
	for _, object := range all {
		if object.GetNamespace() == "" {
			names = append(names, object.GetName())
		}
	}
	assert.Contains(t, names, "gateways-operator.datapower-operator",
		"cluster-scoped objects of two operators have two names")
}

func TestTheUsersNamesStayAsTheyAre(t *testing.T) {
	all := printed(t, "NAMESPACE=edge", "WATCH_NAMESPACE=datapower-system-a", "IMAGE=registry:5000/datapower-system/dp")
	pod := deployment(t, all).Spec.Template.Spec
	assert.Equal(t, "registry:5000/datapower-system/dp:latest", pod.Containers[0].Image)
	assert.Contains(t, strings.Join(manifests.Lines(t, all), ""), `"namespace":"datapower-system-a"`)
}

// `operator-sdk create api` inserts its lines before markers, with the indentation of its own projects.
func TestOperatorSDKCanAddAKind(t *testing.T) {
	for file, c := range map[string]struct{ list, marker, lines string }{
		"config/crd/kustomization.yaml": {"resources", "crdkustomizeresource", "- bases/a.example.com_as.yaml\n"},
		"config/rbac/role.yaml": {
			"rules", "rules", "- apiGroups:\n  - a.example.com\n  resources:\n  - as\n  verbs:\n  - get\n",
		},
		"watches.yaml": {
			"", "watch", "- group: a.example.com\n  version: v1\n  kind: A\n  chart: helm-charts/a\n",
		},
	} {
		text, err := os.ReadFile(filepath.Join(repository, file))
		require.NoError(t, err)
		length := func(text string) int {
			var content any
			require.NoError(t, yaml.Unmarshal([]byte(text), &content), file)
			if fields, is := content.(map[string]any); is {
				content = fields[c.list]
			}
			return len(content.([]any))
		}
		marker := "#+kubebuilder:scaffold:" + c.marker
		assert.Equal(t, length(string(text))+1, length(strings.Replace(string(text), marker, c.lines+marker, 1)), file)
	}
}

func TestNoBundleIsBuiltWithoutARegistry(t *testing.T) {
	cmd := exec.Command(filepath.Join(repository, "hack", "images.sh"), "0.1.0", t.TempDir())
	cmd.Env = []string{"PATH=" + os.Getenv("PATH")}
	text, err := cmd.CombinedOutput()
	require.Error(t, err)
	assert.Contains(t, string(text), "REGISTRY: the registry that the images will be pushed to")
}
