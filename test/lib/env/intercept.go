package env

import (
	"fmt"
	"io"
	"log"
	"net/http"
	"net/http/httptest"
	"net/http/httputil"
	"net/url"
	"os"
	"path/filepath"

	"github.com/stretchr/testify/require"
	"k8s.io/client-go/rest"

	"github.com/datapower-operator/datapower-operator/api/datapower"
)

// Intercept starts a proxy in front of the API server, and returns the path of a kubeconfig that leads to the proxy.
// The function handle gets each request. The handler apiServer forwards a request as the [Operator].
func (e *Env) Intercept(handle func(w http.ResponseWriter, r *http.Request, apiServer http.Handler)) string {
	e.Helper()
	operator, err := e.Cluster.RESTConfigFor(Operator, e.operatorGroup(datapower.DefaultOperatorNamespace))
	require.NoError(e, err)
	return e.InterceptAs(operator, handle)
}

// InterceptAs is [Env.Intercept] for another user, such as the administrator of [Env.Config].
func (e *Env) InterceptAs(
	user *rest.Config, handle func(w http.ResponseWriter, r *http.Request, apiServer http.Handler),
) string {
	e.Helper()
	target, err := url.Parse(e.Config.Host)
	require.NoError(e, err)
	apiServer := httputil.NewSingleHostReverseProxy(target)
	apiServer.Transport, err = rest.TransportFor(user)
	require.NoError(e, err)
	apiServer.ErrorLog = log.New(io.Discard, "", 0)
	server := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		handle(w, r, apiServer)
	}))
	e.Cleanup(server.Close)
	const kubeconfig = "clusters: [{name: c, cluster: {server: %q}}]\n" +
		"contexts: [{name: c, context: {cluster: c}}]\ncurrent-context: c"
	path := filepath.Join(e.TempDir(), "kubeconfig")
	require.NoError(e, os.WriteFile(path, fmt.Appendf(nil, kubeconfig, server.URL), 0o600))
	return path
}
