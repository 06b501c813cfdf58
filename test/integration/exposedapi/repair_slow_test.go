//go:build slow

package exposedapi_test

import (
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/watch"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/datapower-operator/datapower-operator/test/env"
)

// Clients find an API by the URL in its status. So the URL must stay while the operator recreates a deleted route.
// Each deletion follows a status write at once, because the deletion must arrive during a reconcile.
func TestTheURLStaysWhileADeletedRouteIsRecreated(t *testing.T) {
	const deletions = 100
	t.Parallel()
	s := open(t, shared, "recreated")
	s.gateway()
	s.service("prodcatapi")
	s.api("catalog", path)

	api := s.Get("exposedapi/catalog")
	apis := &unstructured.UnstructuredList{}
	apis.SetGroupVersionKind(api.GroupVersionKind())
	changes, err := s.Kube.Watch(t.Context(), apis, &client.ListOptions{
		Namespace: s.Namespace,
		Raw:       &metav1.ListOptions{ResourceVersion: api.GetResourceVersion(), TimeoutSeconds: new(int64(300))},
	})
	require.NoError(t, err)
	defer changes.Stop()

	const routeUID = ".status.apiStatus.uid"
	for deletion := range deletions {
		deleted := env.Field(api, routeUID)
		s.Delete("virtualservice/catalog")
		for env.Field(api, routeUID) == deleted {
			api = nextVersion(t, changes)
			require.Equal(t, "https://203.0.113.10"+path, env.Field(api, url), "deletion %d", deletion)
			assert.Regexp(t, "^True Routed", env.Condition(api, "Routed"))
		}
	}
}

// nextVersion waits for the next change of the watched object.
func nextVersion(t *testing.T, changes watch.Interface) *unstructured.Unstructured {
	t.Helper()
	object, isObject := (<-changes.ResultChan()).Object.(*unstructured.Unstructured)
	require.True(t, isObject, "the watch has ended before the operator recreated the route")
	return object
}
