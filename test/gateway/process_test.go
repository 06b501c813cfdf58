// SPDX-License-Identifier: Apache-2.0

package gateway

import (
	"fmt"
	"io"
	"net/http"
	"net/http/httptest"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/datapower-operator/datapower-operator/test/gateway/config"
)

// scriptedProxy makes the service shop forward to the backend orders, and run local:///response.js on the response.
const scriptedProxy = `action response; type gatewayscript; gatewayscript-location local:///response.js
input INPUT; output OUTPUT; exit
rule response; type response-rule; action response; exit
rule shop; reset; type request-rule; action shop-script; exit
stylepolicy shop; match shop response; exit
mpgw shop; type static-backend; backend-url http://orders; exit
`

// exchange is a GET to a gateway whose service shop runs local:///shop.js.
type exchange struct{ commands, requestScript, responseScript, uri string }

// run returns the response and the gateway's log. The backend orders describes its request, and adds a Location.
func (e exchange) run(t *testing.T) (response *httptest.ResponseRecorder, log string) {
	t.Helper()
	fleet := newCluster(t).fleet
	fleet.ServeBackend("orders:80", nil, http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		body, _ := io.ReadAll(r.Body)
		w.Header().Set("Location", "http://orders/next")
		if r.URL.Path == "/missing" {
			w.WriteHeader(http.StatusNotFound)
		}
		fmt.Fprintf(w, "%s %s%s %s %s", r.Method, r.Host, r.RequestURI, r.Header.Get("Cache-Control"), body)
	}))
	commands := config.HTTPHandler("web", 8080, "GET") + config.ScriptedService("shop", "web") + e.commands
	instance := newWire(t).add("10.0.0.1", commands, func(o *InstanceOptions) {
		o.Dial = fleet.dialFrom(namespace)
		o.Files[config.FileAt("apiconnect", "local:///shop.js")] = []byte(e.requestScript)
		o.Files[config.FileAt("apiconnect", "local:///response.js")] = []byte(e.responseScript)
	})
	require.Empty(t, instance.Config().Errors)
	require.Empty(t, instance.Config().Unchecked)
	request := httptest.NewRequestWithContext(t.Context(), http.MethodGet, "http://front"+e.uri, nil)
	request.Header.Set("Cache-Control", "no-cache")
	response = httptest.NewRecorder()
	instance.serveHTTP(response, request, service{"apiconnect", "web"})
	lines, _ := instance.console.after(0)
	for _, line := range lines {
		log += line.text
	}
	return response, log
}

func TestScriptsChangeTheRequestAndTheResponseOfABackend(t *testing.T) {
	response, log := exchange{
		commands: scriptedProxy,
		requestScript: `const sm = require('service-metadata');
			sm.protocolMethod = 'PUT';
			sm.URI = '/b?c';
			require('header-metadata').current.set('Cache-Control', 'private');
			session.output.write({a: 1});`,
		responseScript: `const current = require('header-metadata').current;
			console.log(current.statusCode);
			current.statusCode = 201;
			session.input.readAsBuffer((error, body) => session.output.write('got ' + body));`,
	}.run(t)
	assert.Equal(t, http.StatusCreated, response.Code)
	assert.Equal(t, `got PUT orders/b?c private {"a":1}`, response.Body.String())
	assert.Equal(t, fmt.Sprint(response.Body.Len()), response.Header().Get("Content-Length"))
	assert.Regexp(t, ` \[apiconnect]\[0x8580005c]\[gatewayscript-user]\[info] mpgw\(shop\): `+
		`tid\(\d+\)\[response]\[192.0.2.1] gtid\(\w+\): 200\n`, log)
}

func TestOnlyAScriptThatRunsDecidesAboutTheBackend(t *testing.T) {
	const dynamic = "mpgw shop; type dynamic-backend; exit"
	for _, c := range []struct{ commands, script, want string }{
		{"", "if (false) sm.mpgw.skipBackside = true;", "200 GET orders/a "},
		{"", "sm.mpgw.skipBackside = true; session.output.write('own');", "200 own"},
		{dynamic, "sm.routingUrl = 'http://orders/routed';", "200 GET orders/routed "},
		{dynamic, "session.output.write('own');", "(?s)500 .*Internal Error"},
	} {
		script := "const sm = require('service-metadata');" + c.script
		response, _ := exchange{commands: scriptedProxy + c.commands, requestScript: script, uri: "/a"}.run(t)
		assert.Regexp(t, "^"+c.want, fmt.Sprint(response.Code, " ", response.Body), c.script)
	}
}

func TestTheSettingsOfAProxyChangeItsHeaders(t *testing.T) {
	for settings, want := range map[string]string{
		"propagate-uri":           "GET orders/a no-transform  http://orders/next",
		"rewrite-location-header": "GET orders/a no-transform  http://orders/next",
		"no host-rewriting":       "GET front/a no-transform  http://orders/next",
		"allow-cache-control; rewrite-location-header; no follow-redirects": "GET orders/a no-cache  http://front/next",
	} {
		response, _ := exchange{commands: scriptedProxy + "mpgw shop; " + settings + "; exit", uri: "/a"}.run(t)
		assert.Equal(t, want, response.Body.String()+" "+response.Header().Get("Location"), settings)
	}
}

func TestABackendsStatusReachesTheClientOnlyWithProxyHTTPResponse(t *testing.T) {
	const current = "const current = require('header-metadata').current;"
	for _, c := range []struct {
		setting, script string
		want            int
	}{
		{"no proxy-http-response", "", http.StatusOK},
		{"proxy-http-response", "", http.StatusNotFound},
		{"response-type unprocessed", "", http.StatusNotFound},
		{"no proxy-http-response", "current.statusCode = current.statusCode;", http.StatusNotFound},
		{"proxy-http-response", "throw 1;", http.StatusInternalServerError},
	} {
		commands := scriptedProxy + "mpgw shop; " + c.setting + "; exit"
		response, log := exchange{commands: commands, responseScript: current + c.script, uri: "/missing"}.run(t)
		assert.Equal(t, c.want, response.Code, c)
		assert.Equal(t, c.want == http.StatusOK, strings.Contains(log, "lacks proxy-http-response"), c)
	}
}

func TestTwoDotsNeedAFeatureOfTheHandler(t *testing.T) {
	for feature, want := range map[string]string{
		"POST": "400 400 200", "DotDotInQueryString": "200 400 200",
		"DotDotInPath": "400 200 200", "DotDot": "200 200 200",
	} {
		var statuses []string
		for _, uri := range []string{"/?days=1..2", "/1..2", "/a.b?c=1.2"} {
			response, _ := exchange{commands: config.HTTPHandler("web", 8080, "GET+"+feature), uri: uri}.run(t)
			statuses = append(statuses, fmt.Sprint(response.Code))
		}
		assert.Equal(t, want, strings.Join(statuses, " "), feature)
	}
}
