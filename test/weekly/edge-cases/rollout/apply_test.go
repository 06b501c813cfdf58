//go:build slow

package rollout_test

import (
	"context"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/types"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/client/interceptor"

	"github.com/datapower-operator/datapower-operator/helm-operator/apply"
	"github.com/datapower-operator/datapower-operator/test/lib/env"
)

// written applies the ConfigMap "rendered" with a text.
func written(s *env.Env, text string) (apply.Writer, *unstructured.Unstructured) {
	s.Helper()
	writer := apply.Writer{Client: s.Kube, Owner: apply.OwnerOf(s.There("serviceaccount/default"))}
	object := env.Objects(s, "{apiVersion: v1, kind: ConfigMap, metadata: {name: rendered}}")[0]
	object.Object["data"] = map[string]any{"text": text}
	_, err := writer.Write(s.Context(), object, false)
	require.NoError(s, err)
	return writer, object
}

func TestALostRaceIsNoRefusal(t *testing.T) {
	t.Parallel()
	s := shared.In(t, "race")
	writer, object := written(s, "a")
	for _, other := range []string{`{"metadata":{"labels":{"a":"b"}}}`, `{"data":{"added":null}}`} {
		s.Kubectl("patch", "configmap/rendered", `--patch={"data":{"added":"by hand"}}`)
		writer.Client = interceptor.NewClient(env.Client(t, s.Config), interceptor.Funcs{
			Patch: func(ctx context.Context, c client.WithWatch, o client.Object, p client.Patch, opts ...client.PatchOption) error {
				if p.Type() == types.JSONPatchType {
					s.Patch("configmap/rendered", other)
				}
				return c.Patch(ctx, o, p, opts...)
			},
		})
		_, err := writer.Write(t.Context(), object, true)
		require.Error(t, err, other)
		assert.False(t, apply.Refused(err), "%s: %v", other, err)
	}
}

func TestCharactersThatYAMLMisreadsAreApplied(t *testing.T) {
	t.Parallel()
	const text = "a\u0085b\u007f\u009f\ufffe\uffff\ufeff\u2028ä"
	s := shared.In(t, "characters")
	written(s, text)
	assert.Equal(t, text, s.Field("configmap/rendered", ".data.text"))
}
