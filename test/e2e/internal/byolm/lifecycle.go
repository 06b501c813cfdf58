//go:build e2e

package byolm

import (
	"fmt"
	"os"
	"path/filepath"
	"slices"
	"strings"

	"github.com/stretchr/testify/require"
	"helm.sh/helm/v3/pkg/chart/loader"
	"helm.sh/helm/v3/pkg/chartutil"
	"helm.sh/helm/v3/pkg/engine"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"

	"github.com/datapower-operator/datapower-operator/test/lib/env"
)

const (
	// lifecycle is OLM's own namespace.
	lifecycle = "olm"
	// source is the CatalogSource.
	source = "catalogsource/e2e"
)

// ApplyIn applies manifests in a namespace as an administrator does. It tries again while the webhooks of pods that
// have just started do not answer.
func (w *Site) ApplyIn(namespace, manifests string) {
	w.Helper()
	w.Until("manifests are applied", func() error {
		_, err := w.At(namespace).TryApply(manifests, "--server-side", "--force-conflicts")
		return err
	})
}

// chart renders OLM's own chart with the images of the node: its definitions, and the rest.
func (w *Site) chart(has Images) (definitions, rest string) {
	w.Helper()
	module := w.Run(filepath.Join("tools", "olm"), "go", "list", "-m", "-f", "{{.Dir}}",
		"github.com/operator-framework/operator-lifecycle-manager")
	chart, err := loader.Load(filepath.Join(module, "deploy", "chart"))
	require.NoError(w, err)
	for _, file := range chart.CRDObjects() {
		definitions += "\n---\n" + string(file.File.Data)
	}
	image := map[string]any{"ref": has.lifecycle, "pullPolicy": "IfNotPresent"}
	values, err := chartutil.ToRenderValues(chart, map[string]any{
		"namespace": lifecycle, "catalog_namespace": lifecycle, "operator_namespace": "operators",
		"olm":     map[string]any{"image": image},
		"catalog": map[string]any{"image": image, "commandArgs": "", "opmImageArgs": "--opmImage=" + has.registry},
		"package": map[string]any{"image": image, "replicaCount": 1},
	}, chartutil.ReleaseOptions{Name: "olm", Namespace: lifecycle}, chartutil.DefaultCapabilities)
	require.NoError(w, err)
	files, err := engine.Render(chart, values)
	require.NoError(w, err)
	var objects []*unstructured.Unstructured
	for name, text := range files {
		if filepath.Ext(name) == ".yaml" && !strings.HasPrefix(filepath.Base(name), "_") {
			objects = append(objects, env.Objects(w, text)...)
		}
	}
	order := []string{"Namespace", "ServiceAccount", "ClusterRole", "ClusterRoleBinding"} // what others need comes first
	rank := func(o *unstructured.Unstructured) int {
		return (slices.Index(order, o.GetKind()) + len(order)) % (len(order) + 1)
	}
	slices.SortStableFunc(objects, func(a, b *unstructured.Unstructured) int { return rank(a) - rank(b) })
	for _, object := range objects {
		if object.GetKind() != "CatalogSource" { // OperatorHub's, which this cluster cannot reach
			text, err := object.MarshalJSON()
			require.NoError(w, err)
			rest += "\n---\n" + string(text)
		}
	}
	return definitions, rest
}

// InstallLifecycleManager installs OLM and waits until it works.
func (w *Site) InstallLifecycleManager(has Images) {
	w.Helper()
	definitions, rest := w.chart(has)
	w.ApplyIn("", definitions)
	w.ApplyIn("", rest)
	for _, name := range []string{"olm-operator", "catalog-operator"} {
		w.At(lifecycle).Says("deployment/"+name, "Available", "True")
	}
	w.At(lifecycle).Becomes("csv/packageserver", ".status.phase", "Succeeded")
}

// RemoveLifecycleManager uninstalls OLM. It deletes OLM's APIService first, because Kubernetes cannot delete a
// namespace while an APIService is unavailable.
func (w *Site) RemoveLifecycleManager(has Images) {
	w.Helper()
	definitions, rest := w.chart(has)
	w.At(lifecycle).Delete("csv/packageserver")
	w.Gone("apiservice/v1.packages.operators.coreos.com")
	for _, manifests := range []string{rest, definitions} {
		_, err := w.TryKubectl(manifests, "delete", "--ignore-not-found", "--filename=-")
		require.NoError(w, err)
	}
}

// Subscribe installs the operator of a catalogue with the file that docs/install.md applies. In the gateways'
// namespace, the operator watches only that one.
func (w *Site) Subscribe(namespace, image string) {
	w.Helper()
	text, err := os.ReadFile(filepath.Join(w.Repository, "config", "olm", "subscription.yaml"))
	require.NoError(w, err)
	shown := "registry.example.com/datapower-operator-catalog:" + w.Version
	require.Contains(w, string(text), shown, "the file must name the chart's appVersion")
	changes := []string{
		shown, image,
		"{name: datapower,", "{name: e2e,", "source: datapower,", "source: e2e,",
	}
	if namespace == Gateways {
		changes = append(changes, Everywhere, Gateways, "spec: {} ", "spec: {targetNamespaces: ["+Gateways+"]} ")
	}
	w.ApplyIn("", strings.NewReplacer(changes...).Replace(string(text)))
}

// Catalogue points the CatalogSource to another image, and waits until it serves.
func (w *Site) Catalogue(image string) {
	w.Helper()
	w.At(lifecycle).Patch(source, fmt.Sprintf(`{"spec":{"image":%q}}`, image))
	w.Until("the catalogue serves", func() error {
		pods := w.At(lifecycle).Kubectl("get", "pods", "--selector=olm.catalogSource=e2e",
			`--output=jsonpath={range .items[*]}{.spec.initContainers[*].image} {.status.conditions[?(@.type=="Ready")].status}{"\n"}{end}`)
		state := w.At(lifecycle).Field(source, ".status.connectionState.lastObservedState")
		if strings.Contains(pods, "\n") || !strings.Contains(pods, image) || !strings.HasSuffix(pods, "True") || state != "READY" {
			return fmt.Errorf("its state is %q, with the pods %s", state, pods)
		}
		return nil
	})
}
