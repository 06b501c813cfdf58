// SPDX-License-Identifier: Apache-2.0

package gatewayconfig

import (
	"bytes"
	"cmp"
	"path"
	"strings"

	"github.com/datapower-operator/datapower-operator/api/datapower/v1beta3"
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

// linker joins the files of one domain, so that each runs once.
type linker struct {
	*assembler
	domain v1beta3.Domain
	linter *linter
	// index finds a file by ConfigMap and key, and the last one of a key by the key alone.
	index map[origin]*source
}

// link returns the commands of the domain's files, and checks them in the order in which they run. generated are the
// commands that precede them.
func (a *assembler) link(domain v1beta3.Domain, sources []*source, generated string) []byte {
	a.listeners.addText(domain.Name, generated, a.service)
	if len(sources) == 0 {
		return nil
	}
	l := &linker{assembler: a, domain: domain, linter: newLinter(a, domain.Name, generated), index: map[origin]*source{}}
	size := 0
	for _, file := range sources {
		size += len(file.text) + 2*len(enter)
		for _, p := range file.pieces {
			l.index[p.origin], l.index[origin{key: p.key}] = file, file
		}
	}
	for _, file := range sources {
		if !strings.Contains(file.text, "config:") {
			continue
		}
		for s := range statements(file.text) {
			if target := l.find(file, includedURL(s)); target != nil && target != file {
				target.included = true
			}
		}
	}
	var out bytes.Buffer
	out.Grow(size)
	// The second round is for files that only run each other.
	for _, included := range []bool{false, true} {
		for _, file := range sources {
			if file.included == included {
				l.write(&out, file, 0)
			}
		}
	}
	return withoutOwnLines(out.Bytes())
}

// includedURL returns the URL of the file that s runs at the start, or "".
func includedURL(s statement) string {
	switch {
	case s.Word(0) == "exec":
		return s.Word(1)
	case s.is("include-config") && !s.disabled() && s.value("auto-execute") != "off":
		return s.value("config-url")
	}
	return ""
}

// find returns the file of the domain that a URL names, or nil. A key of the same ConfigMap has priority.
func (l *linker) find(from *source, url string) *source {
	name, found := strings.CutPrefix(url, "config:")
	if !found {
		return nil
	}
	name = strings.TrimLeft(name, "/")
	return cmp.Or(l.index[from.withKey(name)], l.index[origin{key: name}])
}

// testedURL returns the URL of "%if% isfile URL", or "".
func testedURL(c Command) string {
	if c.Word(0) == "%if%" && c.Word(1) == "isfile" {
		return c.Word(2)
	}
	return ""
}

// addPlaceholder makes a file exist without commands. So they run once, whether or not the gateway reads the file.
func (l *linker) addPlaceholder(file *source) {
	name, startup := configArea.path(l.domain.Name, "")+"/"+file.key, startupName(l.domain.Name)
	if file.key != startup && !l.has(name) {
		l.put(entry{File: File{Path: name, Data: []byte("# The commands of this file are in " + startup + ".\n")}, from: file.origin})
	}
}

// write appends a file to out, unless it was written before. It inserts the files that this one runs: as files of their
// own, auto-user.cfg and auto-startup.cfg would replace ours.
func (l *linker) write(out *bytes.Buffer, file *source, depth int) {
	if file.written {
		return
	}
	file.written = true
	if depth >= maxDepth {
		l.errorf(file.origin, RuleLimit, "exceeds the limit of %d files that execute one another: execute it from the first", maxDepth)
		return
	}
	out.WriteString("\n" + enter)
	copied, conditions := 0, 0
	remove := func(c Command) {
		out.WriteString(strings.TrimRight(file.text[copied:c.start()], " \t"))
		copied = len(file.text) - len(strings.TrimLeft(file.text[c.end():], " \t;"))
	}
	for s := range statements(file.text) {
		if l.stopped() {
			return
		}
		if s.Word(0) == "%endif%" && conditions == 0 && depth > 0 {
			remove(s.Command) // it would end a condition of the outer file
		}
		conditions = openConditions(conditions, s)
		if tested := l.find(file, testedURL(s.Command)); tested != nil {
			l.addPlaceholder(tested)
		}
		if s.is("include-config") {
			if named := l.find(file, s.value("config-url")); named != nil {
				l.addPlaceholder(named) // also if it is not executed at the start
			}
		}
		switch target := l.find(file, includedURL(s)); {
		case target != nil && !s.object:
			remove(s.Command)
			l.write(out, target, depth+1)
			out.WriteString("\n" + enter)
		case target != nil:
			out.WriteString(file.text[copied:s.start()])
			copied = s.start()
			l.write(out, target, depth+1)
			out.WriteString("\n" + enter)
		default:
			overridden := l.overridden(file, s)
			for _, c := range overridden {
				remove(c)
			}
			if len(overridden) == 0 {
				l.linter.check(file, s)
			}
			l.noteUnsignalled(s)
			l.ports.add(l.domain.Name, s)
		}
	}
	out.WriteString(strings.TrimSuffix(file.text[copied:], "\n") + "\n")
	l.listeners.endFile()
	// Gateways save files that leave a condition open. It must not extend to what follows.
	out.WriteString(strings.Repeat("%endif%\n", conditions))
}

// openConditions returns the number of open %if% after s.
func openConditions(open int, s statement) int {
	for _, c := range s.commands {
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
func (l *linker) noteUnsignalled(s statement) {
	name := s.Word(1)
	if !s.is("domain") || l.domain.Name != defaultDomain || name == defaultDomain {
		return
	}
	if s.disabled() || s.value("config-mode") == "import" ||
		path.Base(cmp.Or(s.value("config-file"), startupName(name))) != startupName(name) ||
		!strings.Contains(cmp.Or(s.value("file-permissions"), "Subdir"), "Subdir") {
		l.unsignalled[name] = true
	}
}
