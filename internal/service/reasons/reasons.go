// SPDX-License-Identifier: Apache-2.0

// Package reasons is the catalogue of all reasons of conditions and events, and of all kinds of warnings. The data is
// in reasons.yaml. The plugin reads the next steps, and hack/reasondoc writes the reference page.
package reasons

import (
	"cmp"
	_ "embed" // for the catalogue
	"slices"
	"strconv"
	"strings"
	"sync"

	"sigs.k8s.io/yaml"
)

// Separator stands between alternative next steps.
const Separator = "; "

// Names of next steps that the code uses.
const (
	undo    = "undo"
	correct = "correctNamed"
	promote = "promote"
	unknown = "followMessage"
)

// Catalogue is the content of reasons.yaml.
type Catalogue struct {
	// Steps has the next steps by their names.
	Steps map[string]string `json:"steps"`
	// Service, Warnings and API have the reasons of the group datapower.ibm.com, the kinds of status.warnings, and the
	// reasons of an ExposedAPI.
	Service  map[string]Row `json:"service"`
	Warnings map[string]Row `json:"warnings"`
	API      map[string]Row `json:"api"`
}

// Row explains one reason.
type Row struct {
	Meaning string `json:"meaning"`
	// Next has the names of alternative next steps. It is empty if the user has nothing to do.
	Next []string `json:"next"`
}

//go:embed reasons.yaml
var data []byte

// Load returns the catalogue, which callers must not change.
var Load = sync.OnceValues(func() (c Catalogue, err error) {
	err = yaml.UnmarshalStrict(data, &c)
	return c, err
})

// Text returns the next steps of a row. NAME stands for a service with its namespace flag, and SELECTOR for the labels
// of its pods with that flag.
func (c Catalogue) Text(row Row) string {
	steps := make([]string, len(row.Next))
	for i, name := range row.Next {
		steps[i] = c.Steps[name]
	}
	return strings.Join(steps, Separator)
}

// NextStep returns the next steps for the kind of a warning, or else for a reason. kind may be empty.
func NextStep(reason, kind string) string {
	c, _ := Load() // A test loads the embedded file.
	return cmp.Or(c.Text(c.Warnings[kind]), c.Text(c.Service[reason]), c.Steps[unknown])
}

// UndoFirst returns next steps that begin with the undo of the change.
func UndoFirst(steps string) string {
	c, _ := Load()
	isUndo := func(step string) bool { return step == c.Steps[undo] }
	others := slices.DeleteFunc(strings.Split(steps, Separator), isUndo)
	return strings.Join(slices.Insert(others, 0, c.Steps[undo]), Separator)
}

// WithoutUndo returns next steps for a change that an undo cannot take back. The undo gives way to replacement, or to
// the advice to correct the change if replacement is empty.
func WithoutUndo(steps, replacement string) string {
	c, _ := Load()
	return strings.ReplaceAll(steps, c.Steps[undo], cmp.Or(replacement, c.Steps[correct]))
}

// WithRevision returns next steps whose promotion names the soaking revision. If the number is unknown and therefore 0,
// the step gives way to the command that finds the number.
func WithRevision(steps string, number int64) string {
	if number != 0 {
		return strings.ReplaceAll(steps, "NUMBER", strconv.FormatInt(number, 10))
	}
	c, _ := Load()
	const find = "Find the command that promotes the change: kubectl datapower rollout status NAME"
	return strings.ReplaceAll(steps, c.Steps[promote], find)
}

// WithUndoFlag returns next steps whose undo has a flag.
func WithUndoFlag(steps, flag string) string {
	c, _ := Load()
	return WithoutUndo(steps, c.Steps[undo]+" "+flag)
}
