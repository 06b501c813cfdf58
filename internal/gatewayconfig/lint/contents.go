// SPDX-License-Identifier: Apache-2.0

package lint

import (
	"fmt"
	"maps"
	"net/url"
	"path"
	"slices"
	"strings"

	"github.com/datapower-operator/datapower-operator/internal/gatewayconfig/command"
	"github.com/datapower-operator/datapower-operator/internal/gatewayconfig/filetree"
	"github.com/datapower-operator/datapower-operator/internal/gatewayconfig/finding"
	"github.com/datapower-operator/datapower-operator/internal/gatewayconfig/marker"
	"github.com/datapower-operator/datapower-operator/internal/gatewayconfig/syntax"
)

// MaxParseCost bounds the sum of [syntax.Result.Cost] for one service. Further files are not parsed.
const MaxParseCost = 64 << 20

// reachedFile is a file of the domain's local: that a command reaches, directly or through other files.
type reachedFile struct {
	name   string
	format syntax.Format
}

// reach queues the file that the value of a setting or a property names, if the gateway parses that file.
func (d *Domain) reach(setting, value string, hasQuery bool) {
	name := command.LocalPath(value)
	if name == "" || slices.Contains(nonReaders, setting) {
		return
	}
	file := filetree.Local.Path(d.domain, name)
	if hasQuery && strings.EqualFold(setting, "transform") {
		d.named[file] = true
	} else if format := formatFor(setting, name, d.Files.Entries[file].Data); format != syntax.Unknown {
		d.enqueue(reachedFile{path.Clean(name), format})
	}
}

func (d *Domain) enqueue(file reachedFile) {
	at := filetree.Local.Path(d.domain, file.name)
	if entry, exists := d.Files.Entries[at]; exists && !entry.Secret && isWithinLocal(file.name) && !d.reached[file] {
		d.reached[file], d.named[at], d.queue = true, true, append(d.queue, file)
	}
}

// isWithinLocal reports whether a clean path stays in the folder of the domain.
func isWithinLocal(name string) bool { return name != ".." && !strings.HasPrefix(name, "../") }

func (d *Domain) checkContents() {
	d.namedByCommands = maps.Clone(d.reached)
	d.checkQueue()
	d.mayNotRun = true
	for _, file := range d.optionalQueue {
		d.enqueue(file)
	}
	d.checkQueue()
}

func (d *Domain) checkQueue() {
	for ; len(d.queue) > 0 && !d.Stopped(); d.queue = d.queue[1:] {
		if d.parseCost <= d.MaxParseCost {
			d.checkContent(d.queue[0])
		}
		if d.parseCost > d.MaxParseCost {
			d.noteUnreadFile(d.queue[0])
		}
	}
}

// noteUnreadFile records that the mistakes or the imports of a file are unknown.
func (d *Domain) noteUnreadFile(file reachedFile) {
	d.gaps.add(finding.UnreadFile(d.domain, localURL(file.name)), finding.FileSyntax, finding.MissingImport)
}

func (d *Domain) checkContent(file reachedFile) {
	own := filetree.Local.Path(d.domain, file.name)
	entry, name := d.Files.Entries[own], localURL(file.name)
	var namedFile string
	if d.namedByCommands[file] {
		namedFile = name
	}
	result := d.parse(entry, file, finding.Warning)
	if result.Mistake.Line > 0 {
		mayBeCompleted := d.mayBeEdited(own) || d.mayCompleteLine(entry.Data, result.Mistake.Line)
		d.mistakef(finding.Finding{
			Rule: finding.FileSyntax, Place: placeIn(entry, result.Mistake.Line),
			Certain: !d.mayNotRun && !mayBeCompleted, NamedFile: namedFile,
			Subject: finding.Subject{Domain: d.domain, Name: name}, Remedy: "correct the file",
		}, "%s: %s", nameAt(entry, name, result.Mistake.Line), result.Mistake.Cause)
	}
	if !result.HasAllImports && (file.format == syntax.XML || file.format == syntax.Script) {
		d.noteUnreadFile(file)
	}
	for _, imported := range result.Imports {
		if missing := d.follow(file, imported); missing != "" {
			isNeeded := !imported.Optional && !d.mayNotRun && !d.supply.files[own]
			d.mistakef(finding.Finding{
				Rule: finding.MissingImport, Place: placeIn(entry, imported.Line), NamedFile: namedFile,
				Certain: isNeeded && !d.mayGetImport(file.format, imported.Location, missing),
				Subject: finding.Subject{Domain: d.domain, Name: localURL(missing)},
			}, "%s: %s", nameAt(entry, name, imported.Line), d.describeMissing(missing))
		}
	}
}

// mayGetImport reports whether the gateway may find a file that [Domain.follow] has not found under its name.
func (d *Domain) mayGetImport(format syntax.Format, location, name string) bool {
	mayGet := func(spelling string) bool { return d.mayGetFile(filetree.Local, spelling) }
	isCopied := func(spelling string) bool { return d.isCopied(filetree.Local, spelling) }
	mayBeAtTop := format == syntax.Script && slices.ContainsFunc(spellings(format, location), isCopied)
	return mayBeAtTop || slices.ContainsFunc(spellings(format, name), mayGet)
}

// CheckOtherFiles parses the files of local: that no command reaches, because the running gateway may choose them. Such
// a file may also be a template or a leftover, so its mistakes are notes. Call it after all domains are finished.
func (l *Linter) CheckOtherFiles() {
	for _, at := range slices.Sorted(maps.Keys(l.Files.Entries)) {
		entry := l.Files.Entries[at]
		name, isLocal := strings.CutPrefix(at, filetree.Local.Path(entry.Domain, "")+"/")
		if !isLocal || entry.Secret || l.named[at] || l.parseCost > l.MaxParseCost || l.Stopped() {
			continue
		}
		file := reachedFile{name, syntax.FormatOf(name)}
		if mistake := l.parse(entry, file, finding.Note).Mistake; mistake.Line > 0 {
			at := placeIn(entry, mistake.Line)
			l.Report.Addf(finding.Finding{Severity: finding.Note, Rule: finding.FileSyntax, Place: at},
				"%s: %s; no command names this file", nameAt(entry, localURL(name), mistake.Line), mistake.Cause)
		}
	}
}

// parse reads a file within the limits. It reports a file that is past a limit with the given severity.
func (l *Linter) parse(entry filetree.Entry, file reachedFile, severity finding.Severity) syntax.Result {
	if marker.IsFile(entry.Data) {
		return syntax.Result{HasAllImports: true} // The marker has a finding of its own.
	}
	result := syntax.Read(file.format, entry.Data, l.MaxParseCost-l.parseCost, l.ReadScript)
	f, url := finding.Finding{Severity: severity, Rule: finding.UncheckedFile, Place: entry.From}, localURL(file.name)
	switch l.parseCost += result.Cost; {
	case l.parseCost > l.MaxParseCost:
		l.reportTooManyFiles(severity, entry.From, url)
	case result.Skipped != "":
		f.Remedy = "split or simplify the file, or check it yourself"
		l.Report.Addf(f, "%.200q is not checked, because %s", url, result.Skipped)
	case result.Doubt != "":
		f.Severity = finding.Note
		l.Report.Addf(f, "%.200q is not fully checked, because %s", url, result.Doubt)
	}
	return result
}

func (l *Linter) reportTooManyFiles(severity finding.Severity, at finding.Place, url string) {
	l.Report.Addf(finding.Finding{
		Severity: severity, Rule: finding.UncheckedFile, Place: at,
		Remedy: "distribute the domains over several services",
	}, "%.200q and the files after it are not checked, because the checks of the service have reached their limit", url)
}

func localURL(name string) string { return "local:///" + name }

// placeIn returns the place of a line of a file. That line is a line of the key only if the key is not an archive.
func placeIn(entry filetree.Entry, line int) finding.Place {
	at := entry.From
	if at.Packed.Path == "" {
		return at.WithLine(line)
	}
	at.Packed.Line = line
	return at
}

// nameAt names a file in a message. It adds the line only if the place is an archive, and so does not show the line.
func nameAt(entry filetree.Entry, url string, line int) string {
	if entry.From.Packed.Path == "" {
		return fmt.Sprintf("%.200q", url)
	}
	return fmt.Sprintf("%.200q, line %d", url, line)
}

// apiConnectFolder has the files that API Connect installs at run time.
const apiConnectFolder = "isp/"

// follow queues the file that an import names. It returns the path of that file if the domain's inputs lack it.
func (d *Domain) follow(from reachedFile, imported syntax.Import) (missing string) {
	location := imported.Location
	name, isKnown := resolve(from, location)
	if !isKnown {
		return ""
	}
	has := func(name string) bool { return d.Files.Has(filetree.Local.Path(d.domain, name)) }
	for _, candidate := range spellings(from.format, name) {
		if !has(candidate) {
			continue
		}
		switch module := (reachedFile{candidate, syntax.FormatOf(candidate)}); {
		case imported.Optional && !d.mayNotRun:
			d.optionalQueue = append(d.optionalQueue, module)
		case from.format == syntax.Script:
			d.enqueue(module)
		default:
			d.enqueue(reachedFile{candidate, syntax.XML})
		}
		return ""
	}
	// No public record has the order in which a gateway searches for a module, so the top of local: counts too.
	mayBeAtTop := from.format == syntax.Script && slices.ContainsFunc(spellings(from.format, location), has)
	if mayBeAtTop || d.Files.Unknown[filetree.Local.Path(d.domain, "")] || strings.HasPrefix(name, apiConnectFolder) {
		return ""
	}
	return name
}

// resolve returns the path in local: that a location stands for. It returns false for other schemes, for modules of
// the firmware, and for locations that it does not understand.
func resolve(from reachedFile, location string) (name string, isKnown bool) {
	isRelativeModule := strings.HasPrefix(location, "./") || strings.HasPrefix(location, "../")
	switch name = command.LocalPath(location); {
	case strings.ContainsAny(location, `?#*${\`):
		return "", false
	case name != "":
	case strings.Contains(location, ":"), strings.HasPrefix(location, "//"),
		from.format == syntax.Script && !isRelativeModule:
		return "", false
	case strings.HasPrefix(location, "/"):
		name = location[1:]
	default:
		name = path.Join(path.Dir(from.name), location)
	}
	name = path.Clean(name)
	return name, isWithinLocal(name)
}

// spellings returns the paths that an import may mean.
func spellings(format syntax.Format, name string) []string {
	if format == syntax.Script {
		return []string{name + ".js", name, name + ".json"}
	}
	if unescaped, err := url.PathUnescape(name); err == nil {
		return []string{path.Clean(unescaped), name}
	}
	return []string{name}
}

func (d *Domain) describeMissing(name string) string {
	for _, spelling := range []string{name, name + ".js"} {
		if advice := d.adviceOnCase(filetree.Local, localURL(name), spelling); advice != "" {
			return advice
		}
	}
	return fmt.Sprintf("no input has the file %.200q: add it to dpApp.local of domain %s, or correct the URL",
		localURL(name), d.domain)
}
