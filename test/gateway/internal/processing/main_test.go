// SPDX-License-Identifier: Apache-2.0

package processing

import (
	"cmp"
	"context"
	"fmt"
	"net/http"
	"net/http/httptest"
	"strings"
	"sync"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"github.com/datapower-operator/datapower-operator/test/gateway/config"
)

// shop is a gateway whose service shop runs local:///shop.js, and a request to that service.
type shop struct {
	script string
	// commands run after those of the service. local has further files by their paths.
	commands string
	local    map[string]string

	method, uri, body string
	// timeLimit is by default so long that a busy machine fails no test.
	timeLimit time.Duration
	// onLog is called after each line of the log.
	onLog func()
}

type outcome struct {
	// response has the status and the body.
	response string
	header   http.Header
	log      string
}

func (s shop) send(t *testing.T) outcome {
	t.Helper()
	return s.sendWith(t.Context(), t)
}

func (s shop) sendWith(ctx context.Context, t *testing.T) outcome {
	t.Helper()
	commands := config.HTTPHandler("web", 8080, "GET+POST") + config.ScriptedService("shop", "web") + s.commands
	files := config.Files{
		config.FileAt("default", "config:///auto-startup.cfg"): []byte("domain shop\nexit\n"),
		config.FileAt("default", "local:///outside.js"):        []byte("exports.a = 1;"),
		config.FileAt("shop", "config:///shop.cfg"):            []byte(commands),
		config.FileAt("shop", "local:///shop.js"):              []byte(s.script),
	}
	for name, content := range s.local {
		files[config.FileAt("shop", "local:///"+name)] = []byte(content)
	}
	loaded := config.Load(files)
	require.Empty(t, loaded.Errors)
	require.Empty(t, loaded.Down())

	var mutex sync.Mutex
	var lines strings.Builder
	log := func(line Line) {
		mutex.Lock()
		defer mutex.Unlock()
		fmt.Fprintf(&lines, "[%s][%s] %s\n", line.Category, line.Level, line.Message)
		if s.onLog != nil {
			s.onLog()
		}
	}
	request := httptest.NewRequestWithContext(ctx, s.method, cmp.Or(s.uri, "/"), strings.NewReader(s.body))
	request.Header.Set("X-Name", "Ada")
	transaction := NewTransaction(loaded, "shop", loaded.Domain("shop").ServiceBehind("web"), request, log)
	transaction.timeLimit = cmp.Or(s.timeLimit, time.Minute)
	response, isFinal := transaction.ProcessRequest(ctx, request.Body)
	if !isFinal {
		response = transaction.Fail(ctx, ErrNoBackend)
	}
	mutex.Lock()
	defer mutex.Unlock()
	return outcome{fmt.Sprintf("%d %s", response.Status, response.Body), response.Header, lines.String()}
}

// fault is the response to an exception.
var fault = "500 " + fmt.Sprintf(soapFault, "Internal Error")

// scriptAction returns the commands of an action that runs local:///NAME.js.
func scriptAction(name, input, output string) string {
	const format = "action %s; type gatewayscript; gatewayscript-location local:///%[1]s.js; " +
		"input %s; output %s; exit\n"
	return fmt.Sprintf(format, name, input, output)
}

// versionFirst returns the commands for a rule that runs local:///version.js, and that precedes the rule for all URLs.
func versionFirst(conditions string) string {
	return scriptAction("version", "INPUT", "OUTPUT") + "matching version; " + conditions + `; exit
rule version; type request-rule; action shop-no-backend; action version; exit
stylepolicy shop; reset; match version version; match shop shop; exit
`
}
