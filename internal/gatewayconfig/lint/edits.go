// SPDX-License-Identifier: Apache-2.0

package lint

import (
	"bytes"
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
	// namesNoFile matches a line of comment, the last branch of a case, arithmetic, and a command that creates folders.
	namesNoFile = regexp.MustCompile(`(?m)^\s*#.*|^\s*\*\)|\$\(\(.*?\)\)|\bmkdir\s[^;&|\n]*`)
	// unquote also joins continued lines.
	unquote = strings.NewReplacer("\\\n", " ", `"`, "", "'", "")
	// expansion matches a variable or a list in braces. Within a path, each counts as a wildcard.
	expansion = regexp.MustCompile(`\$\{[^}\n]*\}|\$\w+|\{[^{}\s]+,[^{}\s]*\}`)
	// shellCommand matches a command with its pipes, and shellWord matches a path or a pattern.
	shellCommand = regexp.MustCompile(`[^;&\n]+`)
	shellWord    = regexp.MustCompile("[^\\s|<>(),={}`]+")
	// treePath finds the part of a path that is a path in a revision, up to the first wildcard.
	treePath = regexp.MustCompile(
		`(?:^|drouter/|secure/|[.$]/)((?:config|local|usrcerts|sharedcerts)(?:/[^$*?[]*|$))|drouter/[$*]`)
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
	// below has the beginnings of the paths that the file can have. It is empty if the file can be anywhere.
	below []string
}

func editsOf(o Options) edits {
	e := edits{isNamed: map[string]bool{}}
	for _, script := range o.Scripts {
		if !o.MayEditFiles || len(e.mentions) >= maxEditWords {
			break
		}
		script = namesNoFile.ReplaceAllString(script, "")
		script = expansion.ReplaceAllLiteralString(unquote.Replace(script), "$")
		ofScript := treePathsIn(shellWord.FindAllString(script, maxEditWords))
		for _, command := range shellCommand.FindAllString(script, maxEditWords) {
			e.addCommand(shellWord.FindAllString(command, maxEditWords-len(e.mentions)), ofScript)
		}
	}
	return e
}

// addCommand adds the words of a command, in which each expansion is a dollar sign. ofScript are the paths of the
// revision in the whole script.
func (e *edits) addCommand(words, ofScript []string) {
	ofCommand := treePathsIn(words)
	hasExpansion := slices.ContainsFunc(words, func(word string) bool { return strings.Contains(word, "$") })
	for _, word := range words {
		_, name := path.Split(word)
		m := mention{pattern: strings.ReplaceAll(name, "$", "*"), below: treePathsIn([]string{word})}
		isBareWildcard := !strings.ContainsFunc(name, unicode.IsLetter)
		switch {
		case word == "$": // Such a variable rarely names a file.
			continue
		case len(m.below) > 0:
		case len(ofCommand) > 0: // The command may copy the file into that folder.
			m.below = ofCommand
		case path.IsAbs(word) && (isBareWildcard || !hasExpansion): // The file stays outside the gateway's folders.
			continue
		case isBareWildcard && len(ofScript) == 0:
			continue
		case isBareWildcard: // An earlier command may have the folder, as cd or an assignment does.
			m.below = ofScript
		}
		e.mentions = append(e.mentions, m)
	}
}

func treePathsIn(words []string) (paths []string) {
	const maxPaths = 100
	for _, word := range words {
		found := treePath.FindStringSubmatch(word)
		if found != nil && strings.Contains(word, "/") && len(paths) < maxPaths {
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

// linePlaceholder matches a placeholder of a template engine or a build tool within a line.
var linePlaceholder = regexp.MustCompile(`@\w+@|\$\{[A-Z_][A-Z\d_]*\}|\{\{ ?\.?\w+ ?\}\}|%[A-Z_]+%|__[A-Z_]+__`)

// mayCompleteLine reports whether a line of a file has a placeholder that a script may replace.
func (l *Linter) mayCompleteLine(data []byte, number int) bool {
	for line := range bytes.Lines(data) {
		number--
		if number == 0 {
			return l.MayEditFiles && linePlaceholder.Match(line)
		}
	}
	return false
}
