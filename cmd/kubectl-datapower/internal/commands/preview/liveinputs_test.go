// SPDX-License-Identifier: Apache-2.0

package preview

import (
	"context"
	"fmt"
	"strings"
	"testing"
	"testing/synctest"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/client/fake"
	"sigs.k8s.io/controller-runtime/pkg/client/interceptor"
	"sigs.k8s.io/yaml"

	"github.com/datapower-operator/datapower-operator/cmd/kubectl-datapower/internal/cli"
	"github.com/datapower-operator/datapower-operator/cmd/kubectl-datapower/internal/cli/chart"
	"github.com/datapower-operator/datapower-operator/helm-operator/kind"
	"github.com/datapower-operator/datapower-operator/helm-operator/reconciler/references"
	. "github.com/datapower-operator/datapower-operator/test/lib/plugintest"
)

func TestTheInputsInTheClusterAreReadSideBySideAndOnlyOnce(t *testing.T) {
	const rounds = 5
	slowGet := func(
		ctx context.Context, c client.WithWatch, key client.ObjectKey, into client.Object, _ ...client.GetOption,
	) error {
		time.Sleep(time.Second)
		return c.Get(ctx, key, into)
	}
	builder := fake.NewClientBuilder().WithInterceptorFuncs(interceptor.Funcs{Get: slowGet})
	var names []string
	for i := range rounds*cli.MaxParallelReads - 1 { // The last input is the absent Secret of the user.
		names = append(names, fmt.Sprint("c", i))
		builder.WithObjects(&corev1.ConfigMap{
			ObjectMeta: metav1.ObjectMeta{Namespace: "prod", Name: names[i]}, Data: map[string]string{"a": names[i]},
		})
	}
	loaded, err := chart.Load("", chart.Site{})
	require.NoError(t, err)
	service := &unstructured.Unstructured{}
	domains := "  domains: [{name: a, dpApp: {local: [" + strings.Join(names, ", ") + "]}}]"
	require.NoError(t, yaml.Unmarshal([]byte(PlainService+domains), service))
	service.SetNamespace("prod")
	cluster := overlay{cluster: builder.Build()}

	synctest.Test(t, func(t *testing.T) {
		begin := time.Now()
		objects := Previewer{Chart: loaded}.withLiveInputs(t.Context(), Change{resource: service}, cluster)
		reader := references.NewReader(objects, objects)
		for _, name := range names {
			ref := kind.Reference{GroupVersionKind: corev1.SchemeGroupVersion.WithKind("ConfigMap"), Name: name}
			content, err := reader.Content(t.Context(), ref, "prod")
			require.NoError(t, err)
			assert.Equal(t, len("a"+name), content.Size)
		}
		assert.Equal(t, rounds*time.Second, time.Since(begin))
	})
}
