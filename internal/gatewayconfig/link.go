// SPDX-License-Identifier: Apache-2.0

package gatewayconfig

import (
	"bytes"
	"cmp"
	"path"
	"strings"

	"github.com/datapower-operator/datapower-operator/api/datapower/v1beta3"
	"github.com/datapower-operator/datapower-operator/internal/gatewayconfig/archive"
	"github.com/datapower-operator/datapower-operator/internal/gatewayconfig/command"
	"github.com/datapower-operator/datapower-operator/internal/gatewayconfig/filetree"
	"github.com/datapower-operator/datapower-operator/internal/gatewayconfig/finding"
	"github.com/datapower-operator/datapower-operator/internal/gatewayconfig/lint"
)

// isOwnLine recognises the lines that a copy of a pod's start-up file has for the scripts. The scripts would act on
// such a line again.
func isOwnLine(line []byte) bool {
	return bytes.HasPrefix(line, []byte("# BEGIN datapower-operator")) ||
		bytes.HasPrefix(line, []byte("# END datapower-operator")) ||
		string(line) == "mkdir local:///"+loadingFolder || string(line) == "mkdir local:///"+loadedFolder
}

// withoutOwnLines empties those lines, in place.
func withoutOwnLines(text []byte) []byte {
	kept := text[:0]
	for line := range bytes.Lines(text) {
		if content := bytes.TrimSuffix(line, []byte("\n")); isOwnLine(content) {
			line = line[len(content):]
		}
		kept = append(kept, line...)
	}
	return kept
}

// output has the parts of a text, which share the memory of their sources. So the text is not in memory twice while the
// linter parses files.
type output []string

func (o *output) add(text string) {
	if text != "" {
		*o = append(*o, text)
	}
}

func (o *output) join() []byte {
	size := 0
	for _, text := range *o {
		size += len(text)
	}
	joined := make([]byte, 0, size)
	for _, text := range *o {
		joined = append(joined, text...)
	}
	return joined
}

// linker joins the files of one domain, so that each runs once.
type linker struct {
	*assembler
	domain v1beta3.Domain
	checks *lint.Domain
	// index finds a file by ConfigMap and key, and the last one of a key by the key alone.
	index map[finding.Place]*source
	// isTraced is true if [Input.Trace] gets the statements.
	isTraced bool
}

// link returns the commands of the domain's files, and checks them in the order in which they run. generated are the
// commands that precede them.
func (a *assembler) link(domain v1beta3.Domain, sources []*source, generated string) []byte {
	checks := a.linter.StartDomain(domain.Name, generated)
	if len(sources) == 0 {
		return nil
	}
	l := &linker{assembler: a, domain: domain, checks: checks, index: map[finding.Place]*source{}}
	l.isTraced = a.Trace != nil && len(sources) > 1
	for _, file := range sources {
		for _, p := range file.pieces {
			l.index[p.Place], l.index[finding.Place{Key: p.Key}] = file, file
		}
	}
	for _, file := range sources {
		if !strings.Contains(file.text, "config:") {
			continue
		}
		for s := range command.Statements(file.text) {
			if target := l.find(file, command.IncludedURL(s)); target != nil && target != file {
				target.included = true
			}
		}
	}
	var out output
	// The second round is for files that only run each other.
	for _, included := range []bool{false, true} {
		for _, file := range sources {
			if file.included == included {
				l.write(&out, file, 0)
			}
		}
	}
	l.finishChecks(sources)
	return withoutOwnLines(out.join())
}

// find returns the file of the domain that a URL names, or nil. A key of the same ConfigMap has priority.
func (l *linker) find(from *source, url string) *source {
	name, found := strings.CutPrefix(url, "config:")
	if !found {
		return nil
	}
	name = strings.TrimLeft(name, "/")
	return cmp.Or(l.index[from.WithKey(name)], l.index[finding.Place{Key: name}])
}

// addPlaceholders makes the files exist that a statement tests or includes.
func (l *linker) addPlaceholders(file *source, s command.Statement) {
	if tested := l.find(file, command.TestedURL(s.Command)); tested != nil {
		l.addPlaceholder(tested)
	}
	if s.Is("include-config") {
		if named := l.find(file, s.Value("config-url")); named != nil {
			l.addPlaceholder(named) // also if it is not executed at the start
		}
	}
}

// addPlaceholder makes a file exist without commands. So they run once, whether or not the gateway reads the file.
func (l *linker) addPlaceholder(file *source) {
	name, startup := filetree.Config.Path(l.domain.Name, "")+"/"+file.Key, filetree.StartupName(l.domain.Name)
	if file.Key != startup && !l.Has(name) {
		note := []byte("# The commands of this file are in " + startup + ".\n")
		l.put(filetree.Entry{File: archive.File{Path: name, Data: note}, From: file.Place})
	}
}

// write appends a file to out, unless it was written before. It inserts the files that this one runs: as files of their
// own, auto-user.cfg and auto-startup.cfg would replace ours.
func (l *linker) write(out *output, file *source, depth int) {
	if file.written {
		return
	}
	file.written = true
	if depth >= maxExecDepth {
		l.Errorf(file.Place, finding.Limit,
			"exceeds the limit of %d files that execute one another: execute it from the first", maxExecDepth)
		return
	}
	out.add("\n" + enter)
	copied, conditions := 0, 0
	remove := func(c command.Command) {
		out.add(strings.TrimRight(file.text[copied:c.Start()], " \t"))
		copied = len(file.text) - len(strings.TrimLeft(file.text[c.End():], " \t;"))
	}
	for s := range command.Statements(file.text) {
		if l.stopped() {
			return
		}
		if s.Word(0) == "%endif%" && conditions == 0 && depth > 0 {
			remove(s.Command) // it would end a condition of the outer file
		}
		conditions = openConditions(conditions, s)
		l.addPlaceholders(file, s)
		switch target := l.find(file, command.IncludedURL(s)); {
		case target != nil && !s.IsObject:
			remove(s.Command)
			l.write(out, target, depth+1)
			out.add("\n" + enter)
		case target != nil:
			out.add(file.text[copied:s.Start()])
			copied = s.Start()
			l.write(out, target, depth+1)
			out.add("\n" + enter)
		default:
			overridden := l.overridden(file, s)
			for _, c := range overridden {
				remove(c)
			}
			if len(overridden) == 0 {
				l.check(file, s)
			}
			l.noteUnsignalled(s)
			l.checks.NotePorts(s)
		}
	}
	out.add(strings.TrimSuffix(file.text[copied:], "\n"))
	out.add("\n")
	l.checks.EndFile()
	// Gateways save files that leave a condition open. It must not extend to what follows.
	out.add(strings.Repeat("%endif%\n", conditions))
}

func (l *linker) check(file *source, s command.Statement) {
	l.checks.Check(s, file.at)
	if l.isTraced {
		l.Trace(l.domain.Name, s, lint.Source{Text: file.text, PlaceOf: file.at})
	}
	l.checkShare()
}

func (l *linker) finishChecks(sources []*source) {
	l.checks.Finish(forLinter(sources))
	l.checkShare()
}

func forLinter(sources []*source) []lint.Source {
	files := make([]lint.Source, len(sources))
	for i, file := range sources {
		files[i] = lint.Source{Text: file.text, PlaceOf: file.at}
	}
	return files
}

func (l *linker) checkShare() {
	if l.share > 1 && l.linter.HasSkippedInput() {
		l.overLimit = true // The caller then tries again with the whole limit.
	}
}

// openConditions returns the number of open %if% after s.
func openConditions(open int, s command.Statement) int {
	for _, c := range s.Commands {
		switch c.Word(0) {
		case "%if%":
			open++
		case "%endif%":
			open = max(0, open-1)
		}
	}
	return open
}

// noteUnsignalled records an application domain that does not run its start-up file, or may not create a folder.
func (l *linker) noteUnsignalled(s command.Statement) {
	name := s.Word(1)
	if !s.Is("domain") || l.domain.Name != command.DefaultDomain || name == command.DefaultDomain {
		return
	}
	if s.Disabled() || s.Value("config-mode") == "import" ||
		path.Base(cmp.Or(s.Value("config-file"), filetree.StartupName(name))) != filetree.StartupName(name) ||
		!strings.Contains(cmp.Or(s.Value("file-permissions"), "Subdir"), "Subdir") {
		l.unsignalled[name] = true
	}
}
