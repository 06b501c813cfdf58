// SPDX-License-Identifier: Apache-2.0

//go:build slow

package manual_test

import (
	"crypto/tls"
	"encoding/pem"
	"fmt"
	"net/http"
	"os"
	"path/filepath"
	"regexp"
	"strings"
	"sync/atomic"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/datapower-operator/datapower-operator/test/gateway"
	"github.com/datapower-operator/datapower-operator/test/lib/env"
	"github.com/datapower-operator/datapower-operator/test/lib/guide"
	"github.com/datapower-operator/datapower-operator/test/lib/pki"
)

const backendGuide = "docs/guides/backend.md"

var userAgentBlock = regexp.MustCompile(`(?ms)^user-agent .*?^exit\n`)

func TestTheBackendGuideWorksAsPrinted(t *testing.T) {
	t.Parallel()
	r := newReader(shared.In(t, "backend-guide"))
	r.run(guide.FirstBlock(t, secondPart, "Add a backend"))
	runnable, _, _ := strings.Cut(guide.Page(t, backendGuide), "## Change the proxy")
	var printed string
	for _, block := range tutorialBlock.FindAllStringSubmatch(runnable, -1) {
		if block[1] == "sh" {
			printed = r.run(block[2])
		} else {
			r.compare(block[2], printed)
		}
	}
	assert.Contains(t, printed, `{"hello":"orders"}`)

	uid := r.Field("secret/front-user-admin", ".metadata.uid")
	r.run("ADMIN_PASSWORD=replaced front/create-secrets.sh --replace")
	assert.Equal(t, uid+" cmVwbGFjZWQ=",
		r.Field("secret/front-user-admin", "{.metadata.uid} {.data.password}{.metadata.annotations}"))
}

func TestTheProxyPassesOnQueriesAndCacheControlAndHidesItsBackend(t *testing.T) {
	t.Parallel()
	r := newReader(shared.In(t, "transparent"))
	fleet.ServeBackend("echo.example:8080", nil, http.HandlerFunc(func(w http.ResponseWriter, request *http.Request) {
		if request.URL.Path == "/old" {
			http.Redirect(w, request, "http://"+request.Host+"/new", http.StatusFound)
			return
		}
		fmt.Fprintln(w, request.RequestURI, request.Header.Get("Cache-Control"))
	}))
	project := guide.NewProject(r.Env, t.TempDir(), "--backend=http://echo.example:8080")
	project.CreateSecrets()
	r.Apply(project.Manifests())
	r.Ready("shop")

	printed := r.run(`kubectl port-forward service/shop 8080 >/dev/null &
		curl -s --retry 5 --retry-connrefused -H 'Cache-Control: no-cache' 'http://localhost:8080/?days=1..7'
		curl -s -o /dev/null -w '%{redirect_url}\n' -H 'Host: shop.example:81' http://localhost:8080/old
		curl -s -o /dev/null -w '%{http_code}' --path-as-is http://localhost:8080/a/../b`)
	assert.Equal(t, []string{"/?days=1..7 no-cache", "http://shop.example:81/new", "400"}, strings.Split(printed, "\n"))
}

func TestTheGateRejectsAWrongBackendAndAnOutage(t *testing.T) {
	t.Parallel()
	e := shared.In(t, "backend")
	var isDown atomic.Bool
	ca := serveOrders(t, &isDown)
	project := newProxyWithLogin(e, ca)
	e.Apply(project.Manifests())
	e.Ready("shop")
	first := e.Field("pod/shop-0", ".metadata.uid")

	project.Edit(guide.ServiceFile, "timeoutSeconds: 30", "timeoutSeconds: 3")
	good := project.Manifests()
	rejects := func(status string) {
		e.Apply(project.Manifests())
		e.Becomes("dp/shop", ".status.rolloutState", "Rejected")
		e.Says("dp/shop", "Ready", "False", "request backend failed", status)
	}
	for _, mistake := range []struct{ file, from, to, status string }{
		{guide.DomainFile, `url "https://orders.example"`, `url "https://other.example"`, "500"},
		{guide.DomainFile, `url "https://orders.example"`, `url "https://orders.example:444"`, "500"},
		{"domains/shop/ca/backend-ca.crt", ca, pki.PEM(pki.Root()), "500"},
		{guide.ServiceFile, "secret: right", "secret: wrong", "401"},
	} {
		project.Edit(mistake.file, mistake.from, mistake.to)
		rejects(mistake.status)
		project.Edit(mistake.file, mistake.to, mistake.from)
		e.Apply(good)
		e.Ready("shop")
	}

	isDown.Store(true)
	project.Append(guide.DomainFile, "matching good\nexit\n")
	rejects("503")
	assert.Equal(t, first, e.Field("pod/shop-0", ".metadata.uid"))
	isDown.Store(false)
	newReader(e).run("kubectl datapower rollout retry shop")
	e.Changes("pod/shop-0", ".metadata.uid", first)
}

// serveOrders serves an HTTPS backend that needs a password, also under a name that its certificate lacks. It returns
// the backend's CA.
func serveOrders(t *testing.T, isDown *atomic.Bool) string {
	authority, err := gateway.NewAuthority()
	require.NoError(t, err)
	leaf, err := authority.Issue("orders.example")
	require.NoError(t, err)
	respond := http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		_, password, _ := r.BasicAuth()
		switch {
		case isDown.Load():
			w.WriteHeader(http.StatusServiceUnavailable)
		case r.URL.Path != "/health":
			w.WriteHeader(http.StatusNotFound)
		case password != "right":
			w.WriteHeader(http.StatusUnauthorized)
		}
	})
	for _, address := range []string{"orders.example:443", "other.example:443"} {
		fleet.ServeBackend(address, &tls.Config{Certificates: []tls.Certificate{leaf}}, respond)
	}
	return string(pem.EncodeToMemory(&pem.Block{Type: "CERTIFICATE", Bytes: authority.Certificate().Raw}))
}

// newProxyWithLogin writes a project, and adds the tutorial's commands for a password.
func newProxyWithLogin(e *env.Env, ca string) guide.Project {
	file := filepath.Join(e.TempDir(), "ca.crt")
	require.NoError(e, os.WriteFile(file, []byte(ca), 0o600))
	project := guide.NewProject(e, e.TempDir(),
		"--backend=https://orders.example", "--backend-ca="+file, "--check-path=/health")
	project.CreateSecrets()
	for _, name := range []string{"right", "wrong"} {
		e.Kubectl("create", "secret", "generic", name, "--from-literal=password="+name)
	}
	const domain = "- name: \"shop\"\n"
	project.Edit(guide.ServiceFile, domain, domain+"      passwordMap: [{alias: orders-password, secret: right}]\n")
	login := userAgentBlock.FindString(guide.Page(e, secondPart))
	require.NotEmpty(e, login, "The tutorial has no block user-agent.")
	project.Append(guide.DomainFile, strings.ReplaceAll(login, "http://orders:8080", "https://orders.example"))
	return project
}
