// SPDX-License-Identifier: Apache-2.0

package manager

import (
	"bytes"
	"fmt"
	"io"
	"net/http"
	"net/http/httptest"
	"strings"
	"sync/atomic"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	"k8s.io/apimachinery/pkg/runtime/schema"
	"k8s.io/client-go/rest"
)

// authorizer is an API server that serves Secrets and Services. It lists rules only for the namespaces with RBAC.
type authorizer struct {
	// failures has a status code for some requests in the form "VERB NAMESPACE/RESOURCE".
	failures           map[string]int
	requests, withRBAC atomic.Int32
}

func (a *authorizer) ServeHTTP(w http.ResponseWriter, r *http.Request) {
	a.requests.Add(1)
	w.Header().Set("Content-Type", "application/json")
	body, _ := io.ReadAll(r.Body)
	object, isObject := strings.CutPrefix(r.URL.Path, "/api/v1/namespaces/")
	verb := "list"
	if r.URL.Query().Has("watch") {
		verb = "watch"
	}
	const review = `{"apiVersion": "authorization.k8s.io/v1", "kind": "SelfSubjectRulesReview",
		"status": {"resourceRules": [%s]}}`
	switch code := a.failures[verb+" "+object]; {
	case code != 0:
		w.WriteHeader(code)
	case isObject:
		if strings.HasPrefix(object, "rbac/") {
			a.withRBAC.Add(1)
		}
		fmt.Fprint(w, `{"apiVersion": "meta.k8s.io/v1", "kind": "PartialObjectMetadataList"}`)
	case bytes.Contains(body, []byte("rbac")):
		fmt.Fprintf(w, review, `{"verbs": ["list", "watch"], "apiGroups": [""], "resources": ["*"]}`)
	case bytes.Contains(body, []byte("named")):
		fmt.Fprintf(w, review, `{"verbs": ["*"], "apiGroups": ["*"], "resources": ["*"], "resourceNames": ["a"]}`)
	case r.Method == http.MethodPost:
		fmt.Fprintf(w, review, `{"verbs": ["list"], "apiGroups": [""], "resources": ["secrets", "services"]}`)
	case r.URL.Path == "/api":
		fmt.Fprint(w, `{"versions": ["v1"]}`)
	case r.URL.Path == "/api/v1":
		fmt.Fprint(w, `{"groupVersion": "v1", "resources": [{"name": "secrets", "kind": "Secret"},
			{"name": "services", "kind": "Service"}, {"name": "services/status", "kind": "Service"}]}`)
	default:
		fmt.Fprint(w, `{}`)
	}
}

func (a *authorizer) readable(t *testing.T, listed string, cached ...CachedKinds) []string {
	t.Helper()
	server := httptest.NewServer(a)
	t.Cleanup(server.Close)
	opts := parsed(t, map[string]string{WatchNamespaceVariable: listed})
	opts.RESTConfig = &rest.Config{Host: server.URL, QPS: -1}
	access, err := CheckAccess(t.Context(), "tester", opts, cached...)
	require.NoError(t, err)
	namespaces, _ := access.Readable()
	return namespaces
}

var (
	secretKind   = schema.GroupKind{Kind: "Secret"}
	serviceKind  = schema.GroupKind{Kind: "Service"}
	unservedKind = schema.GroupKind{Group: "example.com", Kind: "Unserved"}
	allKinds     = CachedKinds{Kinds: []schema.GroupKind{secretKind, serviceKind, unservedKind}}
)

func TestOnlyADeniedListOrWatchOfAServedKindLeavesANamespaceOut(t *testing.T) {
	a := &authorizer{failures: map[string]int{
		"list gone/secrets":        http.StatusForbidden,
		"list named/secrets":       http.StatusForbidden,
		"list partly/secrets":      http.StatusInternalServerError,
		"list partly/services":     http.StatusForbidden,
		"watch unwatched/services": http.StatusForbidden,
		"list unstable/services":   http.StatusInternalServerError,
	}}
	readable := a.readable(t, "gone,named,partly,rbac,unstable,unwatched,webhook", allKinds)
	assert.Equal(t, []string{"rbac", "unstable", "webhook"}, readable)
	assert.Zero(t, a.withRBAC.Load(), "the review of the rules is enough")
}

func TestAWatchWhoseKindIsNotServedNeedsNoPermissions(t *testing.T) {
	a := &authorizer{failures: map[string]int{"list shop/services": http.StatusForbidden}}
	services := []schema.GroupKind{serviceKind}
	assert.Equal(t, []string{"shop"}, a.readable(t, "shop", CachedKinds{Kinds: services, OnlyWith: unservedKind}))
	assert.Empty(t, a.readable(t, "shop", CachedKinds{Kinds: services, OnlyWith: secretKind}))
}

func TestTheCheckOfAllNamespacesSendsNoRequest(t *testing.T) {
	a := &authorizer{}
	assert.Nil(t, a.readable(t, "", allKinds))
	assert.Zero(t, a.requests.Load())
}
