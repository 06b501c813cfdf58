// SPDX-License-Identifier: Apache-2.0

package gateways

import (
	"bytes"
	_ "embed" // for the backend
	"encoding/json"
	"fmt"
	"net/http"
	"os"
	"path/filepath"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/datapower-operator/datapower-operator/api/datapower"
	"github.com/datapower-operator/datapower-operator/internal/rollout/rolloutstate"
	"github.com/datapower-operator/datapower-operator/test/lib/env"
	"github.com/datapower-operator/datapower-operator/test/lib/guide"
)

//go:embed echo.js
var echoScript string

// backendScript starts an HTTP server with the Node.js of IBM's image, or with the program of the simulator's image.
const backendScript = `until [ -e /tmp/start ]; do sleep 1; done
node=/opt/ibm/datapower/root/node
[ -x $node ] || exec /gateway echo /tmp/tls.pem
exec $node /tmp/echo.js /tmp/tls.pem`

const (
	plainBackend  = "http://backend:8080"
	secureBackend = "https://backend:8443"
	// binaryBody is neither XML nor JSON nor UTF-8.
	binaryBody = "<{\x00\xff\r\n"
)

// echoed is a request as the backend has received it.
type echoed struct {
	Method, URI, Authorization string
	Body                       []byte
}

// proxy puts the project of kubectl datapower init --backend in front of an HTTP server, and changes it under load.
func proxy(r *Run) {
	ca := r.startBackend()
	plain := r.newProxy("--backend=" + plainBackend)
	r.Create(plain.Manifests())
	r.settles(rolloutstate.Stable)
	r.checkCommands("shop-0")
	r.Check("each method reaches an HTTP backend with its path, query and body", r.backendGetsRequests)
	r.startLoad()
	r.checkUnderLoad("a wrong port of the backend", func() {
		r.backendIsRejected(plain, "--backend=http://backend:8443")
	})
	secure := r.newProxy("--backend="+secureBackend, "--backend-ca="+ca)
	r.checkUnderLoad("a change to HTTPS", func() {
		r.rollsOut(func() { r.Create(secure.Manifests()) })
		r.Gone("pod/shop-1")
	})
	r.checkCommands("shop-0")
	r.Check("each method reaches an HTTPS backend with its path, query and body", r.backendGetsRequests)
	r.checkUnderLoad("a backend whose certificate is for another host", func() {
		r.backendIsRejected(secure, "--backend=https://other-name:8443", "--backend-ca="+ca)
	})
	r.Check("no request has failed or got a wrong response", r.noRequestFailed)
	r.Delete("pod/load")
	r.noteProxyAnswers(plain)
}

func (r *Run) newProxy(flags ...string) guide.Project {
	project := r.newProject(flags...)
	project.Edit(guide.ServiceFile, projectTimeout, longTimeout)
	return project
}

// startBackend starts a server behind the Services backend and other-name. It returns the file of the server's CA.
func (r *Run) startBackend() string {
	const pod = "backend"
	root := newRoot(r, "root")
	leaf := root.issueLeaf(r, "backend")
	r.script(pod, 1000, "/bin/sh", backendScript)
	for name, content := range map[string]string{"echo.js": echoScript, "tls.pem": leaf.chain + leaf.keyPEM()} {
		_, err := r.TryKubectl(content, "exec", "--stdin", pod, "--", "/bin/sh", "-c", "cat >/tmp/"+name)
		require.NoError(r, err)
	}
	r.Shell(pod, ": >/tmp/start")
	r.Kubectl("label", "pod", pod, "app=backend")
	for _, name := range []string{"backend", "other-name"} {
		r.Apply(env.Manifest("v1", "Service", name, `
selector: {app: backend}
ports: [{name: http, port: 8080}, {name: https, port: 8443}]`))
	}
	r.Eventually("the backend responds, for which IBM's image must have Node.js", func() bool {
		status, _ := r.Fetch(pod, 8080, "/")
		return status == http.StatusOK
	})
	ca := filepath.Join(r.TempDir(), "ca.crt")
	require.NoError(r, os.WriteFile(ca, []byte(root.certificatePEM()), 0o600))
	return ca
}

func (r *Run) backendGetsRequests() {
	for method, body := range map[string]string{
		http.MethodGet: "", http.MethodDelete: "", http.MethodOptions: "",
		http.MethodPost: binaryBody, http.MethodPut: `{"item": 17}`, http.MethodPatch: "<item>17</item>",
	} {
		sent := echoed{Method: method, URI: "/orders/17?note=a%20b&all", Body: []byte(body)}
		received, err := r.echo(8080, sent)
		assert.NoError(r, err)
		assert.Equal(r, sent, received)
	}
}

// echo sends a request to a port of the first gateway, and returns what the backend has received.
func (r *Run) echo(port int, sent echoed) (received echoed, err error) {
	url := "http://localhost" + sent.URI
	request, err := http.NewRequestWithContext(r.Context(), sent.Method, url, bytes.NewReader(sent.Body))
	require.NoError(r, err)
	status, body := r.send("shop-0", port, request)
	if status != http.StatusOK {
		return received, fmt.Errorf("%s %s: %d %s", sent.Method, sent.URI, status, body)
	}
	err = json.Unmarshal([]byte(body), &received)
	return received, err
}

// backendIsRejected applies the project that init writes with some flags, and then the running project again.
func (r *Run) backendIsRejected(running guide.Project, flags ...string) {
	first := r.Field("pod/shop-0", ".metadata.uid")
	wrong := r.newProject(flags...)
	wrong.Edit(guide.ServiceFile, projectTimeout, shortTimeout)
	r.Create(wrong.Manifests())
	r.stopped(rolloutstate.Rejected, datapower.ReasonRequestFailed, "backend")
	r.Gone("pod/shop-1")
	r.Create(running.Manifests())
	assert.Equal(r, first, r.Field("pod/shop-0", ".metadata.uid"))
}
