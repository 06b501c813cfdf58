package gateways

import (
	"fmt"
	"net/http"

	"github.com/stretchr/testify/assert"

	"github.com/datapower-operator/datapower-operator/test/lib/env"
	"github.com/datapower-operator/datapower-operator/test/lib/guide"
)

const (
	// httpPort and shopResponse are those of the hand-written service.
	httpPort     = 8080
	shopResponse = `{"hello": "shop"}`
)

// createShop creates the hand-written service. Texts replace fields of the service's spec.
func (r *Run) createShop(fields ...string) {
	r.createShopInputs()
	r.createShopService(fields...)
}

func (r *Run) createShopInputs() { r.Create(guide.HandWrittenInputs(r.Env)) }

func (r *Run) createShopService(fields ...string) {
	r.Create(guide.HandWrittenService(r), fields...)
}

func (r *Run) shopAnswers() {
	status, body := r.Fetch("shop-0", httpPort, "/")
	assert.Equal(r, http.StatusOK, status)
	assert.JSONEq(r, shopResponse, body)
}

func domains(r *Run) {
	// The simulator's domain loads for longer than a probe of the default domain would take to pass.
	r.createShop("replicas: 1", noDrain, "env: [{name: GATEWAY_LOAD_TIME, value: 15s}]",
		"hostAliases: [{ip: 192.0.2.10, hostnames: [backend.example.com]}]")
	r.Becomes("pod/shop-0", podReady, "True")
	r.Check("a GET has the script's output as soon as the pod is Ready", r.shopAnswers)
	r.checkCommands("shop-0")
	r.Check("key, certificate, password aliases and passphrase are accepted", func() {
		r.objectsAreUp("shop-0", "shop", "CryptoKey/shop", "CryptoCertificate/shop", "HTTPSSourceProtocolHandler/shop-https",
			"PasswordAlias/backend", "PasswordAlias/session-key", "DomainSettings/domain-settings")
	})
	r.Check("no object of the default domain is down", func() { r.objectsAreUp("shop-0", "default", "WebGUI/web-mgmt") })
	r.Check("a host alias resolves in the container", func() {
		assert.Contains(r, r.Shell("shop-0", "getent ahostsv4 backend.example.com"), "192.0.2.10")
	})
	r.Check("a must-gather archive gets all that it asks for, the error report included", func() {
		r.Apply(env.Manifest("datapower.ibm.com/v1beta1", "DataPowerMustGather", "case", "serviceName: shop"))
		assert.NotContains(r, env.Condition(r.Says("dpmg/case", "Collected", "True"), "Collected"), "errors.txt")
	})
}

func persistence(r *Run) {
	const pod = "shop-0"
	r.createShop("replicas: 1", noDrain, `storage:
- {type: persistent, size: 1Gi, path: /opt/ibm/datapower/drouter/config}
- {type: persistent, size: 1Gi, path: /opt/ibm/datapower/drouter/local}
- {type: persistent, size: 1Gi, path: /opt/ibm/datapower/root/secure/usrcerts}
- {type: ephemeral, size: 1Gi, path: /opt/ibm/datapower/drouter/temporary}`)
	r.Ready("shop")
	key := r.Field("secret/shop-tls", `.data.shop\.key`)
	r.must(pod, "PUT /mgmt/filestore/shop/cert/uploaded.key", fmt.Sprintf(`{"file": {"name": "uploaded.key", "content": %q}}`, key))
	r.must(pod, "PUT /mgmt/config/shop/CryptoKey/uploaded", `{"CryptoKey": {"name": "uploaded", "Filename": "cert:///uploaded.key"}}`)
	objects := func() (all []string) {
		for _, class := range []string{"MultiProtocolGateway", "StylePolicy", "StylePolicyRule", "Matching"} {
			all = append(all, r.must(pod, "GET /mgmt/config/default/"+class, ""), r.must(pod, "GET /mgmt/config/shop/"+class, ""))
		}
		return append(all, r.must(pod, "GET /mgmt/config/default/Domain/shop", ""))
	}
	before := objects()
	for range 2 {
		r.must(pod, "POST /mgmt/actionqueue/shop", `{"SaveConfig": "0"}`)
		r.must(pod, "POST /mgmt/actionqueue/default", `{"SaveConfig": "0"}`)
		r.replace(pod)
	}
	r.checkCommands(pod)
	r.Check("the uploaded key survives two saves and restarts", func() {
		r.objectsAreUp(pod, "shop", "CryptoKey/uploaded", "PasswordAlias/backend")
	})
	r.Check("no setting is doubled", func() { assert.Equal(r, before, objects()) })
	r.Check("the domain still serves", r.shopAnswers)
}
