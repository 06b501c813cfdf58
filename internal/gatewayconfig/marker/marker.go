// SPDX-License-Identifier: Apache-2.0

// Package marker writes and finds the markers with which import and export say that they have removed a secret. Users
// store these markers in their repositories, so their texts must not change.
package marker

import (
	"bytes"
	"strings"

	"github.com/datapower-operator/datapower-operator/internal/gatewayconfig/command"
)

const (
	linePrefix = "# VALUE REMOVED: "
	xmlPrefix  = "<?value-removed "
	xmlSuffix  = "?>"
)

// What a marker can name, besides a setting, a property or an embedded file.
const (
	Comment    = "a comment"
	PrivateKey = "a private key"
	// KeyInMarkup is a key in an export, but outside of the values of its objects.
	KeyInMarkup = "a private key in a comment or an attribute"
	// AAAEntry stands for one login in the files that 0.7.0 has written.
	AAAEntry = "an Authenticate entry with a password"
)

// Line returns the comment that stands above a command without its value.
func Line(what string) string { return linePrefix + what + "\n" }

// InXML returns a processing instruction. A comment would not do, because the marker may be inside a comment.
func InXML(what string) string {
	return xmlPrefix + strings.ReplaceAll(what, xmlSuffix, "") + xmlSuffix
}

// Marker is a marker in a file.
type Marker struct {
	// Line counts from 1.
	Line int
	// What names what was removed.
	What string
	// Object names the object around the marker. It is empty if the file does not show that object.
	Object string
}

// MayBeIn spares most files the search. It does not read UTF-16.
func MayBeIn(data []byte) bool {
	return bytes.Contains(data, []byte(linePrefix)) || bytes.Contains(data, []byte(xmlPrefix))
}

// All returns the first markers of a decoded text, at most limit of each form. It skips those of cleaned comments,
// whose loss has no effect.
func All(text string, limit int) []Marker {
	return append(inLines(text, limit), inXML(text, limit)...)
}

func inLines(text string, limit int) (found []Marker) {
	if !strings.Contains(text, linePrefix) {
		return nil
	}
	number := 0
	opener := ""
	for rest := text; rest != "" && len(found) < limit; {
		var line string
		line, rest, _ = strings.Cut(rest, "\n")
		number++
		if line != "" && line[0] >= 'a' && line[0] <= 'z' {
			opener = line
		}
		what, isMarker := strings.CutPrefix(strings.TrimSpace(line), linePrefix)
		if !isMarker {
			continue
		}
		next, _, _ := strings.Cut(rest, "\n")
		isAboveComment := strings.HasPrefix(strings.TrimSpace(next), "#")
		if what == Comment || (what == PrivateKey && isAboveComment) {
			continue
		}
		m := Marker{Line: number, What: what}
		if strings.HasPrefix(next, " ") || strings.HasPrefix(next, "\t") { // Gateways indent settings.
			m.Object = titleOf(opener)
		}
		found = append(found, m)
	}
	return found
}

// maxName bounds the work for one marker. A gateway's names are shorter.
const maxName = 200

func titleOf(line string) string {
	for c := range command.All(shortened(line)) {
		return strings.TrimSpace(c.Word(0) + " " + c.Word(1))
	}
	return ""
}

func shortened(text string) string { return text[:min(len(text), maxName)] }

func inXML(text string, limit int) (found []Marker) {
	const nameAttribute = ` name="`
	m := Marker{Line: 1}
	for len(found) < limit {
		before, rest, isFound := strings.Cut(text, xmlPrefix)
		if !isFound {
			break
		}
		text = rest
		m.Line += strings.Count(before, "\n")
		m.What, _, _ = strings.Cut(shortened(rest), xmlSuffix)
		if _, name, isNamed := strings.CutLast(before, nameAttribute); isNamed {
			m.Object, _, _ = strings.Cut(shortened(name), `"`)
		}
		if m.What != KeyInMarkup {
			found = append(found, m)
		}
	}
	return found
}
