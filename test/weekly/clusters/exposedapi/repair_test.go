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

	"github.com/datapower-operator/datapower-operator/test/lib/env"
)

// Clients find an API by the URL in its status. So the URL must stay while the operator recreates a deleted route.
// Each deletion follows a status write at once, because the deletion must arrive during a reconcile.
func TestTheURLStaysWhileADeletedRouteIsRecreated(t *testing.T) {
	const deletions = 50
	t.Parallel()
	s := openRouted(t, "recreated")

	api := s.Get("exposedapi/catalog")
	changes := s.watch(api)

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

// The operator may not have cached a route that is deleted right after its creation.
func TestADeletedRouteIsRecreatedWhileTheSpecIsInvalid(t *testing.T) {
	const deletions = 20
	t.Parallel()
	s := openRouted(t, "recreated-invalid")
	s.Patch("exposedapi/catalog", `{"spec":{"port":80800}}`)
	s.Says("exposedapi/catalog", "Routed", "False NotDeployed")

	route := s.Get("virtualservice/catalog")
	changes := s.watch(route)
	for range deletions {
		deleted := route.GetUID()
		s.Delete("virtualservice/catalog")
		for route.GetUID() == deleted {
			route = nextVersion(t, changes)
		}
		assert.Equal(t, "8080", env.Field(route, ".spec.http[0].route[0].destination.port.number"))
	}
}

// openRouted prepares a namespace in which the API catalog has a route and a URL.
func openRouted(t *testing.T, namespace string) *canvas {
	t.Helper()
	s := open(t, shared.With(t), namespace)
	s.gateway()
	s.service("prodcatapi")
	s.api("catalog", path)
	return s
}

// watch returns the changes of an object's kind in the namespace, after the object's version. The watch ends after two
// minutes.
func (s *canvas) watch(object *unstructured.Unstructured) watch.Interface {
	s.Helper()
	list := &unstructured.UnstructuredList{}
	list.SetGroupVersionKind(object.GroupVersionKind())
	changes, err := s.Kube.Watch(s.Context(), list, &client.ListOptions{
		Namespace: s.Namespace,
		Raw:       &metav1.ListOptions{ResourceVersion: object.GetResourceVersion(), TimeoutSeconds: new(int64(120))},
	})
	require.NoError(s, err)
	s.Cleanup(changes.Stop)
	return changes
}

// nextVersion waits for the next change of the watched object.
func nextVersion(t *testing.T, changes watch.Interface) *unstructured.Unstructured {
	t.Helper()
	object, isObject := (<-changes.ResultChan()).Object.(*unstructured.Unstructured)
	require.True(t, isObject, "the watch has ended before the operator recreated the route")
	return object
}
