// SPDX-License-Identifier: Apache-2.0

package lint

import (
	"fmt"
	"maps"
	"path"
	"path/filepath"
	"regexp"
	"slices"
	"strings"

	"github.com/datapower-operator/datapower-operator/api/datapower/v1beta3"
	"github.com/datapower-operator/datapower-operator/cmd/kubectl-datapower/internal/project/domainfiles"
	"github.com/datapower-operator/datapower-operator/cmd/kubectl-datapower/internal/project/export"
	"github.com/datapower-operator/datapower-operator/internal/gatewayconfig/command"
	"github.com/datapower-operator/datapower-operator/internal/gatewayconfig/finding"
	"github.com/datapower-operator/datapower-operator/internal/gatewayconfig/lint"
	"github.com/datapower-operator/datapower-operator/internal/gatewayconfig/textfile"
)

// This file finds the files that an overlay lists for the wrong domain or folder. Domains may have files and objects of
// the same names, so a file counts only if it fits another place, and has nothing to do with its own place.

// reportStrayCopies warns of the files of a domain that an overlay means for another place.
func (l *Linter) reportStrayCopies(domain v1beta3.Domain, all []v1beta3.Domain, in *inputs) {
	others := slices.DeleteFunc(slices.Clone(all), func(d v1beta3.Domain) bool {
		return d.Name == domain.Name || d.DPApp == nil
	})
	for at := range in.keysOf(domain.DPApp.Config) {
		file, isOfOverlay := l.fileOfOverlay(at, in)
		if !isOfOverlay {
			continue
		}
		other := ""
		isInOwnFolder := export.Name(file.Domain()) == export.Name(domain.Name)
		if !isInOwnFolder && !file.ReplacesIn(domain.Name) {
			other = in.domainOfCommands(at, domain, others)
		}
		if other == "" {
			l.reportMisnamedGateways(at, domain, in)
			continue
		}
		l.warn(in.position(at), RuleMisplacedFile, fmt.Sprintf(
			"this file changes objects of the domain %s, but its ConfigMap belongs to the domain %s: %s",
			other, domain.Name, l.howToRelist(in.position(at), "")))
	}
	for at := range in.keysOf(domain.DPApp.Local) {
		file, isOfOverlay := l.fileOfOverlay(at, in)
		if !isOfOverlay || file.IsCommands() {
			continue
		}
		keepsName := at.Key == filepath.Base(file.Path())
		missesOriginal := keepsName && file.IsCopy() && !file.ReplacesIn(domain.Name)
		if missesOriginal && !in.isNamedIn(domain, at) {
			l.warn(in.position(at), RuleMisplacedFile, fmt.Sprintf("this file becomes local:///%s of the domain %s, "+
				"which nothing uses, and the base's file of that name stays in use: %s",
				at.Key, domain.Name, l.howToRelist(in.position(at), "")))
		}
	}
}

// fileOfOverlay returns the file of a key, if an overlay lists that file.
func (l *Linter) fileOfOverlay(at finding.Place, in *inputs) (file domainfiles.File, isOfOverlay bool) {
	if len(l.project.layers) < 2 {
		return file, false
	}
	file, isListed := l.project.listed[in.position(at).File]
	return file, isListed && file.IsMeantForGateways()
}

// isNamedIn reports whether another file of a domain names a file at the top of local:.
func (in *inputs) isNamedIn(domain v1beta3.Domain, file finding.Place) bool {
	stem := regexp.QuoteMeta(strings.TrimSuffix(file.Key, path.Ext(file.Key))) // require adds the extension.
	absolute := regexp.MustCompile(`local:/+` + stem + `\b`)
	relative := regexp.MustCompile(`\./` + stem + `\b|["']` + regexp.QuoteMeta(file.Key))
	for at, data := range in.keysOf(slices.Concat(domain.DPApp.Config, domain.DPApp.Local)) {
		isBeside := len(in.unpack(at)) == 0
		isNamed := slices.ContainsFunc(in.filesOf(at, data), absolute.Match) || (isBeside && relative.Match(data))
		if isNamed && at != file {
			return true
		}
	}
	return false
}

// domainOfCommands returns the domain that has all objects of a file, unless the own domain has one of them. The file
// must also have the name of a file of that domain, or must set only a part of an object.
func (in *inputs) domainOfCommands(file finding.Place, own v1beta3.Domain, others []v1beta3.Domain) string {
	objects := objectsIn(in.content[file.Kind][file.Name][file.Key])
	if len(objects) == 0 {
		return ""
	}
	isOther := func(at finding.Place) bool { return at != file }
	if shared, _ := in.sharedObjects(file, objects, own, isOther); len(shared) > 0 {
		return ""
	}
	// One layer may give several domains the same new object.
	isOfBase := func(at finding.Place) bool { return in.depth(at) < in.depth(file) }
	for _, other := range others {
		shared, isChange := in.sharedObjects(file, objects, other, isOfBase)
		if isChange && len(shared) == len(objects) {
			return other.Name
		}
	}
	return ""
}

// sharedObjects returns the objects of a file that some files of a domain have too. isChange is true if the file looks
// like a change of those files.
func (in *inputs) sharedObjects(
	file finding.Place, objects map[string]map[string][]setting, domain v1beta3.Domain, counts func(finding.Place) bool,
) (shared map[string]bool, isChange bool) {
	shared = map[string]bool{}
	for at := range in.keysOf(domain.DPApp.Config) {
		if !counts(at) {
			continue
		}
		sizes := in.objectSizesIn(at)
		for object, own := range objects {
			if size, isShared := sizes[object]; isShared {
				shared[object] = true
				isChange = isChange || at.Key == file.Key || len(own) < size
			}
		}
	}
	return shared, isChange
}

// objectSizesIn returns the number of settings of each object in a key. It parses each key only once.
func (in *inputs) objectSizesIn(at finding.Place) map[string]int {
	if in.objectSizes[at] == nil {
		in.objectSizes[at] = map[string]int{}
		for object, settings := range objectsIn(in.content[at.Kind][at.Name][at.Key]) {
			in.objectSizes[at][object] = len(settings)
		}
	}
	return in.objectSizes[at]
}

// objectsIn returns the settings of the objects in a file, except for the objects that each domain has.
func objectsIn(data []byte) map[string]map[string][]setting {
	text, _ := textfile.Decode(data) // Assemble reports a file that is not text.
	objects := objectsOfText(text)
	maps.DeleteFunc(objects, func(object string, _ map[string][]setting) bool {
		_, name, hasName := strings.Cut(object, `"`)
		return !hasName || command.IsFirmwareName(strings.TrimSuffix(name, `"`))
	})
	return objects
}

// objectsOfText returns the settings of all objects in a decoded file, by object and name.
func objectsOfText(text string) map[string]map[string][]setting {
	file := lint.Source{Text: text, PlaceOf: finding.Place{}.WithLine}
	d := newDomainSettings()
	for s := range command.Statements(text) {
		d.follow(s, file)
	}
	for object := range d.waiting {
		d.apply(object)
	}
	return d.objects
}
