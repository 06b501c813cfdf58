// SPDX-License-Identifier: Apache-2.0

package lint

import (
	"bytes"
	"fmt"
	"maps"
	"path/filepath"
	"regexp"
	"slices"
	"strings"

	"github.com/datapower-operator/datapower-operator/api/datapower/v1beta3"
	"github.com/datapower-operator/datapower-operator/cmd/kubectl-datapower/internal/project/manifest"
	"github.com/datapower-operator/datapower-operator/internal/gatewayconfig/credentials"
	"github.com/datapower-operator/datapower-operator/internal/gatewayconfig/finding"
)

// This file finds the files and the settings that reach a gateway, but have no effect there.

// reportUndone warns of the settings of a domain that a later file undoes, once for each object and pair of files.
func (l *Linter) reportUndone(domain v1beta3.Domain, undone []undoneSetting, in *inputs) {
	type pair struct {
		object         string
		earlier, later finding.Place
	}
	reported := map[pair]bool{}
	for _, s := range undone {
		id := pair{s.object, s.at.WithLine(0), s.by.WithLine(0)}
		if reported[id] || areParts(domain.Name, s.at, s.by) || len(reported) >= finding.MaxListed {
			continue
		}
		remedy := l.remedyFor(s, domain, in)
		if remedy == "" {
			continue
		}
		reported[id] = true
		cause := "sets it again"
		if s.byReset {
			cause = "resets the object"
		}
		by := in.position(s.by)
		if by.Line > 0 {
			by.File += fmt.Sprint(":", by.Line)
		}
		l.warn(in.position(s.at), RuleDiscardedSetting, fmt.Sprintf(
			"the setting %.100s of %.200s has no effect, because %s runs later and %s: %s",
			s.name, s.object, by.File, cause, remedy))
	}
}

// areParts reports whether two keys are parts of the one file that import has split over several ConfigMaps.
func areParts(domain string, a, b finding.Place) bool {
	isPart := func(key string) bool {
		rest, hasName := strings.CutPrefix(key, domain)
		return hasName && partNumber.MatchString(rest)
	}
	return a.Name != b.Name && isPart(a.Key) && isPart(b.Key)
}

var partNumber = regexp.MustCompile(`^(-\d+)?\.cfg$`)

// remedyFor says how an undone setting takes effect. It returns "" if the later file changes the setting on purpose.
func (l *Linter) remedyFor(s undoneSetting, domain v1beta3.Domain, in *inputs) string {
	earlier := in.depth(s.at)
	later := in.depth(s.by)
	// Neither a patch nor the output of a build has a depth, but the name of the file still shows its purpose.
	isByOverlay := earlier < later || layerFile.MatchString(s.by.Key)
	switch {
	case earlier > later:
		return l.howToRunLater(s, domain, in)
	case !s.byReset, isByOverlay && s.isSetAgain:
		return ""
	case isByOverlay:
		return "remove that reset, or repeat the setting after it"
	}
	return "move the setting after that reset, or remove the setting"
}

// howToRunLater says how the setting of an overlay can run after the files of the layers below that overlay.
func (l *Linter) howToRunLater(s undoneSetting, domain v1beta3.Domain, in *inputs) string {
	last := domain.DPApp.Config[len(domain.DPApp.Config)-1]
	folder, depth := in.layerOf(s.at)
	lastOfBases := ""
	for at := range in.keysOf([]string{last}) {
		if in.depth(at) < depth {
			lastOfBases = at.Key
		}
	}
	file := filepath.Join(folder, layerFileAfter(lastOfBases, folder, depth))
	remedy := fmt.Sprintf("move the setting into %s, because files run in the order of their names", file)
	if at := in.position(s.at); at.File == file { // The name is right, so the ConfigMap is wrong.
		return l.howToRelist(at, remedy)
	}
	return remedy
}

// notCommands matches the names of scripts, stylesheets and other files that only local: can use.
var notCommands = regexp.MustCompile(`(?i)\.([cm]?js|xslt?|xq|xquery|json|jsv|xml|xsd|wsdl|ya?ml|pem|crt|cer)$`)

// reportMisplaced warns of the files of a domain that are listed in a ConfigMap of the wrong kind, or that are meant
// for a missing domain.
func (l *Linter) reportMisplaced(domain v1beta3.Domain, spec v1beta3.DataPowerServiceSpec, in *inputs) {
	l.reportSwitches(domain, spec, in)
	for at, data := range in.keysOf(domain.DPApp.Config) {
		if notCommands.MatchString(at.Key) && !credentials.IsCommands(at.Key, data) {
			l.warn(in.position(at), RuleMisplacedFile, fmt.Sprintf(
				"the gateway runs %s as commands, because its ConfigMap is in dpApp.config: %s",
				at.Key, l.howToRelist(in.position(at), "move the key into a ConfigMap of dpApp.local")))
		}
	}
	for at := range in.keysOf(domain.DPApp.Local) {
		if !strings.HasSuffix(strings.ToLower(at.Key), ".cfg") {
			continue
		}
		// Outside of a project, such a file may be meant for an administrator who executes it by hand.
		if _, isListed := l.project.listed[in.position(at).File]; isListed && !in.mayUse(spec, at.Key) {
			l.warn(in.position(at), RuleMisplacedFile, fmt.Sprintf(
				"no command executes %s, and its ConfigMap is in dpApp.local: %s",
				at.Key, l.howToRelist(in.position(at), "")))
		}
	}
}

// howToRelist says how to list a file of a project correctly. For other files, it returns the given remedy.
func (l *Linter) howToRelist(at manifest.Position, otherwise string) string {
	file, isListed := l.project.listed[at.File]
	if !isListed {
		return otherwise
	}
	return "remove the file from its present list; then " + file.HowToList()
}

// mayUse reports whether anything in the service may read a file of local:. Comments do not count.
func (in *inputs) mayUse(spec v1beta3.DataPowerServiceSpec, name string) bool {
	namesFile := func(line string) bool { return strings.Contains(line, name) }
	if in.isIncomplete || slices.ContainsFunc(spec.InitCmds, namesFile) {
		return true
	}
	url := regexp.MustCompile(`(?m)^[ \t]*([^#\s].*)?local:([^\s"']*/)?` + regexp.QuoteMeta(name))
	hasURL := func(data []byte) bool { return bytes.Contains(data, []byte(name)) && url.Match(data) }
	configMaps := slices.Collect(maps.Keys(in.content[v1beta3.KindConfigMap]))
	for at, data := range in.keysOf(configMaps) {
		if slices.ContainsFunc(in.filesOf(at, data), hasURL) {
			return true
		}
	}
	return false
}

// withOverlayAdvice rewords the finding of a path that both an overlay and a base provide.
func (l *Linter) withOverlayAdvice(f finding.Finding, in *inputs) finding.Finding {
	if f.Rule != finding.DuplicatePath || f.Kind != v1beta3.KindConfigMap || f.Replaced.Kind != f.Kind {
		return f
	}
	own := f.Place
	original := f.Replaced
	message := "this file replaces %s, but the operator would warn of two files with one path"
	switch {
	case in.depth(own) == in.depth(original):
		return f
	case in.depth(own) < in.depth(original):
		own = f.Replaced
		original = f.Place
		message = "this file has no effect, because %s replaces it"
	}
	listed := own
	listed.Packed = finding.PackedPlace{}
	if file, isListed := l.project.listed[in.position(listed).File]; isListed {
		f.Place = own
		f.Message = fmt.Sprintf(message, in.position(original).File)
		f.Remedy = fmt.Sprintf("remove %s from its present list; then %s", file.Path(), file.HowToList())
	}
	return f
}
