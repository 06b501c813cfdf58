// SPDX-License-Identifier: Apache-2.0

package preview

import (
	"context"
	"slices"
	"sync/atomic"

	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/datapower-operator/datapower-operator/api/datapower/v1beta3"
	"github.com/datapower-operator/datapower-operator/cmd/kubectl-datapower/internal/cli"
	"github.com/datapower-operator/datapower-operator/cmd/kubectl-datapower/internal/project/manifest"
	"github.com/datapower-operator/datapower-operator/internal/service/revision"
)

// liveInputs is a cluster from which some Secrets and ConfigMaps were read in advance.
type liveInputs struct {
	client.Client
	objects map[fileKey]*unstructured.Unstructured
}

// withLiveInputs reads the inputs of a service that the files lack, several at a time, because the operator's code
// reads one after the other. That code repeats each read that has failed here, and reports the error.
func (p Previewer) withLiveInputs(ctx context.Context, c Change, objects overlay) overlay {
	service, err := p.Chart.Decode(c.resource)
	if err != nil || objects.cluster == nil {
		return objects
	}
	files := map[string]map[string]*unstructured.Unstructured{}
	for _, kind := range []string{v1beta3.KindSecret, v1beta3.KindConfigMap} {
		files[kind] = objects.filesOf(corev1.SchemeGroupVersion.WithKind(kind).GroupKind(), service.Namespace)
	}
	isInFiles := func(ref v1beta3.Reference) bool { return files[ref.Kind][ref.Name] != nil }
	var total atomic.Int64
	refs := slices.DeleteFunc(v1beta3.References(service), isInFiles)
	read, _ := cli.ReadEach(refs, func(ref v1beta3.Reference) (*unstructured.Unstructured, error) {
		live := &unstructured.Unstructured{}
		live.SetGroupVersionKind(corev1.SchemeGroupVersion.WithKind(ref.Kind))
		key := client.ObjectKey{Namespace: service.Namespace, Name: ref.Name}
		if err := objects.cluster.Get(ctx, key, live); err != nil {
			return nil, client.IgnoreNotFound(err)
		}
		return live, revision.InputSize{Bytes: int(total.Add(sizeOf(live)))}.Check() // This bounds the memory.
	})
	cluster := liveInputs{objects.cluster, map[fileKey]*unstructured.Unstructured{}}
	for _, live := range read {
		if live != nil {
			cluster.objects[keyOf(live)] = live
		}
	}
	objects.cluster = cluster
	return objects
}

func sizeOf(input *unstructured.Unstructured) (size int64) {
	data, _ := manifest.Data(input) // The API server stores only valid data.
	for _, content := range data {
		size += int64(len(content))
	}
	return size
}

// Get implements [client.Reader].
func (l liveInputs) Get(ctx context.Context, key client.ObjectKey, into client.Object, opts ...client.GetOption) error {
	live := l.objects[fileKey{into.GetObjectKind().GroupVersionKind().Kind, key.Namespace, key.Name}]
	if live == nil {
		return l.Client.Get(ctx, key, into, opts...)
	}
	switch into := into.(type) {
	case *unstructured.Unstructured:
		live.DeepCopyInto(into)
		return nil
	case *metav1.PartialObjectMetadata:
		return runtime.DefaultUnstructuredConverter.FromUnstructured(live.Object, into)
	}
	return l.Client.Get(ctx, key, into, opts...)
}
