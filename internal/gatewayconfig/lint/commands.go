// SPDX-License-Identifier: Apache-2.0

package lint

import (
	"slices"
	"strings"

	"github.com/datapower-operator/datapower-operator/internal/gatewayconfig/command"
	"github.com/datapower-operator/datapower-operator/internal/gatewayconfig/finding"
	"github.com/datapower-operator/datapower-operator/internal/gatewayconfig/textfile"
)

// Source is a file of commands.
type Source struct {
	Text string
	// PlaceOf returns the place of a line.
	PlaceOf func(line int) finding.Place
}

// Finish runs the checks that need the whole domain. It follows the last statement of the domain.
func (d *Domain) Finish(sources []Source) {
	for s := range command.Objects(d.generated) {
		d.names.define(s.Command)
		if s.Word(0) == certificateClass { // The assembly has checked the keys of peerings.
			d.crypto.addCommand(s.Command, true)
		}
	}
	d.texts = append(d.texts, d.generated)
	for _, source := range sources {
		d.texts = append(d.texts, source.Text)
		file := commandFile{Domain: d, Source: source}
		for s := range command.Objects(source.Text) {
			if d.Stopped() {
				return
			}
			file.check(s)
		}
	}
	if d.domain == command.DefaultDomain {
		d.hasHiddenCommands = d.isIncomplete()
	}
	d.checkNames()
	d.checkCrypto()
	d.checkContents()
}

// commandFile checks the statements of one source.
type commandFile struct {
	*Domain
	Source
	// doubtful counts the open conditions since the first one that may be false.
	doubtful int
	// disabled is true within a disabled object whose settings arrive as single commands.
	disabled bool
	// outer is the command of the open object if [command.Objects] does not group the settings of that object.
	outer string
	// hasQuery is true within an action whose transform is a query.
	hasQuery                     bool
	hasConflict, hasUnusualSpace bool
}

func (f *commandFile) check(s command.Statement) {
	if isSetting := f.followOuter(s); !isSetting || !slices.Contains(namedLikeTheirClass, s.Word(0)) {
		f.names.define(s.Command)
	}
	f.hasQuery = isQuery(s.Value("transform-language"))
	if !s.Disabled() {
		f.notePolling(f.PlaceOf(s.Line), s.Word(0), s.Word(1))
	}
	if s.Word(0) == "import-package" && !f.readPackages[s.Word(1)] {
		f.hasInclude = true // The gateway may import the package without import-execute.
		f.noteHiddenCommands()
	}
	if !s.IsObject {
		disables := s.Word(0) == "admin-state" && s.Word(1) == "disabled"
		f.disabled = disables || (f.disabled && !command.IsBoundary(s.Command))
		f.crypto.addCommand(s.Command, f.doubtful == 0 && !s.Unclosed)
		f.checkCommand(command.Command{}, s.Command, !f.disabled)
		return
	}
	f.disabled = false
	next := f.checkExit(s)
	enabled := !s.Disabled()
	for i, c := range s.Settings {
		if i >= next { // These commands belong to other objects.
			f.names.define(c)
		}
		f.checkCommand(s.Command, c, enabled && i < next)
	}
}

// followOuter updates the field outer, and reports whether a statement is a single setting. Only the indentation shows
// where an object of an unknown class begins.
func (f *commandFile) followOuter(s command.Statement) (isSetting bool) {
	switch name := s.Word(0); {
	case s.IsObject, name == "exit", name == "top":
		f.outer = ""
	case !strings.HasPrefix(name, "%") && s.IndentsNext(f.Text):
		f.outer = name
	default:
		return s.Indented && (f.outer != "" || name == passwordAlias)
	}
	return false
}

// otherExits are commands that may also leave an object.
var otherExits = []string{"cancel", "end", "ex", "exi", "exit", "quit"}

// checkExit reports an object without exit, and returns the number of settings that belong to the object.
func (f *commandFile) checkExit(s command.Statement) (settings int) {
	mistake := finding.Finding{
		Rule: finding.UnclosedObject, Subject: finding.Subject{Domain: f.domain, Class: s.Word(0), Name: s.Word(1)},
		Remedy: "add exit after its last setting",
	}
	mayLeave := func(c command.Command) bool { return slices.Contains(otherExits, strings.ToLower(c.Word(0))) }
	if at := slices.IndexFunc(s.Settings, mayLeave); at >= 0 {
		return at
	}
	next := s.NextObject(f.Text)
	isUnfinished := s.Exit == nil && len(s.Settings) > 0 && s.Settings[0].Indented
	switch {
	case f.doubtful > 0:
	case next >= 0:
		mistake.Place, mistake.Certain = f.PlaceOf(s.Line), !f.mayEditCommands(f.domain)
		f.mistakef(mistake, "%s %.200q is not closed before %s %.200q begins",
			s.Word(0), s.Word(1), s.Settings[next].Word(0), s.Settings[next].Word(1))
	case isUnfinished && s.WordCount <= command.MaxObjectWords: // No record shows whether a gateway keeps the object.
		mistake.Place = f.PlaceOf(s.Line)
		f.mistakef(mistake, "%s %.200q is not closed", s.Word(0), s.Word(1))
	}
	if next < 0 {
		return len(s.Settings)
	}
	return next
}

// checkCommand checks a setting of an object. The object has no words if it is unknown.
func (f *commandFile) checkCommand(object, c command.Command, enabled bool) {
	f.checkCharacters(c)
	switch name := c.Word(0); {
	case name == "%if%" && (f.doubtful > 0 || c.Word(1) != "available"):
		f.doubtful++
		f.noteHiddenCommands()
	case name == "%else%":
		f.doubtful = max(f.doubtful, 1)
		f.noteHiddenCommands()
	case name == "%endif%":
		f.doubtful = max(f.doubtful-1, 0)
	case enabled && f.doubtful == 0 && !c.Unclosed:
		at := f.PlaceOf(c.Line)
		f.names.useAll(at, object, f.outer, c)
		f.checkNumberOfCommand(at, object, c)
		for _, word := range c.Words[1:] {
			f.reach(name, word.Text, f.hasQuery)
		}
	}
}

// checkCharacters reports the first conflict marker and the first unusual space of the file.
func (f *commandFile) checkCharacters(c command.Command) {
	if !f.hasConflict && textfile.IsConflictMarker(c.Word(0)) {
		at := f.PlaceOf(c.Line)
		f.hasConflict = true
		f.mistakef(finding.Finding{
			Rule: finding.ConflictMarker, Place: at, Certain: !f.mayEditCommands(f.domain),
			Subject: finding.Subject{Domain: f.domain, Name: at.Key},
		}, "the line is a conflict marker of a merge: resolve the conflict")
	}
	for _, word := range c.Words {
		if f.hasUnusualSpace || strings.HasPrefix(word.Text, "#") {
			return
		}
		if space := command.UnusualSpace(word.Text); space != 0 && !word.Quoted {
			f.hasUnusualSpace = true
			f.Report.Warnf(f.PlaceOf(c.Line), finding.UnusualSpace,
				"the line has the invisible character %U outside of quotes: use plain spaces in the whole file", space)
		}
	}
}
