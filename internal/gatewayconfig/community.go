// SPDX-License-Identifier: Apache-2.0

package gatewayconfig

import (
	"path"
	"regexp"
	"slices"
	"strings"

	"github.com/datapower-operator/datapower-operator/api/datapower/v1beta3"
	"github.com/datapower-operator/datapower-operator/internal/gatewayconfig/archive"
	"github.com/datapower-operator/datapower-operator/internal/gatewayconfig/command"
	"github.com/datapower-operator/datapower-operator/internal/gatewayconfig/filetree"
	"github.com/datapower-operator/datapower-operator/internal/gatewayconfig/importpackage"
	"github.com/datapower-operator/datapower-operator/internal/gatewayconfig/textfile"
)

// exportedCommunity matches a community of SNMPSettings in an export of objects.
var exportedCommunity = regexp.MustCompile(`<Policies>\s*<Community[\s>]`)

// snmpClients returns the addresses that may use the operator's community. It is open only if nothing else can be the
// purpose of the agent: the spec names no exporter, and the user has no community for other pollers.
func (a *assembler) snmpClients(sources []*source) string {
	switch {
	case a.Settings.SNMPAgent.AllowedHosts != "":
		return a.Settings.SNMPAgent.AllowedHosts
	case deref(a.Spec.SNMP).Exporter != nil, a.mayDefineCommunity(sources):
		return "127.0.0.1/32"
	}
	return "0.0.0.0/0"
}

// mayDefineCommunity reports whether the files of the default domain define a community, also in the files that they
// execute or import. A file that initCmds takes from a Secret counts, because that is the place for a community.
func (a *assembler) mayDefineCommunity(sources []*source) bool {
	var texts []string
	for _, file := range sources {
		texts = append(texts, file.text)
	}
	seen := map[string]bool{}
	budget := &archive.Budget{Bytes: importpackage.MaxBytes, Files: archive.MaxFiles}
	for ; len(texts) > 0 && !a.stopped(); texts = texts[1:] {
		for c := range command.All(texts[0]) {
			verb := c.Word(0)
			if verb == "community" {
				return true
			}
			if verb != "exec" && verb != "config-url" && verb != "source-url" {
				continue
			}
			name := pathOfInput(c.Word(1))
			if name == "" || seen[name] {
				continue
			}
			seen[name] = true
			data := a.Entries[name].Data
			switch {
			case a.mayComeFromSecret(name):
				return true
			case verb != "source-url":
				text, _ := textfile.Decode(data) // The text of a missing or binary file is empty.
				texts = append(texts, text)
			case mayExportCommunity(data, budget):
				return true
			}
		}
	}
	return false
}

// pathOfInput returns the path in the tree that a URL of the default domain names, or "". The files of config: are
// sources, and are not in the tree.
func pathOfInput(url string) string {
	for _, area := range []filetree.Area{filetree.Local, filetree.Certs, filetree.SharedCerts} {
		if name, isInArea := strings.CutPrefix(url, area.Scheme+":"); isInArea {
			return area.Path(command.DefaultDomain, name)
		}
	}
	return ""
}

// mayComeFromSecret reports whether initCmds may supply or replace a file from a volume with secrets.
func (a *assembler) mayComeFromSecret(name string) bool {
	hasSecrets := func(v v1beta3.ExtraVolume) bool { return v.Secret != nil || v.CSI != nil }
	if !a.linter.MayEditFiles || !slices.ContainsFunc(a.Spec.ExtraVolumes, hasSecrets) {
		return false
	}
	namesFile := func(line string) bool { return strings.Contains(line, path.Base(name)) }
	return !a.Has(name) || slices.ContainsFunc(a.Spec.InitCmds, namesFile)
}

// mayExportCommunity reports whether a package in XML or ZIP has a community, or is too large to be searched.
func mayExportCommunity(data []byte, budget *archive.Budget) bool {
	files := []archive.File{{Data: data}}
	if archive.IsZIP(data) {
		files, _, _ = archive.Read(data, budget) // A gateway imports nothing from a damaged archive.
	}
	return budget.Exhausted() || slices.ContainsFunc(files, func(file archive.File) bool {
		text, _ := textfile.Decode(file.Data) // The text of a binary file is empty.
		return exportedCommunity.MatchString(text)
	})
}
