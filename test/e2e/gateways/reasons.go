// SPDX-License-Identifier: Apache-2.0

package gateways

import (
	"fmt"
	"regexp"
	"strings"
	"testing"
)

// maxReason limits one reason in the report, in bytes. The step's files have the details.
const maxReason = 1500

// reasonsOf is a test that also keeps the text of each failure, for the report.
type reasonsOf struct {
	testing.TB
	reasons *[]string
}

func (r reasonsOf) Errorf(format string, args ...any) {
	r.Helper()
	*r.reasons = append(*r.reasons, reason(fmt.Sprintf(format, args...)))
	r.TB.Errorf(format, args...)
}

func (r reasonsOf) Error(args ...any) {
	r.Helper()
	r.Errorf("%s", fmt.Sprint(args...))
}

func (r reasonsOf) Fatalf(format string, args ...any) {
	r.Helper()
	r.Errorf(format, args...)
	r.FailNow()
}

func (r reasonsOf) Fatal(args ...any) {
	r.Helper()
	r.Fatalf("%s", fmt.Sprint(args...))
}

var (
	// testifyFrame matches the stack, the diff and the test's name in a message of testify.
	testifyFrame = regexp.MustCompile(`(?s)\tError Trace:.*?\tError: *\t|\tDiff:.*?\tTest:[^\n]*|\tTest:[^\n]*`)
	margins      = regexp.MustCompile(`\s*\n\s*(Messages:\s*)?`)
)

// reason returns the part of a failure's message that a reader of the report needs.
func reason(message string) string {
	message = margins.ReplaceAllString(testifyFrame.ReplaceAllString(message, ""), "\n")
	message = strings.TrimPrefix(strings.TrimSpace(message), "Received unexpected error:\n")
	message = redact(message, nil) // After a cut, the form of a private key would not be complete.
	if len(message) > maxReason {
		message = message[:max(0, strings.LastIndexAny(message[:maxReason], " \n"))] + " ..."
	}
	return message
}
