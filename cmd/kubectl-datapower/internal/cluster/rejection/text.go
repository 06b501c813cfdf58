// SPDX-License-Identifier: Apache-2.0

package rejection

import (
	"cmp"
	"fmt"
	"io"
	"regexp"
	"slices"
	"strings"

	"github.com/datapower-operator/datapower-operator/api/datapower"
	"github.com/datapower-operator/datapower-operator/api/datapower/v1beta1"
	"github.com/datapower-operator/datapower-operator/cmd/kubectl-datapower/internal/cli"
	"github.com/datapower-operator/datapower-operator/internal/rollout/evidence"
	"github.com/datapower-operator/datapower-operator/internal/rollout/gaterequest"
	"github.com/datapower-operator/datapower-operator/internal/rollout/rolloutstate"
)

func writeCanary(w io.Writer, found evidence.Evidence, history []v1beta1.DataPowerRollout) {
	revision := found.Revision
	cause := ""
	for _, rollout := range history {
		if rollout.Name == found.Revision {
			revision = fmt.Sprintf("%d (%s)", rolloutstate.Number(&rollout), rollout.Name)
			cause = rolloutstate.CleanCause(rollout.Annotations[datapower.CauseAnnotation])
		}
	}
	writeField(w, "Canary", fmt.Sprintf("pod %s, revision %s", found.Pod, revision))
	if cause != "" {
		writeField(w, "Change", cause)
	}
}

func writeLog(w io.Writer, found evidence.Evidence, tail int64) {
	title := "container " + found.Container
	if found.Previous {
		title += ", before its last restart"
	}
	switch {
	case found.LogError != "":
		title += ": failed to read the log: " + found.LogError
	case found.Log == "":
		title += ": the log is empty"
	}
	lines := slices.Collect(strings.Lines(found.Log))
	if tail >= 0 {
		lines = lines[max(0, int64(len(lines))-tail):]
	}
	fmt.Fprintln(w)
	writeField(w, "Log", title)
	if width, _ := cli.TerminalSize(w); width > 0 {
		lines = foldRepeats(lines)
	}
	writeIndented(w, strings.Join(lines, ""))
}

// logTime matches the time with which a gateway begins a line.
var logTime = regexp.MustCompile(`^\d{8}T[\d.]+Z `)

// foldRepeats counts the lines that repeat their predecessor. The gate repeats a failing request until its timeout.
func foldRepeats(lines []string) (folded []string) {
	message := func(line string) string { return logTime.ReplaceAllString(line, "") }
	for len(lines) > 0 {
		count := 1
		for count < len(lines) && message(lines[count]) == message(lines[0]) {
			count++
		}
		folded = append(folded, lines[0])
		if count > 1 {
			folded = append(folded, fmt.Sprintf("(%d times)\n", count))
		}
		lines = lines[count:]
	}
	return folded
}

func writeRequests(w io.Writer, found evidence.Evidence) {
	if len(found.Requests) == 0 && found.Verdict.Reason == datapower.ReasonRequestFailed {
		fmt.Fprintln(w, "\nNo response was kept. The operator may have restarted just before the verdict.")
	}
	for _, exchange := range found.Requests {
		WriteExchange(w, found.Pod, exchange)
	}
}

// WriteExchange prints an empty line, a request to a pod, and the beginning of the response.
func WriteExchange(w io.Writer, pod string, exchange gaterequest.Exchange) {
	fmt.Fprintln(w)
	writeField(w, "Request", fmt.Sprintf("%s: %s of pod %s", exchange.Name, exchange.Request, pod))
	if exchange.Problem != "" {
		writeField(w, "Problem", exchange.Problem)
	}
	response := exchange.Response
	if response == nil {
		return
	}
	if exchange.ExpectedText != "" {
		writeField(w, "Expected", "a body that contains: "+exchange.ExpectedText)
	}
	title := fmt.Sprintf("status %d, %s", response.Status, cmp.Or(response.ContentType, "no content type"))
	switch {
	case response.Truncated:
		title += fmt.Sprintf(", the first %d KiB", gaterequest.MaxExcerpt>>10)
	case len(response.Body) == 0:
		title += ", no body"
	}
	writeField(w, "Response", title)
	writeIndented(w, string(response.Body))
}

func writeField(w io.Writer, label, value string) { cli.Field(w, label, onOneLine(value)) }

// onOneLine keeps each blank, and writes line breaks as escapes.
func onOneLine(value string) string { return strings.ReplaceAll(cli.Printable(value), "\n", `\n`) }

// writeIndented prints a gateway's text so that none of its lines can pass for a line of the plugin.
func writeIndented(w io.Writer, content string) {
	for line := range strings.Lines(cli.Printable(content)) {
		fmt.Fprintln(w, "  "+strings.TrimSuffix(line, "\n"))
	}
}
