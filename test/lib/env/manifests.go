package env

import (
	"bufio"
	"errors"
	"fmt"
	"io"
	"os"
	"strings"
	"testing"

	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/util/json" // numbers become int64, as from the API server
	yamlreader "k8s.io/apimachinery/pkg/util/yaml"
	"sigs.k8s.io/yaml"
)

// Service is the manifest of a DataPowerService that says as little as it can, after its administrator's Secret <name>-admin. Each
// further text is YAML that adds fields to the spec, or replaces them.
func Service(name string, spec ...string) string {
	return "{apiVersion: v1, kind: Secret, metadata: {name: " + name + "-admin}, stringData: {password: s3cret}}\n---\n" +
		Manifest("datapower.ibm.com/v1beta3", "DataPowerService", name, append([]string{`
license: {accept: true, use: nonproduction, license: L-EYGU-PVGRBC}
version: 10.6-lts
replicas: 1
users: [{name: admin, passwordSecret: ` + name + `-admin, accessLevel: privileged}]`}, spec...)...)
}

// Peered is the manifest of a DataPowerService with three gateways and so many peerings among them: peering-0, peering-1 and so on.
func Peered(name string, peerings int, spec ...string) string {
	var lines strings.Builder
	for i := range peerings {
		// A fleet replaces the marker by the pod's peers, as an init command would.
		fmt.Fprintf(&lines, "gateway-peering \"peering-%d\"\n  local-address eth0_ipv4_1\n  local-port %d\n  monitor-port %d\n"+
			"  enable-ssl off\n# @PEERS@\nexit\n", i, 16380+i, 26380+i)
	}
	return fmt.Sprintf(`
{apiVersion: v1, kind: ConfigMap, metadata: {name: web}, data: {web.cfg: "rest-mgmt\n  admin-state enabled\n  local-address 0.0.0.0 5554\nexit\n"}}
---
{apiVersion: v1, kind: ConfigMap, metadata: {name: peering}, data: {peering.cfg: %q}}
---
`, lines.String()) + Service(name, append([]string{
		"replicas: 3", "domains: [{name: default, dpApp: {config: [web]}}, {name: apiconnect, dpApp: {config: [peering]}}]"}, spec...)...)
}

// Monitor is the manifest of a DataPowerMonitor.
func Monitor(name string, spec ...string) string {
	return Manifest("datapower.ibm.com/v1beta2", "DataPowerMonitor", name, spec...)
}

// ExposedAPI is the manifest of an API of the Service prodcatapi. Further texts add to its spec, or replace fields.
func ExposedAPI(name, path string, spec ...string) string {
	return Manifest("oda.tmforum.org/v1", "ExposedAPI", name, append([]string{
		"{name: catalog, apiType: openapi, implementation: prodcatapi, path: " + path + ", port: 8080}"}, spec...)...)
}

// Manifest is the manifest of any object with a spec. Each text is YAML that adds fields to the spec, or replaces them.
func Manifest(apiVersion, kind, name string, spec ...string) string {
	fields := map[string]any{}
	for _, text := range spec {
		if err := yaml.Unmarshal([]byte(text), &fields); err != nil {
			return err.Error() + "\n" + text // kubectl shows it
		}
	}
	out, err := yaml.Marshal(map[string]any{"apiVersion": apiVersion, "kind": kind, "metadata": map[string]any{"name": name}, "spec": fields})
	if err != nil {
		return err.Error()
	}
	return string(out)
}

// Shown is the YAML that a document shows as a file.
func Shown(t testing.TB, document, file string) string {
	t.Helper()
	text, err := os.ReadFile(File(t, document))
	if err != nil {
		t.Fatal(err)
	}
	_, shown, found := strings.Cut(string(text), "```yaml\n# "+file+"\n")
	if !found {
		t.Fatalf("%s shows no %s", document, file)
	}
	shown, _, _ = strings.Cut(shown, "```")
	return shown
}

// Objects reads the objects of manifests.
func Objects(t testing.TB, manifests string) []*unstructured.Unstructured {
	t.Helper()
	objects, err := decodeAll(manifests)
	if err != nil {
		t.Fatalf("read manifests: %v", err)
	}
	return objects
}

// decodeAll leaves out empty documents.
func decodeAll(manifests string) ([]*unstructured.Unstructured, error) {
	var out []*unstructured.Unstructured
	for reader := yamlreader.NewYAMLReader(bufio.NewReader(strings.NewReader(manifests))); ; {
		document, err := reader.Read()
		if errors.Is(err, io.EOF) {
			return out, nil
		}
		object := &unstructured.Unstructured{}
		content, wrong := yaml.YAMLToJSON(document)
		if err = errors.Join(err, wrong, json.Unmarshal(content, &object.Object)); err != nil {
			return nil, fmt.Errorf("%w\n%s", err, document)
		}
		if len(object.Object) > 0 {
			out = append(out, object)
		}
	}
}
