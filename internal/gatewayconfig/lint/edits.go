// SPDX-License-Identifier: Apache-2.0

package lint

import (
	"path"
	"regexp"
	"slices"
	"strings"
	"unicode"

	"github.com/datapower-operator/datapower-operator/internal/gatewayconfig/filetree"
)

// maxEditWords bounds the work for each file with a mistake. Further words of the scripts name no file.
const maxEditWords = 10_000

var (
	// shellWord matches a path or a pattern. Quotes are removed before.
	shellWord = regexp.MustCompile(`[^\s;&|<>(),={}` + "`" + `]+`)
	// namesNoFile matches a comment, the last branch of a case, and a command that only creates folders.
	namesNoFile = regexp.MustCompile(`(?m)(^|\s)#.*|^\s*\*\)|\bmkdir\s[^;&|\n]*`)
	// treePath finds the part of a path that is a path in a revision, up to the first variable or wildcard.
	treePath = regexp.MustCompile(`(?:^|drouter/|secure/|\$\w+/)((?:config|local|usrcerts|sharedcerts)(?:/[^$*?[]*|$))`)
	// shellSyntax removes what can stand within a path, and joins continued lines.
	shellSyntax = strings.NewReplacer("\\\n", " ", `"`, "", "'", "", "${", "$", "}/", "/")
)

// edits knows the files that the scripts of a pod name, and so may change before the gateway reads them.
type edits struct {
	mentions []mention
	// isNamed has the results of [Linter.mayBeEdited].
	isNamed map[string]bool
}

// mention is the last part of a path in a script.
type mention struct {
	pattern string
	// below has the paths of the revision that the same command names. It is empty if the file can be anywhere.
	below []string
}

func editsOf(o Options) edits {
	e := edits{isNamed: map[string]bool{}}
	for _, script := range o.Scripts {
		if !o.MayEditFiles || len(e.mentions) >= maxEditWords {
			break
		}
		script = shellSyntax.Replace(namesNoFile.ReplaceAllString(script, ""))
		ofScript := treePathsIn(shellWord.FindAllString(script, maxEditWords))
		for line := range strings.Lines(script) {
			e.addLine(shellWord.FindAllString(line, maxEditWords-len(e.mentions)), ofScript)
		}
	}
	return e
}

// addLine adds the words of a line. A bare wildcard would name every file, so it needs a folder of the gateway. That
// folder may also stand in another line, in a cd command or in a variable.
func (e *edits) addLine(words, ofScript []string) {
	ofLine := treePathsIn(words)
	for _, word := range words {
		_, pattern := path.Split(word)
		switch {
		case len(ofLine) > 0, strings.ContainsFunc(pattern, unicode.IsLetter):
			e.mentions = append(e.mentions, mention{pattern, ofLine})
		case len(ofScript) > 0 && !path.IsAbs(word):
			e.mentions = append(e.mentions, mention{pattern, ofScript})
		}
	}
}

func treePathsIn(words []string) (paths []string) {
	const maxPaths = 100
	for _, word := range words {
		found := treePath.FindStringSubmatch(word)
		if found != nil && len(paths) < maxPaths {
			paths = append(paths, found[1])
		}
	}
	return paths
}

func (m mention) names(file string) bool {
	matches, _ := path.Match(m.pattern, path.Base(file)) // A malformed pattern names no file.
	isBelow := func(folder string) bool { return strings.HasPrefix(file, folder) }
	return matches && (len(m.below) == 0 || slices.ContainsFunc(m.below, isBelow))
}

// mayBeEdited reports whether initCmds or a program of extraExe names a file of the revision.
func (l *Linter) mayBeEdited(file string) bool {
	isNamed, isKnown := l.edits.isNamed[file]
	if !isKnown {
		isNamed = slices.ContainsFunc(l.edits.mentions, func(m mention) bool { return m.names(file) })
		l.edits.isNamed[file] = isNamed
	}
	return l.LacksPrograms || isNamed
}

// mayEditCommands is [Linter.mayBeEdited] for the file into which a pod joins the commands of a domain.
func (l *Linter) mayEditCommands(domain string) bool {
	return l.mayBeEdited(filetree.Config.Path(domain, filetree.StartupName(domain)))
}
