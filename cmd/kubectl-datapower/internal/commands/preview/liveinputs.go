// SPDX-License-Identifier: Apache-2.0

package preview

import (
	"context"
	"slices"
	"sync/atomic"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/datapower-operator/datapower-operator/api/datapower/v1beta3"
	"github.com/datapower-operator/datapower-operator/cmd/kubectl-datapower/internal/cli"
	"github.com/datapower-operator/datapower-operator/cmd/kubectl-datapower/internal/project/manifest"
	"github.com/datapower-operator/datapower-operator/internal/service/revision"
)

// withLiveInputs reads the inputs of a service that the files lack, several at a time, because the operator's code
// reads one after the other. That code finds the results in a cache, and reports the errors.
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
	objects.cluster = &serviceCache{Client: objects.cluster}
	_, _ = cli.ReadEach(refs, func(ref v1beta3.Reference) (any, error) {
		live := &unstructured.Unstructured{}
		live.SetGroupVersionKind(corev1.SchemeGroupVersion.WithKind(ref.Kind))
		key := client.ObjectKey{Namespace: service.Namespace, Name: ref.Name}
		if err := objects.cluster.Get(ctx, key, live); err != nil {
			return nil, client.IgnoreNotFound(err)
		}
		return nil, revision.InputSize{Bytes: int(total.Add(sizeOf(live)))}.Check() // This bounds the memory.
	})
	return objects
}

func sizeOf(input *unstructured.Unstructured) (size int64) {
	data, _ := manifest.Data(input) // The API server stores only valid data.
	for _, content := range data {
		size += int64(len(content))
	}
	return size
}
