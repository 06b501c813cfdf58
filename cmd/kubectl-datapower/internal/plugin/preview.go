// SPDX-License-Identifier: Apache-2.0

package plugin

import (
	"cmp"
	"context"
	"encoding/json"
	"fmt"
	"io"
	"regexp"

	corev1 "k8s.io/api/core/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/labels"
	utiljson "k8s.io/apimachinery/pkg/util/json"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/datapower-operator/datapower-operator/api/datapower/v1beta3"
	"github.com/datapower-operator/datapower-operator/cmd/kubectl-datapower/internal/chart"
	"github.com/datapower-operator/datapower-operator/cmd/kubectl-datapower/internal/manifest"
	"github.com/datapower-operator/datapower-operator/helm-operator/datapowerservice"
	"github.com/datapower-operator/datapower-operator/helm-operator/reconciler/discovery"
	"github.com/datapower-operator/datapower-operator/helm-operator/reconciler/references"
)

// fieldManager is the plugin's name in dry runs.
const fieldManager = "kubectl-datapower"

// previewer computes what the operator would do if the files were applied. Without clients it asks no cluster.
type previewer struct {
	Clients
	chart    *chart.Chart
	files    []manifest.Object
	warnings io.Writer
}

// change is a service before and after, and what the chart makes of it.
type change struct {
	live    *unstructured.Unstructured // nil for a new service
	service *unstructured.Unstructured
	objects []*unstructured.Unstructured
}

func (p previewer) preview(ctx context.Context, written *unstructured.Unstructured) (c change, err error) {
	if c.service, err = p.chart.Convert(written); err != nil {
		return c, err
	}
	c.service.SetNamespace(cmp.Or(written.GetNamespace(), p.Namespace))
	var cluster chart.Cluster
	if p.Objects != nil {
		if c, err = p.dryRun(ctx, c.service); err != nil {
			return c, err
		}
		reader := filesFirst{p.Objects, p.files}
		cluster.Values, err = datapowerservice.NewValues(p.chart.Service).Values(ctx, c.service, references.NewReader(reader, reader))
		if err == nil && c.live == nil {
			cluster.Values, err = withoutHashes(cluster.Values)
		}
		if err != nil {
			return c, fmt.Errorf("DataPowerService %s cannot be rendered: %w", client.ObjectKeyFromObject(c.service), err)
		}
		if cluster.Capabilities, err = discovery.NewCapabilities(p.Discovery).Get(); err != nil {
			return c, fmt.Errorf("discover the APIs of the cluster: %w", err)
		}
	}
	c.objects, err = p.chart.Render(c.service, cluster)
	return c, err
}

// dryRun returns the service as the API server would store it: validated and with defaults.
func (p previewer) dryRun(ctx context.Context, service *unstructured.Unstructured) (change, error) {
	key, live := client.ObjectKeyFromObject(service), &unstructured.Unstructured{}
	live.SetGroupVersionKind(chart.Kind)
	err := p.Objects.Get(ctx, key, live)
	switch {
	case apierrors.IsNotFound(err):
		live, service = nil, plain(service)
		err = p.Objects.Apply(ctx, client.ApplyConfigurationFromUnstructured(service), client.DryRunAll,
			client.FieldOwner(fieldManager))
		service.SetUID("") // a dry run returns a random one
	case err != nil:
		return change{}, fmt.Errorf("read DataPowerService %s: %w", key, err)
	default:
		// Server-side apply would keep what the file no longer has, because another field manager owns it.
		service = replaced(live, service)
		err = p.Objects.Patch(ctx, service, client.MergeFrom(live), client.DryRunAll,
			client.FieldValidation(metav1.FieldValidationStrict))
	}
	if err != nil {
		return change{}, fmt.Errorf("the API server refuses DataPowerService %s: %w", key, err)
	}
	return change{live: live, service: service}, nil
}

// replaced returns the live service with the spec of the file. Replicas and annotations that others set stay.
func replaced(live, file *unstructured.Unstructured) *unstructured.Unstructured {
	out := live.DeepCopy()
	out.Object["spec"] = file.Object["spec"]
	var applied v1beta3.DataPowerService
	annotations := live.GetAnnotations()
	_ = json.Unmarshal([]byte(annotations[corev1.LastAppliedConfigAnnotation]), &applied) // absent after server-side apply
	for name := range applied.Annotations {
		delete(annotations, name)
	}
	out.SetAnnotations(labels.Merge(annotations, file.GetAnnotations()))
	out.SetLabels(labels.Merge(live.GetLabels(), file.GetLabels()))
	if spec, ok := out.Object["spec"].(map[string]any); ok && spec["replicas"] == nil && applied.Spec.Replicas == nil {
		spec["replicas"], _, _ = unstructured.NestedFieldCopy(live.Object, "spec", "replicas")
	}
	return out
}

// hashInJSON matches a hash at the end of a value.
var hashInJSON = regexp.MustCompile(`\b[0-9a-f]{16}"[,\]}]`)

// withoutHashes numbers the hashes of content. A new service has no key for them yet, so they would let readers test passwords.
func withoutHashes(values map[string]any) (map[string]any, error) {
	data, err := json.Marshal(values)
	if err != nil {
		return nil, err
	}
	count := 0
	data = hashInJSON.ReplaceAllFunc(data, func(match []byte) []byte {
		count++
		return fmt.Appendf(nil, "%016d%s", count, match[16:])
	})
	var out map[string]any
	err = utiljson.Unmarshal(data, &out)
	return out, err
}

// filesFirst reads ConfigMaps and Secrets from the files, and everything else from the cluster.
type filesFirst struct {
	client.Client
	files []manifest.Object
}

func (f filesFirst) Get(ctx context.Context, key client.ObjectKey, into client.Object, options ...client.GetOption) error {
	kind, err := f.GroupVersionKindFor(into)
	if err != nil {
		return err
	}
	object, found := manifest.Find(f.files, kind.Kind, key.Namespace, key.Name)
	if !found || kind.Kind != v1beta3.KindSecret && kind.Kind != v1beta3.KindConfigMap || object.Object["sops"] != nil {
		return f.Client.Get(ctx, key, into, options...)
	}
	data, err := manifest.Data(object.Unstructured)
	if err != nil {
		return err
	}
	stored := object.DeepCopy()
	if kind.Kind == v1beta3.KindSecret {
		stored.Object["data"] = data // with stringData
	}
	binary, _ := stored.Object["binaryData"].(map[string]any)
	for name := range binary {
		binary[name] = data[name] // kustomize wraps base64, which would change the hash
	}
	raw, err := json.Marshal(stored.Object)
	if err != nil {
		return err
	}
	return json.Unmarshal(raw, into)
}
