// SPDX-License-Identifier: Apache-2.0

package paths

import (
	"regexp"
	"regexp/syntax"
	"slices"
	"strings"
)

// reach describes the requests of a match for the exceptions of a refusal. Anyone may write a match, so its regular
// expressions are read once, and not for each decision.
type reach struct {
	// start is [startOf] the regular expression for the path, and pattern is that expression for [pathHeader].
	start, pattern string
	// header is the match's only condition beside its URL. It is zero unless a refusal can express the opposite.
	header headerCondition
	// isVague is true if pattern and header include requests that the match does not get.
	isVague bool
	// hasAllPaths is true if an exception for the match includes each path.
	hasAllPaths bool
}

// headerCondition has a regular expression for the value of a header. An empty pattern only needs the header.
type headerCondition struct{ name, pattern string }

func reachOf(m match) reach {
	r := reach{header: soleHeaderOf(m), hasAllPaths: m.uri == textMatch{} || m.uri.prefix == "/"}
	r.isVague = m.conditional && r.header.name == ""
	if m.uri.regex == "" {
		return r
	}
	r.start = startOf(m.uri.regex)
	if isPortable(m.uri.regex) {
		r.pattern = "(?:" + regexToken.ReplaceAllStringFunc(m.uri.regex, beforeQuery) + `)(\?.*)?`
		r.hasAllPaths = slices.Contains([]string{".*", "/.*"}, strings.Trim(m.uri.regex, "^$"))
		return r
	}
	r.pattern = "(?i:" + regexp.QuoteMeta(r.start) + ").*"
	r.isVague = true
	r.hasAllPaths = r.start == "" || r.start == "/"
	return r
}

var (
	// unportable finds a quotation, which may lack its end, and a named group.
	unportable = regexp.MustCompile(`\\Q|\(\?P?<`)
	// regexToken finds an escape, a character class, a dot and the end of the text.
	regexToken = regexp.MustCompile(`\\.|\[\^?\]?(?:\[:\^?[a-z]+:\]|\\.|[^\]])*\]|\.|\$`)
	// ordinaryHeader has no pseudo-header and no claim of a JWT.
	ordinaryHeader = regexp.MustCompile(`^[a-z0-9_-]{1,64}$`)
)

// isPortable reports whether a regular expression is cheap, and cannot break a longer one.
func isPortable(regex string) bool {
	parsed, isValid := parse(regex)
	return isValid && sizeOf(parsed) <= 4*len(regex) && !unportable.MatchString(regex)
}

// beforeQuery adapts a [regexToken] of a path to [pathHeader], where a query may follow. Otherwise the request
// /Admin?.png would pass for an image.
func beforeQuery(token string) string {
	switch {
	case token == "$", token == `\z`:
		return "(?:)"
	case token == ".":
		return "[^?]"
	case strings.HasPrefix(token, "[^") && !strings.ContainsAny(token[2:3], "-]"):
		return "[^?" + token[2:]
	}
	return token
}

// soleHeaderOf returns [reach.header].
func soleHeaderOf(m match) headerCondition {
	for name, value := range m.headers {
		fields, isObject := value.(map[string]any)
		isIgnored := slices.Contains([]string{"uri", "scheme", "method", "authority", "host"}, name)
		if len(m.headers) > 1 || !isObject || isIgnored || !ordinaryHeader.MatchString(name) {
			break
		}
		if pattern := patternOfValue(readTextMatch(m.headers, name)); pattern != "" || len(fields) == 0 {
			return headerCondition{name, pattern}
		}
	}
	return headerCondition{}
}

// patternOfValue returns "" if a refusal cannot leave out the values of a header. In withoutHeaders, Istio treats a
// missing header as empty, so the pattern must not match an empty value.
func patternOfValue(value textMatch) string {
	switch {
	case value.exact != "":
		return regexp.QuoteMeta(value.exact)
	case value.prefix != "":
		return regexp.QuoteMeta(value.prefix) + ".*"
	case !isPortable(value.regex):
		return ""
	}
	if matchesEmpty, err := regexp.MatchString(value.regex, ""); matchesEmpty || err != nil {
		return ""
	}
	return "(?:" + value.regex + ")"
}

// startOf returns a text with which all matches of a regular expression begin, apart from their letter case.
func startOf(regex string) string {
	parsed, isValid := parse(strings.TrimPrefix(regex, "^"))
	for isValid && (parsed.Op == syntax.OpConcat || parsed.Op == syntax.OpCapture) {
		parsed = parsed.Sub[0]
	}
	if !isValid || parsed.Op != syntax.OpLiteral {
		return ""
	}
	return string(parsed.Rune)
}

// parse returns false for an invalid expression, and for one that may be expensive to parse.
func parse(regex string) (*syntax.Regexp, bool) {
	if regex == "" || len(regex) > maxRegex || usesUnicode(regex) {
		return nil, false
	}
	parsed, err := syntax.Parse(regex, syntax.Perl)
	return parsed, err == nil
}
