// SPDX-License-Identifier: Apache-2.0

package lint

import (
	"cmp"
	"maps"
	"regexp"
	"slices"
	"strings"

	"github.com/datapower-operator/datapower-operator/internal/gatewayconfig/command"
	"github.com/datapower-operator/datapower-operator/internal/gatewayconfig/finding"
	"github.com/datapower-operator/datapower-operator/internal/gatewayconfig/lint"
)

// This file follows the settings of objects through the files of a domain, and finds those that another file undoes.

// setting is a command within an object.
type setting struct {
	// object has the words of the command that opens the object, such as mpgw "proxy".
	object string
	name   string
	// value has the arguments. It is "on" for a command without arguments, and "off" for "no NAME".
	value string
	at    finding.Place
}

// undoneSetting is a setting that has no effect because of a command in another file.
type undoneSetting struct {
	setting
	// by is the place of that command, and byReset is true if that command is reset.
	by      finding.Place
	byReset bool
	// isSetAgain is true if the setting has another value after the last file.
	isSetAgain bool
}

// domainSettings has the settings of one domain.
type domainSettings struct {
	// objects has the settings that are in force, by object and name. It lacks the commands in waiting.
	objects map[string]map[string][]setting
	// waiting has the commands of the objects that only one file has opened so far. Few objects are in two files, and
	// applying all commands would slow a large project down.
	waiting map[string]*commandsOfFile
	undone  []undoneSetting
	// open is the object that the next single command may belong to, or "".
	open string
	// isIndented is true if only the indentation shows which commands belong to the open object.
	isIndented bool
	// isAtTop is true if the next command is outside of any object.
	isAtTop bool
	// doubtful is 0 while commands certainly run. Otherwise it counts the open %if% blocks, beginning with the
	// outermost block whose condition may be false.
	doubtful int
	// file identifies the present file by the place of its first line.
	file finding.Place
}

// commandsOfFile are the commands that one file has for one object.
type commandsOfFile struct {
	file     finding.Place
	placeOf  func(line int) finding.Place
	commands []command.Command
}

func newDomainSettings() *domainSettings {
	return &domainSettings{objects: map[string]map[string][]setting{}, waiting: map[string]*commandsOfFile{}}
}

// serviceSettings follows the domains of a service. It keeps the settings of only one domain in memory.
type serviceSettings struct {
	domain  string
	current *domainSettings
	// undone has the settings without effect of each finished domain.
	undone map[string][]undoneSetting
}

// trace receives each statement of the service from the assembly, in the order in which a gateway runs them.
func (all *serviceSettings) trace(domain string, s command.Statement, file lint.Source) {
	if all.current == nil || domain != all.domain {
		all.finishDomain()
		all.domain = domain
		all.current = newDomainSettings()
	}
	all.current.follow(s, file)
}

// finishDomain stores the result of the present domain. Call it once more after the service's last statement.
func (all *serviceSettings) finishDomain() {
	if all.current != nil {
		all.undone[all.domain] = all.current.withoutEffect()
		all.current = nil
	}
}

// commonClasses open an object also without indentation. [command.Statements] groups further classes.
var commonClasses = []string{
	"acl", "action", "loadbalancer-group", "matching", "rule", "stylepolicy", "user-agent", "valcred", "web-mgmt",
	"xml-manager", "xml-mgmt",
}

func (d *domainSettings) follow(s command.Statement, file lint.Source) {
	if first := file.PlaceOf(1); first != d.file {
		d.file = first
		d.open = ""
		d.isAtTop = true
	}
	if d.followCondition(s.Command) {
		return
	}
	isBoundary := command.IsBoundary(s.Command)
	indentsNext := !s.IsObject && s.IndentsNext(file.Text)
	isCommon := len(s.Words) <= 2 && slices.Contains(commonClasses, s.Word(0))
	switch {
	case s.IsObject:
		d.add(objectOf(s.Command), s.Settings, file)
		d.open = ""
	case isBoundary:
		d.open = ""
	case indentsNext && !s.Indented, isCommon && d.isAtTop:
		d.open = objectOf(s.Command)
		d.isIndented = indentsNext
	case indentsNext, d.isIndented && !s.Indented: // A nested block begins, or the object has ended.
		d.open = ""
	case d.open != "":
		d.add(d.open, []command.Command{s.Command}, file)
	}
	d.isAtTop = s.IsObject || isBoundary
}

// followCondition reports whether a command is part of a condition.
func (d *domainSettings) followCondition(c command.Command) bool {
	switch c.Word(0) {
	case "%if%":
		if d.doubtful > 0 || c.Word(1) != "available" {
			d.doubtful++
		}
	case "%else%":
		d.doubtful = max(d.doubtful, 1)
	case "%endif%":
		d.doubtful = max(d.doubtful-1, 0)
	default:
		return false
	}
	return true
}

// objectOf returns the same text for all spellings of a command that opens an object.
func objectOf(c command.Command) string {
	if len(c.Words) == 1 {
		return c.Word(0)
	}
	last := len(c.Words) - 1
	return joined(c.Words[:last]) + " " + command.Quote(c.Word(last))
}

func joined(words []command.Word) string {
	texts := make([]string, len(words))
	for i, word := range words {
		texts[i] = word.Text
	}
	return strings.Join(texts, " ")
}

// add records the commands for an object that certainly run.
func (d *domainSettings) add(object string, commands []command.Command, file lint.Source) {
	earlier := d.waiting[object]
	isShared := earlier != nil && earlier.file != d.file
	if earlier == nil || isShared {
		d.apply(object)
		d.waiting[object] = &commandsOfFile{file: d.file, placeOf: file.PlaceOf}
	}
	own := d.waiting[object]
	own.commands = slices.Grow(own.commands, len(commands))
	for _, c := range commands {
		if !d.followCondition(c) && d.doubtful == 0 {
			own.commands = append(own.commands, c)
		}
	}
}

// apply applies the waiting commands of an object.
func (d *domainSettings) apply(object string) {
	if waiting := d.waiting[object]; waiting != nil {
		for _, c := range waiting.commands {
			d.set(object, c, waiting.placeOf(c.Line))
		}
		delete(d.waiting, object)
	}
}

func newSetting(object string, c command.Command, at finding.Place) setting {
	s := setting{object: object, name: c.Word(0), value: joined(c.Words[1:]), at: at}
	switch {
	case len(c.Words) == 1:
		s.value = "on"
	case len(c.Words) == 2 && s.name == "no":
		s.name = s.value
		s.value = "off"
	}
	return s
}

func (d *domainSettings) set(object string, c command.Command, at finding.Place) {
	s := newSetting(object, c, at)
	if c.Word(0) == "reset" {
		for _, earlier := range d.objects[object] {
			d.undo(earlier, s)
		}
		d.objects[object] = map[string][]setting{}
		return
	}
	if d.objects[object] == nil {
		d.objects[object] = map[string][]setting{}
	}
	earlier := d.objects[object][s.name]
	if len(earlier) > 0 && s.replacesEarlier() {
		d.undo(earlier, s)
		earlier = nil
	}
	d.objects[object][s.name] = append(earlier, s)
}

func (d *domainSettings) undo(settings []setting, by setting) {
	for _, s := range settings {
		if s.at.WithLine(0) != by.at.WithLine(0) {
			d.undone = append(d.undone, undoneSetting{setting: s, by: by.at, byReset: by.name == "reset"})
		}
	}
}

// These patterns follow drMgmt.xml, the management schema of the firmware. It has about 250 settings that add an entry
// to a list, and about 2,200 settings that have one value.
var (
	singleName = regexp.MustCompile(`(^|-)(address|alias|file|host|interval|level|mode|name|port|size|state|timeout|` +
		`type)$|-(location|url)$|^(allowed-features|idcred|input|output|priority|protocols|ssl-client|ssl-server|` +
		`stylepolicy|transform|valcred|xml-manager)$`)
	listName = regexp.MustCompile(`^(eai-trigger-url|(email|ip-secondary)-address|static-host|secondary-int|` +
		`user-policy|(application|audit-log|request-content|response-content)-type)$`)
	singleValue = regexp.MustCompile(`^(on|off|enabled|disabled)$`)
)

// replacesEarlier reports whether a setting certainly replaces the earlier settings of its name, and does not add an
// entry to a list.
func (s setting) replacesEarlier() bool {
	class, _, _ := strings.Cut(s.object, " ")
	switch {
	case listName.MatchString(s.name):
		return false
	case s.name == "value", s.name == "variable":
		return class == "action"
	case s.name == "acl":
		return class == "mpgw" || strings.HasPrefix(class, "source-")
	}
	return singleName.MatchString(s.name) || singleValue.MatchString(s.value)
}

// withoutEffect returns the undone settings that no later command has restored.
func (d *domainSettings) withoutEffect() (found []undoneSetting) {
	for _, object := range slices.Sorted(maps.Keys(d.objects)) {
		d.apply(object)
	}
	inForce := map[[3]string]bool{}
	for _, object := range d.objects {
		for _, settings := range object {
			for _, s := range settings {
				inForce[[3]string{s.object, s.name, s.value}] = true
			}
		}
	}
	for _, s := range d.undone {
		if !inForce[[3]string{s.object, s.name, s.value}] {
			s.isSetAgain = len(d.objects[s.object][s.name]) > 0
			found = append(found, s)
		}
	}
	slices.SortFunc(found, func(a, b undoneSetting) int {
		return cmp.Or(a.at.Line-b.at.Line, cmp.Compare(a.name, b.name))
	})
	return found
}
