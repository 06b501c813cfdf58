package claims

import (
	"context"
	"fmt"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	corev1 "k8s.io/api/core/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/util/validation/field"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/client/interceptor"
	"sigs.k8s.io/yaml"
)

// sizedPVC returns a bound PVC of the path /a. The numbers are in GiB.
func sizedPVC(t *testing.T, request, capacity int) *corev1.PersistentVolumeClaim {
	t.Helper()
	claim := pvc("storage-a-gw-0")
	fields := "{spec: {resources: {requests: {storage: %dGi}}}, status: {phase: Bound, capacity: {storage: %dGi}}}"
	require.NoError(t, yaml.Unmarshal(fmt.Appendf(nil, fields, request, capacity), claim))
	return claim
}

// resizeTo reconciles a service whose path /a has this size in GiB. It returns the warnings afterwards.
func (e *env) resizeTo(size int) string {
	e.Helper()
	cr := resource(func(cr *unstructured.Unstructured) {
		spec := fmt.Appendf(nil, "spec: {storage: [{type: persistent, path: /a, size: %dGi}]}", size)
		require.NoError(e, yaml.Unmarshal(spec, &cr.Object))
	})
	sizes, err := e.Compare(e.Context(), cr, 1)
	require.NoError(e, err)
	require.NoError(e, e.Expand(e.Context(), sizes))
	sizes, err = e.Compare(e.Context(), cr, 1)
	require.NoError(e, err)
	return strings.Join(sizes.Warnings, "\n")
}

func TestARequestFollowsTheSizeExactlyIfTheSizeExceedsTheCapacity(t *testing.T) {
	const capacity = 2
	for request := 1; request <= 4; request++ {
		for size := 1; size <= 4; size++ {
			claim := sizedPVC(t, request, capacity)
			e := newEnv(t, nil, claim)
			warning := e.resizeTo(size)

			want := request
			if size > capacity {
				want = size
			}
			require.NoError(t, e.kube.Get(t.Context(), client.ObjectKeyFromObject(claim), claim))
			title := fmt.Sprintf("request %d, size %d", request, size)
			assert.Equal(t, fmt.Sprint(want, "Gi"), claim.Spec.Resources.Requests.Storage().String(), title)
			matches := request <= size && size <= capacity
			assert.Equal(t, matches, warning == "", "%s: %s", title, warning)
		}
	}
}

func TestTheAdviceNamesASizeThatKubernetesAccepts(t *testing.T) {
	pending, unlabelled := sizedPVC(t, 900, 0), sizedPVC(t, 900, 2)
	pending.Status.Phase, unlabelled.Labels = corev1.ClaimPending, nil
	for title, test := range map[string]struct {
		claim  *corev1.PersistentVolumeClaim
		size   int
		advice string
	}{
		"the volume has grown":     {sizedPVC(t, 5, 5), 2, "shrink a volume: set the size in spec.storage to 5Gi"},
		"the size is the capacity": {sizedPVC(t, 900, 2), 2, "set the size in spec.storage to more than 2Gi"},
		"the size is below it":     {sizedPVC(t, 900, 2), 1, "set the size in spec.storage to more than 2Gi"},
		"the PVC has no volume":    {pending, 20, "if it stays Pending, replace it"},
		"the PVC is made by hand":  {unlabelled, 20, "not 20Gi: change its request, or give it the label"},
	} {
		t.Run(title, func(t *testing.T) {
			e := newEnv(t, nil, test.claim)
			assert.Contains(t, e.resizeTo(test.size), test.advice)
			assert.Empty(t, e.requests)
		})
	}
}

func TestALowerRequestThatKubernetesRefusesIsExplainedAndNotRepeatedAtOnce(t *testing.T) {
	e, patches := newEnv(t, nil, sizedPVC(t, 900, 2)), 0
	e.writer = interceptor.NewClient(e.kube.(client.WithWatch), interceptor.Funcs{
		Patch: func(context.Context, client.WithWatch, client.Object, client.Patch, ...client.PatchOption) error {
			patches++
			path := field.NewPath("spec", "resources", "requests", "storage")
			return apierrors.NewInvalid(claimGVK.GroupKind(), "storage-a-gw-0",
				field.ErrorList{field.Forbidden(path, "field can not be less than previous value")})
		},
	})
	for range 2 {
		warning := e.resizeTo(20)
		assert.Contains(t, warning, "cannot lower its request from 900Gi to 20Gi")
		assert.Contains(t, warning, "less than previous value")
		assert.Contains(t, warning, "before Kubernetes 1.32, replace the PVC")
		assert.NotContains(t, warning, "allowVolumeExpansion")
	}
	assert.Equal(t, 1, patches)
}
