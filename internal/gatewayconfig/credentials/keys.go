// SPDX-License-Identifier: Apache-2.0

package credentials

import (
	"cmp"
	"regexp"
	"slices"
	"strings"

	"github.com/datapower-operator/datapower-operator/internal/gatewayconfig/marker"
)

// A key may stand in a command, a script, JSON, XML or a URL. So these patterns also match the escaped characters.
const (
	anyQuote  = `(?:\\*(?:["']|&(?:amp;)?(?:quot|apos|#3[49]|#x2[27]);|%22))`
	anySpace  = `(?:\s|\\+[nrt]|&#(?:1[03]|x[aAdD]);|%0[AD]|%20)`
	anyBase64 = `(?:[\w+/=]|\\+/|%2[BF]|%3D)`

	pemBegin = `-----BEGIN[A-Z %20+]*PRIVATE(?: |%20|\+)KEY(?: BLOCK)?-----`
	// pemBody matches the start of the data, or a header before the data.
	pemBody = `(?:\r?\n[\w+/]|(?:\W|` + anySpace + `)*(?:` + anyBase64 + `{40}|(?:Proc-Type|Version|Comment|Charset):))`

	// These patterns match members of a JSON web key. The group of memberValue is the value.
	beforeName  = `(?:^|[\s{,;"']|%22|\\[nrt])`
	afterMember = anyQuote + `?` + anySpace + `*(?::|%3[aA])` + anySpace + `*`
	memberValue = afterMember + `(?:` + anyQuote + `([\w+/=-]{22,})|([\w-]{43,}))`
	keyType     = `kty` + afterMember + anyQuote + `?(?:RSA|EC|OKP|oct)`
	privatePart = beforeName + `[dk]` + memberValue
	// In JSON, a private part counts anywhere. Names in a script have no quotes, and count only in the key's own
	// object.
	inJSON     = anyQuote + `[dk]` + anyQuote + memberValue
	sameObject = `(?:[^{}]|\{[^{}]*\})*`
	inScript   = keyType + sameObject + privatePart + `|` + privatePart + sameObject + keyType
)

// keyForms are the forms of keys in text: PEM, OpenPGP, JSON web keys, PuTTY and LTPA. The literal spares most texts
// the patterns. proof matches no program that only mentions a form. The groups of secret match what must be removed.
var keyForms = []struct {
	literal       string
	proof, secret *regexp.Regexp
}{
	{"PRIVATE", regexp.MustCompile(pemBegin + pemBody), regexp.MustCompile(
		`(` + pemBegin + `(?:[^<>(){}]*?-----END[A-Z %20+]*-----|(?:` + anySpace + `|` + anyBase64 + `)*))`)},
	{"kty", regexp.MustCompile(inJSON + `|` + inScript), privateMember},
	{"PuTTY-User-Key-File", regexp.MustCompile(`Private-Lines: \d`),
		regexp.MustCompile(`(Private-Lines: \d(?:` + anySpace + `|` + anyBase64 + `)*)`)},
	{"com.ibm.websphere.ltpa.", regexp.MustCompile(`ltpa\.(PrivateKey|3DESKey)=[\w+/]{20}`),
		regexp.MustCompile(`ltpa\.(?:PrivateKey|3DESKey)=((?:\\+=|` + anyBase64 + `)+)`)},
}

var (
	privateMember = regexp.MustCompile(beforeName + `(?:[dkpq]|dp|dq|qi)` + memberValue)
	// memberLine matches a line of JSON, such as `"d": "abc",`. No command looks like such a line.
	memberLine = regexp.MustCompile(`^[\s#{}\],]*` + anyQuote + `\w+` + afterMember)
	// openPEMLine matches a line with the BEGIN of a key, but without its END.
	openPEMLine = regexp.MustCompile(pemBegin + `[^-]*$`)
	// nextPEMLine matches a line of Base64, a header such as "Proc-Type: 4", an empty line, or the END of a key.
	nextPEMLine = regexp.MustCompile(
		`^[\s#"]*([\w+/=]*[0-9+/=][\w+/=]*|\w{16,}|[\w-]+: .*)?(?:\W|\\[nr])*(?:-----END.*)?$`)
)

// keysIn returns the places of the private keys in a text, from left to right.
func keysIn(text string) []Value {
	return merged(append(labelledKeysIn(text), new(encodedKeys).in(text)...))
}

// labelledKeysIn returns the places of the keys that have one of the [keyForms].
func labelledKeysIn(text string) (found []Value) {
	for _, form := range keyForms {
		if strings.Contains(text, form.literal) && form.proof.MatchString(text) {
			found = append(found, groupsOf(form.secret, text)...)
		}
	}
	return merged(found)
}

// WithoutKeys returns a text with another text in place of each private key. A JSON web key keeps its public members.
func WithoutKeys(text, with string) string { return Replace(text, keysIn(text), with) }

// keysInLine is [labelledKeysIn] for the next line of a file, which may be in the middle of a key.
func (s *Scanner) keysInLine(line string) []Value {
	if s.inPEM && nextPEMLine.MatchString(line) {
		s.inPEM = !strings.Contains(line, "-----END")
		return asParts(groupsOf(nextPEMLine, line))
	}
	s.inPEM = strings.Contains(line, "PRIVATE") && openPEMLine.MatchString(line)
	if strings.Contains(line, ":") && memberLine.MatchString(line) {
		return append(labelledKeysIn(line), asParts(groupsOf(privateMember, line))...)
	}
	return labelledKeysIn(line)
}

func asParts(values []Value) []Value {
	for i := range values {
		values[i].IsPart = true
	}
	return values
}

// groupsOf returns the group that has matched, for each match of a pattern.
func groupsOf(pattern *regexp.Regexp, text string) (found []Value) {
	for _, at := range pattern.FindAllStringSubmatchIndex(text, -1) {
		for group := range slices.Chunk(at[2:], 2) {
			if group[0] >= 0 {
				found = append(found, Value{Start: group[0], End: group[1], Setting: marker.PrivateKey})
			}
		}
	}
	return found
}

// merged sorts values, and joins those that overlap.
func merged(values []Value) (out []Value) {
	slices.SortStableFunc(values, func(a, b Value) int { return cmp.Compare(a.Start, b.Start) })
	for _, value := range values {
		if last := len(out) - 1; last >= 0 && value.Start < out[last].End {
			out[last].End = max(out[last].End, value.End)
		} else {
			out = append(out, value)
		}
	}
	return out
}

// keyObjects has the command that defines each key and each set of credentials, by the object's name.
type keyObjects map[string]string

// isNamed reports whether the value of a parameter, variable or property is the name of an object, and so is no secret.
// A password often equals the name of a private key, so that name counts only under a name such as signing-key.
func (k keyObjects) isNamed(name, value string) bool {
	name = strings.TrimSuffix(strings.ToLower(name), "s")
	switch k[value] {
	case "key":
		return strings.HasSuffix(name, "key")
	case "idcred", "valcred":
		return strings.HasSuffix(name, "credential")
	}
	return k[value] == "sskey"
}
