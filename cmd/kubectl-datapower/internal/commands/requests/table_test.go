// SPDX-License-Identifier: Apache-2.0

package requests

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	. "github.com/datapower-operator/datapower-operator/test/lib/plugintest"
)

func TestATerminalGetsAnEqualFailureOnceAndAPipeGetsWholeRows(t *testing.T) {
	const message = "the status is 500 instead of 2xx"
	report := Report{Results: []ResultView{
		{Gateway: "gw-0", Request: "orders", Status: 500, Result: "WrongStatus", Message: message},
		{Gateway: "gw-0", Request: "stock", Status: 500, Result: "WrongStatus", Message: message},
		{Gateway: "gw-1", Request: "orders", Status: 500, Result: "WrongStatus", Message: message},
		{Gateway: "gw-1", Request: "stock", Status: 404, Result: "WrongStatus", Message: "the status is 404"},
	}}
	window := Window{Builder: &strings.Builder{}, Width: 80}
	report.writeTable(window)
	assert.Equal(t, `GATEWAY   REQUEST   STATUS   RESULT
gw-0      orders    500      WrongStatus: the status is 500 instead of 2xx
gw-0      stock     500      WrongStatus (as for gw-0 orders)
gw-1      orders    500      WrongStatus (as for gw-0 orders)
gw-1      stock     404      WrongStatus: the status is 404
`, window.String())

	var pipe strings.Builder
	report.writeTable(&pipe)
	assert.Equal(t, 3, strings.Count(pipe.String(), message))
}

func TestAWrongResponseIsStatedOnceAndLeadsToTheLogOfItsGateway(t *testing.T) {
	const wrong = "rolloutGate: {requests: [{name: stock, port: 8080, expect: {status: 201}}]}"
	const readLog = "\nLook for the cause in the log: kubectl datapower logs gw-0 --tail 20 -n prod\n"
	u := terminal(t, echo(t), wrong, running("gw-0"))
	require.ErrorIs(t, u.Run("test", "gw"), ErrNotPassed)
	assert.Equal(t, readLog+"To see the responses, add --show-response.\n", u.Problem.String())

	require.ErrorIs(t, u.Run("test", "gw", "--show-response"), ErrNotPassed)
	assert.Equal(t, readLog, u.Problem.String())
	assert.Equal(t, 1, strings.Count(u.Out.String(), "instead of 201"))

	u = terminal(t, echo(t), plain, running("gw-0"))
	require.NoError(t, u.Run("test", "gw"))
	assert.Empty(t, u.Problem.String())
}
