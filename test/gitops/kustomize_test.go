// Package gitops_test tests config/gitops with the tools that read it: Kustomize, and the interpreter of Argo CD.
package gitops_test

import (
	"fmt"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	"sigs.k8s.io/kustomize/api/krusty"
	"sigs.k8s.io/kustomize/kyaml/filesys"
	"sigs.k8s.io/yaml"

	"github.com/datapower-operator/datapower-operator/api/datapower/v1beta2"
	"github.com/datapower-operator/datapower-operator/api/datapower/v1beta3"
	"github.com/datapower-operator/datapower-operator/internal/rollout/gaterequest"
)

const root = "../.."

// build writes a kustomization with generators for these Secrets and ConfigMaps, and returns the objects of two manifests after it.
func build(t *testing.T, manifests []string, names map[string][]string) (*v1beta3.DataPowerService, *v1beta2.DataPowerMonitor) {
	t.Helper()
	dir := t.TempDir()
	component, err := filepath.Abs(filepath.Join(root, "config/gitops"))
	require.NoError(t, err)
	component, err = filepath.Rel(dir, component)
	require.NoError(t, err)
	text := "components: [" + component + "]\nresources:\n"
	for i, manifest := range manifests {
		content, err := os.ReadFile(filepath.Join(root, "api/datapower/testdata", manifest))
		require.NoError(t, err)
		require.NoError(t, os.WriteFile(filepath.Join(dir, fmt.Sprintf("%d.yaml", i)), content, 0o600))
		text += fmt.Sprintf("  - %d.yaml\n", i)
	}
	for kind, generated := range names {
		text += strings.ToLower(kind[:1]) + kind[1:] + "Generator:\n"
		for _, name := range generated {
			text += fmt.Sprintf("  - {name: %s, namespace: gateways, literals: [key=value]}\n", name)
		}
	}
	require.NoError(t, os.WriteFile(filepath.Join(dir, "kustomization.yaml"), []byte(text), 0o600))
	built, err := krusty.MakeKustomizer(krusty.MakeDefaultOptions()).Run(filesys.MakeFsOnDisk(), dir)
	require.NoError(t, err, text)
	service, monitor := &v1beta3.DataPowerService{}, &v1beta2.DataPowerMonitor{}
	for _, resource := range built.Resources() {
		content, err := resource.AsYAML()
		require.NoError(t, err)
		switch resource.GetKind() {
		case "DataPowerService":
			require.NoError(t, yaml.Unmarshal(content, service))
		case "DataPowerMonitor":
			require.NoError(t, yaml.Unmarshal(content, monitor))
		}
	}
	return service, monitor
}

func TestKustomizeRenamesEveryReferenceOfAServiceAndItsMonitor(t *testing.T) {
	manifests := []string{"datapowerservice-v1beta3.yaml", "datapowermonitor-v1beta2.yaml"}
	before, monitor := build(t, manifests, nil)
	references := v1beta3.References(before)
	require.Greater(t, len(references), 10)
	names := map[string][]string{"Secret": {"pull", "store-login", monitor.Spec.RestManagement.TLS.SecretName}}
	for _, ref := range references {
		names[ref.Kind] = append(names[ref.Kind], ref.Name)
	}
	ofRequests := gaterequest.SecretNames(before.Spec.RolloutGate.Requests)
	require.Len(t, ofRequests, 3)
	names["Secret"] = append(names["Secret"], ofRequests...)
	after, monitor := build(t, manifests, names)
	assert.Regexp(t, "^store-login-", after.Spec.ExtraVolumes[3].CSI.NodePublishSecretRef.Name)
	for _, name := range gaterequest.SecretNames(after.Spec.RolloutGate.Requests) {
		assert.NotContains(t, ofRequests, name)
	}
	renamed := v1beta3.References(after)
	require.Len(t, renamed, len(references))
	for i, ref := range references {
		assert.Regexp(t, "^"+ref.Name+"-[a-z0-9]{10}$", renamed[i].Name, ref.Path)
	}
	assert.NotContains(t, after.Spec.ImagePullSecrets, "pull")
	assert.NotEqual(t, names["Secret"][1], monitor.Spec.RestManagement.TLS.SecretName)
}
