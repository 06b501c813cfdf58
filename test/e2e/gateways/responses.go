// SPDX-License-Identifier: Apache-2.0

package gateways

import (
	"fmt"
	"strings"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	appsv1 "k8s.io/api/apps/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/datapower-operator/datapower-operator/api/datapower"
	"github.com/datapower-operator/datapower-operator/internal/rollout/rolloutstate"
)

const requestingGate = `
expose: {ports: [{name: http, port: 8080}, {name: https, port: 8443}]}
rolloutGate:
  timeoutSeconds: 5
  requests:
  - {name: greeting, port: 8080, expect: {bodyContains: shop}}
  - {name: handshake, port: 8443, host: ` + shopHost + `, tls: {caSecret: shop-ca}}`

// tlsClientScript takes a CA and a host name. It prints a line for each request, with the exit code of curl.
const tlsClientScript = `echo '%s' >/tmp/ca.crt
while sleep 0.2; do
  curl --silent --fail --max-time 10 --output /dev/null --cacert /tmp/ca.crt \
    --connect-to "::$SHOP_SERVICE_HOST:8443" https://%s/
  echo "exit=$?"
done`

// responses makes changes under load that leave all objects up, so that only a request can find them.
func responses(r *Run) {
	root := newRoot(r, "root")
	leaf := root.issueLeaf(r, shopHost)
	r.createShopInputs()
	r.Create(secret("shop-ca", map[string]string{"ca.crt": root.certificatePEM()}))
	r.setShopCertificate(leaf)
	r.setShopResponse(shopResponse)
	r.createShopService("replicas: 2", requestingGate)
	r.Ready("shop")
	r.startLoad()
	r.checkRejected("a wrong response", "greeting",
		func() { r.setShopResponse(`{"hello": "nobody"}`) }, func() { r.setShopResponse(shopResponse) })
	if !r.options.Short {
		r.script("tls-client", 1000, "bash", fmt.Sprintf(tlsClientScript, root.certificatePEM(), shopHost))
		r.checkRejected("a method that is no longer allowed", "405",
			func() { r.editShop("+GET", "+POST") }, func() { r.editShop("+POST", "+GET") })
		r.checkRejected("a certificate for the wrong host", "handshake",
			func() { r.setShopCertificate(root.issueLeaf(r, "other.example.com")) },
			func() { r.setShopCertificate(leaf) })
		r.Check("a correct change passes", func() {
			r.Patch("dp/shop", `{"spec": {"rolloutGate": {"timeoutSeconds": 120}}}`)
			r.rollsOut(func() { r.setShopResponse(`{"hello": "shop", "version": 2}`) })
		})
		r.Check("no request with TLS has failed", func() {
			assert.Regexp(r, `^(exit=0\s*){50,}$`, r.Kubectl("logs", "tls-client"))
		})
	}
	r.Check("no request has failed or got a wrong response", r.noRequestFailed)
	if r.options.simulated() { // make conformance does not build the plugin.
		r.Check("kubectl datapower test sends the requests to all gateways", r.pluginSendsRequests)
	}
}

// checkRejected checks that a request of the gate rejects a mistake, with a message that contains the cause.
func (r *Run) checkRejected(mistake, cause string, perform, correct func()) {
	r.Check(mistake+" is rejected, and all gateways serve the previous revision", func() {
		good, kept := r.Field("pod/shop-0", podRevision), r.Field("pod/shop-0", ".metadata.uid")
		defer r.Ready("shop")
		defer correct()
		perform()
		r.stopped(rolloutstate.Rejected, datapower.ReasonRequestFailed, cause)
		r.serves("shop-1", good)
		assert.Equal(r, kept, r.Field("pod/shop-0", ".metadata.uid"))
	})
}

// stopped waits until the rollout is in a state, and its DataPowerRollout has a reason and names a cause.
func (r *Run) stopped(state rolloutstate.State, reason, cause string) {
	r.Helper()
	r.Becomes("dp/shop", ".status.rolloutState", string(state))
	var set appsv1.StatefulSet
	r.Eventually("the plan names the revision", func() bool { // A change can be blocked before it has a name.
		err := r.Kube.Get(r.Context(), client.ObjectKey{Namespace: r.Namespace, Name: "shop"}, &set)
		return err == nil && rolloutstate.PlanOf(&set).Desired != ""
	})
	r.Says("dpr/"+rolloutstate.PlanOf(&set).Desired, "Progressing", "False "+reason, cause)
	r.Note("%s", r.Field("dp/shop", summary))
}

func (r *Run) pluginSendsRequests() {
	table, err := r.plugin("test", "shop")
	require.NoError(r, err)
	for _, row := range []string{"shop-0 +greeting", "shop-0 +handshake", "shop-1 +greeting", "shop-1 +handshake"} {
		assert.Regexp(r, row, table)
	}
	r.Patch("dp/shop", `{"spec": {"rolloutGate": {"requests": [
		{"name": "missing", "port": 8080, "expect": {"status": 404}}]}}}`)
	_, err = r.plugin("test", "shop")
	assert.ErrorContains(r, err, "404")
}

func (r *Run) setShopResponse(body string) {
	r.setShopScript("session.output.write(" + body + ");\n")
}

func (r *Run) setShopScript(script string) {
	r.Patch("configmap/shop-local", fmt.Sprintf(`{"binaryData": null, "data": {"hello.js": %q}}`, script))
}

func (r *Run) setShopCertificate(leaf credential) {
	const files = `{"stringData": {"shop.crt": %q, "shop.key": %q}}`
	r.Patch("secret/shop-tls", fmt.Sprintf(files, leaf.chain, leaf.keyPEM()))
}

// editShop replaces a text in the commands of the domain shop.
func (r *Run) editShop(from, to string) {
	r.Helper()
	commands := r.Field(shopFiles, `.data.shop\.cfg`)
	require.Contains(r, commands, from)
	r.Patch(shopFiles, fmt.Sprintf(`{"data": {"shop.cfg": %q}}`, strings.ReplaceAll(commands, from, to)))
}

// secret returns the manifest of a Secret.
func secret(name string, data map[string]string) string {
	var fields strings.Builder
	for key, value := range data {
		fmt.Fprintf(&fields, "%q: %q, ", key, value)
	}
	return fmt.Sprintf("{apiVersion: v1, kind: Secret, metadata: {name: %s}, stringData: {%s}}", name, fields.String())
}
