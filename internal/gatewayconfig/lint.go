// SPDX-License-Identifier: Apache-2.0

package gatewayconfig

import (
	"fmt"
	"path"
	"slices"
	"strings"
)

// references has the settings that name another object, with the term for it in messages. Except for handlers, the
// command that defines the object has the name of the setting.
var references = map[string]string{
	"front-protocol": "handler", "stylepolicy": "processing policy", "xml-manager": "XML manager",
	"ssl-client": "TLS client profile", "ssl-server": "TLS server profile",
	"idcred": "identification credentials", "valcred": "validation credentials",
}

type objectName struct{ class, name string }

// linter checks the commands of one domain. It has only rules that files saved by gateways pass.
type linter struct {
	*assembler
	domain   string
	defined  map[objectName]bool
	packages Packages
	// optional are the URLs whose existence the commands test.
	optional map[string]bool
	// incomplete is true if the gateway may have files or objects that no input shows.
	incomplete bool
}

func newLinter(a *assembler, domain, generated string) *linter {
	l := &linter{
		assembler: a, domain: domain, optional: map[string]bool{},
		defined:    map[objectName]bool{},
		incomplete: a.mayHaveOtherSources(),
	}
	for s := range statements(generated) {
		l.define(s)
	}
	return l
}

// mayHaveOtherSources reports whether a custom image, initCmds or a volume may add files or commands.
func (a *assembler) mayHaveOtherSources() bool {
	return a.Spec.Image != "" || len(a.Spec.InitCmds) > 0 || len(persistentFolders(a.Spec.Storage)) > 0
}

// mistakef reports a mistake with which the gateway still starts. certain is false if the inputs cannot prove it.
func (l *linter) mistakef(certain bool, at origin, rule, format string, args ...any) {
	severity, first := Warning, len(l.findings)
	if l.Strict && certain {
		severity = Error
	}
	if l.addf(severity, at, rule, format, args...); len(l.findings) > first && l.findings[first].Rule == rule {
		l.findings[first].Certain = certain
	}
}

func (l *linter) check(file *source, s statement) {
	if url := includedURL(s); url != "" && path.Base(url) != usersFile {
		l.incomplete = true
	}
	if url := testedURL(s.Command); url != "" {
		l.optional[url] = true
	}
	disabled := s.disabled()
	for i, c := range s.commands {
		at := file.at(c.Line)
		if c.Unclosed {
			l.mistakef(true, at, RuleUnclosedQuote,
				`a quote is not closed: add it, or write \" for a quote within a value`)
			continue
		}
		if disabled {
			continue
		}
		l.checkFiles(at, c)
		if i > 0 {
			l.checkReference(at, c)
		}
	}
	l.listeners.addStatement(l.domain, file, s)
	if p, executed := l.packages.Read(s.Command); executed {
		l.checkPackage(file.at(s.Line), p)
	}
	if s.is("gateway-peering") && !disabled && !l.defined[objectName{"gateway-peering", s.Word(1)}] &&
		s.value("local-address") == "" && s.value("peer-group") == "" && !l.incomplete {
		l.warnf(file.at(s.Line), RulePeeringAddress,
			"gateway-peering %q has no local-address: add one, or use spec.peering, which also sets the peers", s.Word(1))
	}
	l.define(s)
}

// define records the object that s may define.
func (l *linter) define(s statement) {
	if class := definedClass(s); class != "" {
		l.defined[objectName{class, s.Word(1)}] = true
	}
}

// definedClass returns the class of the object that s may define, or "" if the linter does not check that class. A
// setting of an unknown class counts too, which can only hide a finding.
func definedClass(s statement) string {
	switch class := strings.TrimPrefix(s.Word(0), "wsm-"); {
	case strings.HasPrefix(class, "source-"):
		return "front-protocol"
	case references[class] != "", class == "gateway-peering":
		return class
	}
	return ""
}

func (l *linter) checkReference(at origin, c Command) {
	term, name := references[c.Word(0)], c.Word(1)
	builtIn := name == "default" || strings.HasPrefix(name, "default-")
	if term == "" || name == "" || builtIn || l.defined[objectName{c.Word(0), name}] || l.unknown[configArea.path(l.domain, "")] {
		return
	}
	l.mistakef(!l.incomplete, at, RuleUndefinedObject,
		"no earlier command of domain %s defines the %s %q: define it first, or correct the name", l.domain, term, name)
}

// areaFields has the field of the domain that provides the files of each area.
var areaFields = map[area]string{configArea: "dpApp.config", localArea: "dpApp.local", certArea: "certs", sharedArea: "certs"}

// nonReaders are commands whose URL need not exist.
var nonReaders = []string{"summary", "value", "mkdir", "rmdir", "delete", "copy", "move", "local-file", "local-directory", "no"}

func (l *linter) checkFiles(at origin, c Command) {
	for _, word := range c.Words[1:] {
		in, _, isFile := fileOf(word.Text)
		if !isFile || slices.Contains(nonReaders, c.Word(0)) {
			continue
		}
		if in != configArea || c.Word(0) == "exec" || c.Word(0) == "config-url" {
			l.checkFile(at, word.Text, IsKeyClass(c.Word(0)), !l.incomplete)
		}
	}
}

// fileOf splits the URL of a file. Folders, patterns and URLs with variables name no single file.
func fileOf(url string) (in area, name string, isFile bool) {
	scheme, name, found := strings.Cut(url, ":/")
	index := slices.IndexFunc(areas, func(a area) bool { return a.scheme == scheme })
	if !found || index < 0 || path.Ext(name) == "" || strings.ContainsAny(name, "*?#$%{") {
		return area{}, "", false
	}
	return areas[index], name, true
}

// checkFile reports a file that is missing or empty. isKey is true if a key object reads the file.
func (l *linter) checkFile(at origin, url string, isKey, certain bool) {
	in, name, _ := fileOf(url)
	own := in.path(l.domain, name)
	if file := l.entries[own]; file.secret && len(file.Data) == 0 {
		l.mistakef(true, file.from, RuleInvalidValue, "is empty, but %s uses it: set a value", at)
	}
	if l.has(own) || l.optional[url] || l.unknown[in.path(l.domain, "")] {
		return
	}
	first := len(l.findings)
	l.mistakef(certain, at, RuleMissingFile,
		"no input has the file %q: add it to %s of domain %s, or correct the URL", url, areaFields[in], l.domain)
	if len(l.findings) == first || l.findings[first].Rule != RuleMissingFile {
		return
	}
	switch folder := path.Base(path.Dir(own)); {
	case in == localArea && (isKey || HasKeyExtension(name)):
		l.findings[first].Wording = fmt.Sprintf("no input has the key file %.200q: put it into a Secret in certs of "+
			"domain %s, and use a URL of cert:", url, l.domain)
	case l.domain == defaultDomain && own == in.path(folder, startupName(folder)) &&
		l.has(localArea.path(folder, "")):
		l.findings[first].Wording = fmt.Sprintf("%.200q is the start-up file of another domain: remove this "+
			"reference, and add the commands to dpApp.config of domain %.200s", url, folder)
	case in == localArea:
		l.findings[first].Wording = l.findings[first].Message +
			"; if the file is too large for a ConfigMap, put it into your own image (spec.image) or on a volume"
	}
}
