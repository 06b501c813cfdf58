// SPDX-License-Identifier: Apache-2.0

package cli

import (
	"cmp"
	"encoding/json"
	"fmt"
	"io"
	"os"
	"strconv"
	"strings"
	"time"
	"unicode"
	"unicode/utf16"
	"unicode/utf8"

	"github.com/spf13/cobra"
	"golang.org/x/term"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/util/duration"

	"github.com/datapower-operator/datapower-operator/internal/util/text"
)

// Format is the flag -o.
type Format string

func (f *Format) Bind(cmd *cobra.Command) {
	cmd.Flags().StringVarP((*string)(f), "output", "o", "", "output format: json (default: text)")
	formats := cobra.FixedCompletions([]string{"json"}, cobra.ShellCompDirectiveNoFileComp)
	_ = cmd.RegisterFlagCompletionFunc("output", formats) // The flag exists.
}

func (f *Format) Check() error {
	if *f != "" && *f != "json" {
		return fmt.Errorf("%w: --output %q: the only supported format is json", ErrUsage, string(*f))
	}
	return nil
}

// WriteJSON prints a value. It also escapes the control characters that JSON allows, but that a terminal would obey.
func WriteJSON(w io.Writer, v any) error {
	encoded, err := json.MarshalIndent(v, "", "  ")
	if err != nil {
		return fmt.Errorf("write JSON: %w", err)
	}
	var out strings.Builder
	for _, r := range string(encoded) {
		if unicode.IsGraphic(r) || r == '\n' {
			out.WriteRune(r)
			continue
		}
		for _, unit := range utf16.AppendRune(nil, r) {
			fmt.Fprintf(&out, `\u%04x`, unit)
		}
	}
	if _, err := fmt.Fprintln(Verbatim(w), out.String()); err != nil {
		return fmt.Errorf("write JSON: %w", err)
	}
	return nil
}

func Age(t metav1.Time, now time.Time) string {
	if t.IsZero() {
		return "-"
	}
	return duration.HumanDuration(now.Sub(t.Time))
}

// LabelWidth is the width of the label in front of a field.
const LabelWidth = 10

// Field prints a text after a label.
func Field(w io.Writer, label, text string) { fmt.Fprintln(w, Label(label)+text) }

// Label pads a label with blanks to [LabelWidth].
func Label(label string) string { return fmt.Sprintf("%-*s", LabelWidth, label) }

func Dash(s string) string { return cmp.Or(s, "-") }

// OneLine removes line breaks and control sequences from messages.
func OneLine(s string) string { return text.ForTerminal(s) }

// Printable returns a log or a body that cannot control a terminal. It keeps line breaks and tabs, and writes other
// control characters and invalid bytes as escapes, such as \x1b.
func Printable(s string) string {
	var out strings.Builder
	rest := strings.ReplaceAll(s, "\r\n", "\n")
	for rest != "" {
		r, size := utf8.DecodeRuneInString(rest)
		character := rest[:size]
		rest = rest[size:]
		isHarmless := unicode.IsGraphic(r) || r == '\n' || r == '\t'
		if !isHarmless || !utf8.ValidString(character) {
			character = strings.Trim(strconv.Quote(character), `"`)
		}
		out.WriteString(character)
	}
	return out.String()
}

// Explain puts a reason in front of a message, unless the message begins with that reason.
func Explain(reason, message string) string {
	if message == "" {
		return reason
	}
	return reason + ": " + strings.TrimPrefix(message, reason+": ")
}

// TerminalSize returns the size of a terminal that can redraw its screen, and otherwise zeros.
func TerminalSize(w io.Writer) (width, height int) {
	if terminal, knowsSize := Verbatim(w).(interface{ Size() (width, height int) }); knowsSize {
		return terminal.Size()
	}
	file, isFile := Verbatim(w).(*os.File)
	if isFile && os.Getenv("TERM") != "dumb" {
		width, height, _ = term.GetSize(int(file.Fd())) // A pipe has no size.
	}
	return max(width, 0), max(height, 0)
}
