// SPDX-License-Identifier: Apache-2.0

package gateways

import (
	"encoding/base64"
	"net/http"
	"strings"

	"github.com/datapower-operator/datapower-operator/api/datapower"
	"github.com/datapower-operator/datapower-operator/test/lib/guide"
)

// unprovenCommands have the forms that no saved file of current firmware shows. The project of init uses none of them.
const unprovenCommands = `
source-http "unprocessed"
  port 8081
exit
mpgw "unprocessed"
  front-protocol "unprocessed"
  type static-backend
  backend-url "` + plainBackend + `"
  request-type unprocessed
  response-type unprocessed
exit
user-agent "default"
  basicauth "*/four-arguments" "shop" "" "backend"
  basicauth "*/three-arguments" "shop" "backend"
exit
`

// noteProxyAnswers starts a gateway with the unproven forms, and reports their effects. No answer fails the step.
func (r *Run) noteProxyAnswers(project guide.Project) {
	const pod, domain = "shop-0", "- name: \"shop\"\n"
	project.Append(guide.DomainFile, unprovenCommands)
	project.Append("domains/default/default.cfg", "logging event default-log-console \"all\" \"info\"\n")
	project.Edit(guide.ServiceFile, domain, domain+"      passwordMap: [{alias: backend, secret: shop-user-admin}]\n")
	r.rollsOut(func() {
		r.Create(project.Manifests(), noGate, noDrain, "updateStrategy: {mode: automatic, maxSurge: 0}",
			`env: [{name: DATAPOWER_LOG_LEVEL, value: "7"}]`)
	})
	bootLog := r.Kubectl("logs", pod, "--container="+datapower.ContainerName)
	r.Note("unprocessed: %s", r.unprocessedAnswer())
	r.Note("basicauth: %s", r.basicAuthAnswer())
	log := r.Kubectl("logs", pod, "--container="+datapower.ContainerName)
	r.Note("log level: %s", logLevelAnswer(strings.TrimPrefix(log, bootLog)))
}

func (r *Run) unprocessedAnswer() string {
	received, err := r.echo(8081, echoed{Method: http.MethodPost, URI: "/", Body: []byte(binaryBody)})
	switch {
	case err != nil:
		return "a service of this type does not forward: " + err.Error()
	case string(received.Body) != binaryBody:
		return "a service of this type changes the body"
	}
	return "a service of this type forwards a binary body"
}

func (r *Run) basicAuthAnswer() string {
	logsIn := func(path string) bool {
		received, _ := r.echo(8080, echoed{Method: http.MethodGet, URI: path}) // A failed request has no login.
		return received.Authorization == "Basic "+base64.StdEncoding.EncodeToString([]byte("shop:"+password))
	}
	switch {
	case logsIn("/four-arguments"):
		return "the alias works after an empty password"
	case logsIn("/three-arguments"):
		return "the alias works only without the empty password"
	}
	return "the alias works neither with nor without the empty password"
}

// logLevelAnswer reads the log of some requests. The variable asks for debug, and the command for info.
func logLevelAnswer(log string) string {
	switch {
	case strings.Contains(log, "[debug]"):
		return "DATAPOWER_LOG_LEVEL wins over the command logging event"
	case strings.Contains(log, "[info]"):
		return "the command logging event wins over DATAPOWER_LOG_LEVEL"
	}
	return "neither DATAPOWER_LOG_LEVEL nor the command logging event logs a request"
}
