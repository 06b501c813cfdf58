// SPDX-License-Identifier: Apache-2.0

// Package finding describes the problems that the assembly and the linter find in the inputs of a service.
package finding

import (
	"errors"
	"fmt"
	"slices"

	"github.com/datapower-operator/datapower-operator/internal/util/text"
)

// Severity says whether a finding prevents a revision.
type Severity string

// The severities.
const (
	Error   Severity = "error"
	Warning Severity = "warning"
	// Note is a doubt, or says that a check was skipped. It fails no command, and appears in no condition.
	Note Severity = "note"
)

// The rules, which [Rules] describes.
const (
	MissingObject   = "missing-object"
	InvalidValue    = "invalid-value"
	InvalidFile     = "invalid-file"
	Limit           = "limit"
	PathConflict    = "path-conflict"
	DuplicatePath   = "duplicate-path"
	SkippedFile     = "skipped-file"
	TopFolder       = "top-folder"
	ValueLength     = "value-length"
	Overridden      = "overridden"
	UnclosedQuote   = "unclosed-quote"
	MissingFile     = "missing-file"
	UndefinedObject = "undefined-object"
	DuplicatePort   = "duplicate-port"
	PeeringAddress  = "peering-address"
	UnservedPort    = "unserved-port"

	FileSyntax          = "file-syntax"
	MissingImport       = "missing-import"
	UncheckedFile       = "unchecked-file"
	UnresolvedReference = "unresolved-reference"
	UnclosedObject      = "unclosed-object"
	InvalidNumber       = "invalid-number"
	ConflictMarker      = "conflict-marker"
	UnusualSpace        = "unusual-space"
	PollingHandler      = "polling-handler"
	UnusableAddress     = "unusable-address"
	RemovedValue        = "removed-value"

	InvalidCertificate  = "invalid-certificate"
	KeyMismatch         = "key-mismatch"
	CertificateDates    = "certificate-dates"
	ReplacedCertificate = "replaced-certificate"
	EmptyCertificate    = "empty-certificate"
)

// Finding is a problem of an input. It never contains a value of a Secret.
type Finding struct {
	Severity Severity
	Rule     string
	Place
	// Replaced is the place of the earlier file of a [DuplicatePath].
	Replaced Place
	// Subject and Rule identify a certain mistake and an unserved port. Other findings need no subject.
	Subject Subject
	// NamedFile is the URL of the file that has the mistake, if a command names that file. It is empty for an import.
	NamedFile string
	// Message says what is wrong. It also says what to do, unless Remedy does.
	Message, Remedy string
	// Certain marks a mistake that the inputs prove, although the gateway starts. It has the [Effect] of its rule.
	Certain bool
}

// Subject is what a finding is about. It depends neither on a line nor on the wording of a message. Rollout records
// store a hash of the subject, so the subjects of a released rule must not change.
type Subject struct {
	// Domain is empty unless the subject belongs to one domain. Class is the command that names the subject, if any.
	Domain, Class string
	// Name is for example the name of an object, the URL of a file, or a port.
	Name string
}

// String returns the location and the message.
func (f Finding) String() string { return f.Place.String() + ": " + f.Text() }

// Text returns the message and the remedy.
func (f Finding) Text() string {
	if f.Remedy == "" {
		return f.Message
	}
	return text.Cut(f.Message+": "+f.Remedy, text.MaxNote)
}

// List has findings in the order in which they were found, which is the same for the same input.
type List []Finding

// Errors returns the findings that prevent a revision.
func (f List) Errors() List { return f.only(Error) }

// Warnings returns the findings with which a gateway still starts.
func (f List) Warnings() List { return f.only(Warning) }

func (f List) only(severity Severity) List {
	return slices.DeleteFunc(slices.Clone(f), func(one Finding) bool { return one.Severity != severity })
}

// Strings returns each finding as one line.
func (f List) Strings() []string {
	var lines []string
	for _, one := range f {
		lines = append(lines, one.String())
	}
	return lines
}

// Err returns the first errors as one error that fits a condition, or nil.
func (f List) Err() error {
	const shown = 5
	if lines := f.Errors().Strings(); len(lines) > 0 {
		return errors.New(text.Join(lines, shown, text.MaxNote))
	}
	return nil
}

// Place is a place in the inputs.
type Place struct {
	// Kind is ConfigMap, Secret or DataPowerService.
	Kind, Name, Key string
	Line            int
	// Field is the path of a field of the spec, if the finding is about one.
	Field string
	// Packed is zero unless the key is an archive, and the place is in one of the archive's files.
	Packed PackedPlace
}

// PackedPlace is a place in an archive. Line is 0 for a whole file.
type PackedPlace struct {
	Path string
	Line int
}

// WithKey returns the place of a key in the same object.
func (p Place) WithKey(key string) Place { p.Key = key; return p }

// WithLine returns the place of a line in the same key.
func (p Place) WithLine(line int) Place { p.Line = line; return p }

// WithField returns the place of a field of the spec.
func (p Place) WithField(path string) Place { p.Field = path; return p }

func (p Place) String() string {
	s := p.Kind + " " + p.Name
	if p.Key != "" {
		s += ", key " + p.Key
	}
	if p.Line > 0 {
		s += fmt.Sprintf(", line %d", p.Line)
	}
	return s
}

// MaxListed limits the findings of each severity. Certain mistakes have a [PerRuleLimit] of their own.
const MaxListed = 1000

// Report collects findings, each once.
type Report struct {
	Findings List
	// Overflowing has the rules with certain mistakes that are not listed.
	Overflowing []string
	seen        map[Finding]bool
	count       map[Severity]int
	certain     PerRuleLimit
	failed      bool
}

// NewReport returns an empty report.
func NewReport() *Report { return &Report{seen: map[Finding]bool{}, count: map[Severity]int{}} }

// Failed reports whether a finding is an error.
func (r *Report) Failed() bool { return r.failed }

// Errorf adds an error.
func (r *Report) Errorf(at Place, rule, format string, args ...any) {
	r.Addf(Finding{Severity: Error, Rule: rule, Place: at}, format, args...)
}

// Warnf adds a warning.
func (r *Report) Warnf(at Place, rule, format string, args ...any) {
	r.Addf(Finding{Severity: Warning, Rule: rule, Place: at}, format, args...)
}

// Addf adds a finding with a formatted message.
func (r *Report) Addf(f Finding, format string, args ...any) {
	if !r.mayHaveRoom(f) {
		return
	}
	f.Message = text.Cut(fmt.Sprintf(format, args...), text.MaxNote)
	// A file that several domains run would otherwise give the user the same line several times.
	shown := f
	shown.Subject = Subject{}
	shown.NamedFile = ""
	if r.seen[shown] {
		return
	}
	r.seen[shown] = true
	r.failed = r.failed || f.Severity == Error
	if !r.takeRoom(f) {
		message := fmt.Sprintf("only the first %d %ss are listed: correct them to see the rest", MaxListed, f.Severity)
		f = Finding{Severity: f.Severity, Rule: Limit, Place: f.Place, Message: message}
	}
	r.Findings = append(r.Findings, f)
}

func (r *Report) mayHaveRoom(f Finding) bool {
	if f.Certain {
		return !slices.Contains(r.Overflowing, f.Rule)
	}
	return r.count[f.Severity] <= MaxListed
}

// takeRoom counts a finding, and reports whether the finding is listed.
func (r *Report) takeRoom(f Finding) bool {
	if !f.Certain {
		r.count[f.Severity]++
		return r.count[f.Severity] <= MaxListed
	}
	fits := r.certain.Take(f.Rule)
	if !fits {
		r.Overflowing = append(r.Overflowing, f.Rule)
	}
	return fits
}
