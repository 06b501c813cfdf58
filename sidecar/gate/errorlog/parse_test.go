// SPDX-License-Identifier: Apache-2.0

package errorlog

import (
	"io"
	"strings"
	"testing"
	"testing/iotest"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/datapower-operator/datapower-operator/sidecar/gate"
)

var noon = time.Date(2026, 1, 2, 12, 0, 0, 0, time.UTC)

// stamped returns a line as a node serves it. The gateway's container has a terminal.
func stamped(at time.Time, line string) string {
	return at.Format(time.RFC3339Nano) + " " + at.Format("20060102T150405.000Z") + " " + line + "\r\n"
}

func parse(t *testing.T, text string) gate.Log {
	t.Helper()
	log, err := Parse(strings.NewReader(text), noon)
	require.NoError(t, err)
	return log
}

// The heads are those of public logs: IBM's APAR IT44591, its support page on backside connections, and the issues 10
// and 12 of ibm-datapower/datapower-tutorials. The ID of an exception is from the firmware's catalogue.
const (
	failedCall   = "[apiconnect][0x88c00232][apigw][error] apigw(api): tid(1009104)[request][192.0.2.1] gtid(9): a"
	failedAction = "[apiconnect][0x80c00009][multistep][error] apigw(api): tid(1009104)[request][192.0.2.1]: a"
	noBackend    = "[0x01130006][mpgw][error] mpgw(shop): tid(38886775)[error][192.0.2.1]: a"
	exception    = "[shop][0x85800007][gatewayscript][error] mpgw(shop): tid(1009104)[response][192.0.2.1] gtid(9): a"
)

func TestATransactionCountsOnceAndIsAFaultIfAnyOfItsLinesIs(t *testing.T) {
	failed, fault := gate.LoggedError{At: noon}, gate.LoggedError{At: noon, IsFault: true}
	for _, c := range []struct {
		lines []string
		want  []gate.LoggedError
	}{
		{[]string{failedCall, failedAction}, []gate.LoggedError{failed}},
		{[]string{failedCall, noBackend, failedAction}, []gate.LoggedError{failed, fault}},
		{[]string{failedAction, exception, failedCall}, []gate.LoggedError{fault}},
		{[]string{strings.Replace(noBackend, "[error] ", "[critic] ", 1)}, []gate.LoggedError{fault}},
		{[]string{failedCall + strings.Repeat("long", 50_000), noBackend}, []gate.LoggedError{failed, fault}},
	} {
		var text strings.Builder
		for _, line := range c.lines {
			text.WriteString(stamped(noon, line))
		}
		assert.Equal(t, gate.Log{Begins: noon, IsUnderstood: true, Errors: c.want}, parse(t, text.String()))
	}
}

func TestOtherLinesAreUnderstoodButDoNotCount(t *testing.T) {
	const notice = "[0x8100006e][system][notice] : "
	for _, line := range []string{
		"[apiconnect][0x88c001db][apigw][debug] apigw(apiconnect): tid(1009104)[error][192.0.2.1] gtid(9): a",
		"[apiconnect][0x8580005c][gatewayscript-user][error] apigw(api): tid(26192)[request][192.0.2.1] gtid(a): a",
		"[0x80000001][audit][error] mpgw(shop): tid(364594903)[error][192.0.2.1] gtid(364594903): a",
		"[apiconnect][0x80e00161][mpgw][error] source-https(webapi-https): tid(17696)[192.0.2.1]: a",
		"[0x80e00160][mpgw][error] source-http(web): tid(4305)[192.0.2.1]: a",
		"[apiconnect][0x80e0003e][network][error] xmlmgr(webapi): tid(17680)[scheduled]: a",
		"[shop][0x80e00126][mpgw][error] mpgw(webapi-internal): tid(2097) gtid(2097): a",
		"[0x80e00386][mpgw][error] mpgw(shop): tid(111): a",
		notice + noBackend,
		notice + strings.Repeat("x", 32<<10-len(stamped(noon, notice))+2) + stamped(noon, noBackend),
	} {
		assert.Equal(t, gate.Log{Begins: noon, IsUnderstood: true}, parse(t, stamped(noon, line)), "%.100s", line)
	}
	earlier := noon.Add(-time.Second)
	assert.Equal(t, gate.Log{Begins: earlier, IsUnderstood: true}, parse(t, stamped(earlier, noBackend)))
}

func TestAnotherFormatIsNotUnderstood(t *testing.T) {
	const stamp = "2026-01-02T12:00:00Z "
	for _, line := range []string{`{"level": "error", "message": "` + noBackend + `"}`, "\x1b[31m" + noBackend} {
		assert.Equal(t, gate.Log{Begins: noon}, parse(t, stamp+line+"\n"))
	}
	assert.Zero(t, parse(t, ""))
	assert.Zero(t, parse(t, "unable to retrieve container logs"))
}

func TestALogThatBreaksOffIsNotUsed(t *testing.T) {
	stream := io.MultiReader(strings.NewReader(stamped(noon, noBackend)), iotest.ErrReader(assert.AnError))
	log, err := Parse(stream, noon)
	require.ErrorIs(t, err, assert.AnError)
	assert.Zero(t, log)
}
