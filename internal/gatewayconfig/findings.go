// SPDX-License-Identifier: Apache-2.0

package gatewayconfig

import (
	"cmp"
	"errors"
	"fmt"
	"slices"

	"github.com/datapower-operator/datapower-operator/internal/text"
)

// Severity says whether a finding prevents a revision.
type Severity string

// The severities.
const (
	Error   Severity = "error"
	Warning Severity = "warning"
)

// The rules, which docs/configuration.md explains.
const (
	RuleMissingObject   = "missing-object"
	RuleInvalidValue    = "invalid-value"
	RuleInvalidFile     = "invalid-file"
	RuleLimit           = "limit"
	RulePathConflict    = "path-conflict"
	RuleDuplicatePath   = "duplicate-path"
	RuleSkippedFile     = "skipped-file"
	RuleTopFolder       = "top-folder"
	RuleValueLength     = "value-length"
	RuleOverridden      = "overridden"
	RuleUnclosedQuote   = "unclosed-quote"
	RuleMissingFile     = "missing-file"
	RuleUndefinedObject = "undefined-object"
	RuleDuplicatePort   = "duplicate-port"
	RulePeeringAddress  = "peering-address"
	RuleUnservedPort    = "unserved-port"
)

// Finding is a problem of an input. It never contains a value of a Secret.
type Finding struct {
	Severity Severity `json:"severity"`
	Rule     string   `json:"rule"`
	// Kind is ConfigMap, Secret or DataPowerService.
	Kind string `json:"kind"`
	Name string `json:"name"`
	Key  string `json:"key,omitempty"`
	Line int    `json:"line,omitempty"`
	// Message says what is wrong and what to do. Rollout records identify a certain mistake by this text, so a changed
	// text would count as a new mistake and block the rollout of a single gateway.
	Message string `json:"message"`
	// Wording, unless it is empty, has more specific advice. Users see it in place of Message.
	Wording string `json:"wording,omitempty"`
	// Certain marks a mistake that takes an object down although the gateway starts. lint reports it as an error.
	Certain bool `json:"-"`
}

// String returns the location and the message.
func (f Finding) String() string {
	return origin{f.Kind, f.Name, f.Key, f.Line}.String() + ": " + f.Text()
}

// Text returns the message for users.
func (f Finding) Text() string { return cmp.Or(f.Wording, f.Message) }

// Findings are in the order in which they were found, which is the same for the same input.
type Findings []Finding

// Errors returns the findings that prevent a revision.
func (f Findings) Errors() Findings { return f.only(Error) }

// Warnings returns the findings with which a gateway still starts.
func (f Findings) Warnings() Findings { return f.only(Warning) }

func (f Findings) only(severity Severity) Findings {
	return slices.DeleteFunc(slices.Clone(f), func(one Finding) bool { return one.Severity != severity })
}

// Strings returns each finding as one line.
func (f Findings) Strings() []string {
	var lines []string
	for _, one := range f {
		lines = append(lines, one.String())
	}
	return lines
}

// Err returns the first errors as one error that fits a condition, or nil.
func (f Findings) Err() error {
	const shown = 5
	if lines := f.Errors().Strings(); len(lines) > 0 {
		return errors.New(text.Join(lines, shown, text.MaxNote))
	}
	return nil
}

// origin is a place in the inputs.
type origin struct {
	kind, name, key string
	line            int
}

func (o origin) withKey(key string) origin { o.key = key; return o }
func (o origin) withLine(line int) origin  { o.line = line; return o }

func (o origin) String() string {
	s := o.kind + " " + o.name
	if o.key != "" {
		s += ", key " + o.key
	}
	if o.line > 0 {
		s += fmt.Sprintf(", line %d", o.line)
	}
	return s
}

// report collects findings, each once.
type report struct {
	findings Findings
	seen     map[Finding]bool
	count    map[Severity]int
}

func newReport() *report { return &report{seen: map[Finding]bool{}, count: map[Severity]int{}} }

func (r *report) failed() bool { return r.count[Error] > 0 }

func (r *report) errorf(at origin, rule, format string, args ...any) {
	r.addf(Error, at, rule, format, args...)
}
func (r *report) warnf(at origin, rule, format string, args ...any) {
	r.addf(Warning, at, rule, format, args...)
}

func (r *report) addf(severity Severity, at origin, rule, format string, args ...any) {
	if r.count[severity] > maxFindings {
		return
	}
	message := text.Cut(fmt.Sprintf(format, args...), text.MaxNote)
	if r.count[severity] == maxFindings {
		rule, message = RuleLimit, fmt.Sprintf("only the first %d %ss are listed: correct them to see the rest", maxFindings, severity)
	}
	f := Finding{Severity: severity, Rule: rule, Kind: at.kind, Name: at.name, Key: at.key, Line: at.line, Message: message}
	if !r.seen[f] {
		r.seen[f] = true
		r.count[severity]++
		r.findings = append(r.findings, f)
	}
}
