// SPDX-License-Identifier: Apache-2.0

package claims

import (
	"net/http"
	"net/http/httptest"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	"k8s.io/apimachinery/pkg/api/meta"
	"k8s.io/client-go/rest"
	"sigs.k8s.io/controller-runtime/pkg/cache"
)

// serveClaimsOfProd has no claims in the namespace prod, and refuses all other requests.
func serveClaimsOfProd(w http.ResponseWriter, request *http.Request) {
	if !strings.Contains(request.URL.Path, "/prod/") || request.URL.Query().Has("watch") {
		w.WriteHeader(http.StatusForbidden)
		return
	}
	w.Header().Set("Content-Type", "application/json")
	_, _ = w.Write([]byte(`{"apiVersion": "v1", "kind": "PersistentVolumeClaimList"}`))
}

func TestARealCacheSaysForEachNamespaceWhetherItsClaimsAreListed(t *testing.T) {
	server := httptest.NewServer(http.HandlerFunc(serveClaimsOfProd))
	t.Cleanup(server.Close)
	mapper := meta.NewDefaultRESTMapper(nil)
	mapper.Add(claimGVK, meta.RESTScopeNamespace)
	mapper.Add(claimGVK.GroupVersion().WithKind(claimGVK.Kind+"List"), meta.RESTScopeNamespace)
	cached, err := cache.New(&rest.Config{Host: server.URL}, cache.Options{
		Mapper: mapper, DefaultNamespaces: map[string]cache.Config{"prod": {}, "denied": {}},
	})
	require.NoError(t, err)
	go func() { _ = cached.Start(t.Context()) }()
	require.True(t, cached.WaitForCacheSync(t.Context()))

	r := New(cached, nil, nil, nil, nil)
	_, err = r.claims(t.Context(), "prod") // This read waits for the list.
	require.NoError(t, err)
	assert.True(t, r.isListed(t.Context(), "prod"))
	assert.False(t, r.isListed(t.Context(), "denied"))
}
