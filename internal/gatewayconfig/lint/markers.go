// SPDX-License-Identifier: Apache-2.0

package lint

import (
	"fmt"
	"slices"
	"strings"

	"github.com/datapower-operator/datapower-operator/internal/gatewayconfig/filetree"
	"github.com/datapower-operator/datapower-operator/internal/gatewayconfig/finding"
	"github.com/datapower-operator/datapower-operator/internal/gatewayconfig/marker"
	"github.com/datapower-operator/datapower-operator/internal/gatewayconfig/textfile"
)

// CheckMarkersInCommands reports the markers of removed values in the commands of a domain. Call it before the other
// checks, so that the limit of findings hides no marker.
func (l *Linter) CheckMarkersInCommands(domain string, sources []Source) {
	counts := map[finding.Subject]int{}
	for _, source := range sources {
		for _, m := range marker.All(source.Text, finding.MaxListed+1) {
			subject := finding.Subject{Domain: domain, Class: m.What, Name: m.Object}
			l.reportMarker(m, source.PlaceOf(m.Line), numbered(subject, counts), "a command of domain "+domain)
		}
	}
}

// CheckMarkersInFiles is [Linter.CheckMarkersInCommands] for the files of local:. A running gateway may choose any of
// these files, so it does not matter whether a command reaches a file.
func (l *Linter) CheckMarkersInFiles() {
	var paths []string
	for at, entry := range l.Files.Entries {
		if !entry.Secret && (marker.MayBeIn(entry.Data) || textfile.IsUTF16(entry.Data)) {
			paths = append(paths, at)
		}
	}
	slices.Sort(paths)
	for _, at := range paths {
		entry := l.Files.Entries[at]
		if name, isLocal := strings.CutPrefix(at, filetree.Local.Path(entry.Domain, "")+"/"); isLocal && !l.Stopped() {
			l.checkMarkersInFile(entry, localURL(name))
		}
	}
}

func (l *Linter) checkMarkersInFile(entry filetree.Entry, url string) {
	text, _ := textfile.Decode(entry.Data) // The text of a binary file is empty.
	counts := map[finding.Subject]int{}
	hasLostLogin := false
	for _, m := range marker.All(text, finding.MaxListed+1) {
		at := placeIn(entry, m.Line)
		file := nameAt(entry, url, m.Line) + " of domain " + entry.Domain
		if marker.FileRemedy(m.What) != "" { // The marker stands for all lines.
			file = fmt.Sprintf("%.200q of domain %s", url, entry.Domain)
		}
		switch {
		case m.What != marker.AAAEntry:
			subject := finding.Subject{Domain: entry.Domain, Class: m.What, Name: url + " " + m.Object}
			l.reportMarker(m, at, numbered(subject, counts), file)
		case !hasLostLogin:
			hasLostLogin = true
			l.Report.Addf(finding.Finding{
				Severity: finding.Warning, Rule: finding.RemovedValue, Place: at,
				Remedy: "put the original into a Secret of certs and use it as cert:///NAME, or delete the markers",
			}, "%s lacks the logins with a password, which import or export has removed", file)
		}
	}
}

// numbered gives equal markers different subjects, so that each further marker counts as a new mistake.
func numbered(subject finding.Subject, counts map[finding.Subject]int) finding.Subject {
	counts[subject]++
	subject.Name += fmt.Sprint(" ", counts[subject])
	return subject
}

// reportMarker does not use [Linter.mistakef], because a marker is certain whatever else may edit the files.
func (l *Linter) reportMarker(m marker.Marker, at finding.Place, subject finding.Subject, where string) {
	f := finding.Finding{
		Severity: finding.Warning, Rule: finding.RemovedValue, Place: at, Subject: subject, Certain: true,
	}
	if l.Strict {
		f.Severity = finding.TraitsOf(f.Rule).Certain
	}
	f.Remedy = marker.FileRemedy(m.What)
	if f.Remedy != "" {
		l.Report.Addf(f, "%s is only a marker, because import or export has removed %s", where, m.What)
		return
	}
	f.Remedy = marker.ValueRemedy
	l.Report.Addf(f, "%s lacks a secret value (%.100q), which import or export has removed",
		where, strings.TrimPrefix(m.Object+": "+m.What, ": "))
}
