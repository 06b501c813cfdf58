// SPDX-License-Identifier: Apache-2.0

package credentials

import (
	"bytes"
	"iter"
	"path"
	"regexp"
	"slices"
	"strings"
)

// reach is the number of bytes before and after a name in which its value is searched.
const reach = 400

// quoted matches a string literal. The end of a long literal may be out of reach.
const quoted = `(?:"([^"\n]*)(?:"|$)|'([^'\n]*)(?:'|$)|` + "`([^`\n]*)`)"

const laterWords = `(/[a-z]{1,15}|/?[A-Z][a-z]{2,15}|Id|In|Is|Of|To|By|Or)*`

// identifier matches a path or a name of several words, such as invalidClientCredentials. It may have one acronym.
var identifier = regexp.MustCompile(`^[a-z]{0,15}` + laterWords + `[A-Z]{0,5}` + laterWords + `/?$`)

// All patterns are for lower-case text. The groups of a pattern are the candidates for the value.
var (
	loginToken = regexp.MustCompile(`access|auth|api|bearer|refresh|session|secret|security|jwt|admin|vault`)
	// randomValue matches a login, a long word, or a word in which letters and digits alternate.
	randomValue = regexp.MustCompile(`^[\w.@-]+:\S+$|^[a-z0-9+/]{20,}=*$|^\S*(\d[a-z]+\d|[a-z]\d{3}|\d{6})\S*$`)
	// algorithm matches a word whose digits are not random, such as aes256.
	algorithm = regexp.MustCompile(`(\b|_|hmac)(aes|a|sha|rsa|[hrep]s)-?(128|192|256|384|512|1024|2048|4096)`)
	// qualifiedName matches a name that has the form of a login, such as wsse:Password or group:gold.
	qualifiedName = regexp.MustCompile(
		`^(ws[a-z]{0,3}|samlp?|xs[dil]?|ds|dsig|xenc|soap|soapenv|dp|t?ns|` +
			`oauth|group|role|scope|read|write):[a-z_.:/-]+$`)
	// exampleLogin matches the logins with which comments and messages explain a syntax.
	exampleLogin = regexp.MustCompile(`^\s*["']?[\w.-]*:(pass(word|wd)?|pwd?|x+|\*+|%s)["'@]`)

	// afterName has the forms in which a value follows its name.
	afterName = []*regexp.Regexp{
		regexp.MustCompile(`^["']?\]?\s*(?::=?|!?=+>?|\|\|)\s*` + quoted),         // password = "x"
		regexp.MustCompile(`^\\"\s*:\s*\\"([^"\\]*)\\"`),                          // JSON within a string
		regexp.MustCompile(`^["']\s*,\s*` + quoted + `\s*\)`),                     // set("password", "x")
		regexp.MustCompile(`^["']?,?\s*["']?value["']?\s*:\s*` + quoted),          // {name: "password", value: "x"}
		regexp.MustCompile(`^\s*</[\w:]+>\s*<[\w:]*value>([^<]*)`),                // <name>password</name><value>x
		regexp.MustCompile(`^\r?\n\s*value:[ \t]*([^\s"']\S*)[ \t]*(?:\r?\n|\z)`), // the same in YAML
	}
	setterValue   = regexp.MustCompile(`^\(\s*` + quoted + `\s*\)`)
	queryValue    = regexp.MustCompile(`^=([\w%.!@#~-]+)(?:[&;"'<\s]|$)`)
	propertyStart = regexp.MustCompile(`^[\s\x{feff}#-]*(export |set )?[\w.-]*$`)
	propertyValue = regexp.MustCompile(`^[ \t]*[:=][ \t]*([^\s"']\S*)[ \t]*(?:[\r\n#]|$)`)
	// spacedValue follows its name after a blank, which only a .properties file permits.
	spacedValue = regexp.MustCompile(`^[ \t]+([^\s"':=]\S*)[ \t]*(?:[\r\n]|$)`)

	// pagingName matches the name of a position in a list of results.
	pagingName = regexp.MustCompile(`(page|paging|pagination|next|continuation)[_-]?token$`)
	// messageKey matches the start of a key in a catalogue of messages. A key such as message.broker.password is none.
	messageKey = regexp.MustCompile(
		`\b(errors?|messages?|msg)\.([\w-]+\.)*(invalid|wrong|incorrect|bad|missing|empty|expired)\.$`)
	messageCode = regexp.MustCompile(`^(err|error|msg)[_-]?\d{3,5}[a-z]?$`)

	// namingTag matches the start of a tag up to the name of the element, or up to the value of a naming attribute.
	namingTag      = regexp.MustCompile(`^<([\w.]+[:.])?$|^<[^<>]*\s(name|key|id)\s*=\s*["']+[^"'<>\s]*$`)
	valueAttribute = regexp.MustCompile(`\s(?:value|select|default)\s*=\s*` + quoted)
	xpathLiteral   = regexp.MustCompile(`^\s*(?:string\(|concat\(\s*'(?:basic|bearer) ',\s*)?` + quoted + `\)?\s*$`)
	elementText    = regexp.MustCompile(
		`^\s*(?:<(?:xsl:text|value)>)?(?:<!\[cdata\[([^\]]*)|<xsl:value-of select="'([^']*)'"|([^<]*)(?:</|$))`)

	// placeholder matches values that are empty, computed, a keyword or a location.
	placeholder = regexp.MustCompile(`^((basic|bearer)\s*)?([^\pL\pN]*$|\$[({]|\{|%\w+%$|<|&lt;)|^\s*[+,]|` +
		`^(on|off|true|false|yes|no|none|null|undefined|string|object|function|required|optional|[01])$|` +
		`^(\w+://|urn:|(name|alias):|\\[0-9a-f]{4}$|\w+\(\)$|%s\W*$)`)

	// anywhere has the forms that are a credential under any name, by the text that precedes them.
	anywhere = map[string]*regexp.Regexp{
		"://":     regexp.MustCompile(`^[^/\s:@"'<>()\[]*:[^@/\s"'<>${][^@/\s"'<>]*@`),
		"bearer ": regexp.MustCompile(`^([\w.~+/-]{16,}\d|[a-z]*\d[\w.~+/-]{15})`),
		".eyj":    regexp.MustCompile(`^[\w-]{16}`), // the claims of a JSON web token
		"encode(": encodedLogin, "buffer(": encodedLogin, "buffer.from(": encodedLogin, "btoa(": encodedLogin,
	}
	encodedLogin = regexp.MustCompile(`^\s*["'][\w.@-]+:[^\s"'/][^\s"']*["']`)
	base64Word   = regexp.MustCompile(`^[A-Za-z0-9+/]{4,}`)
	plainLogin   = regexp.MustCompile(`^[\w.@\\-]+:[[:print:]]+\s*$`)
)

// programExtensions are those of files in which a word without quotes is an expression and not a value.
var programExtensions = []string{".js", ".mjs", ".ts", ".xsl", ".xslt", ".xq", ".xquery", ".html", ".css"}

// SecretLines returns the numbers of the lines in which a program or document seems to have a literal credential.
// Computed values do not count. Only a person can decide whether a literal is secret.
func SecretLines(name string, data []byte) []int {
	return linesWith(name, data, false, false)
}

// CredentialLines returns those [SecretLines] that need no person: the form of the value shows a credential, or a
// secret name has a random value. isProgram says that the file is a script or a stylesheet, whatever its name.
func CredentialLines(name string, data []byte, isProgram bool) []int {
	return linesWith(name, data, isProgram, true)
}

func hasProgramExtension(name string) bool {
	return slices.Contains(programExtensions, strings.ToLower(path.Ext(name)))
}

func linesWith(name string, data []byte, isProgram, needsProof bool) []int {
	isProgram = isProgram || hasProgramExtension(name)
	inProperties := strings.Contains(strings.ToLower(path.Base(name)), ".properties")
	lower := make([]byte, len(data))
	for i, c := range data { // bytes.ToLower is slow on binary files, and moves offsets
		if c >= 'A' && c <= 'Z' {
			c += 'a' - 'A'
		}
		lower[i] = c
	}
	text := string(lower)
	offsets, known := unnamedCredentials(text, data), map[string]bool{}
	if needsProof {
		offsets = slices.DeleteFunc(offsets, func(at int) bool { return exampleLogin.MatchString(text[at:]) })
	}
	for _, part := range nameParts {
		for at := range endsOf(text, part) {
			m := mentionAt(text, at)
			m.needsProof, m.inProperties = needsProof, inProperties
			m.original = data[max(0, at-reach):min(len(data), at+reach)]
			if m.isCredential(known) && m.hasLiteral(isProgram) {
				offsets = append(offsets, at)
			}
		}
	}
	slices.Sort(offsets)
	var lines []int
	line, counted := 1, 0
	for _, at := range offsets {
		line, counted = line+bytes.Count(data[counted:at], []byte("\n")), at
		lines = append(lines, line)
	}
	return slices.Compact(lines)
}

// unnamedCredentials returns the offsets of values whose form shows that they are credentials.
func unnamedCredentials(lower string, data []byte) (offsets []int) {
	for start, pattern := range anywhere {
		for at := range endsOf(lower, start) {
			if pattern.MatchString(lower[at:min(len(lower), at+reach)]) {
				offsets = append(offsets, at)
			}
		}
	}
	for at := range endsOf(lower, "basic ") {
		if isEncodedLogin(string(base64Word.Find(data[at:min(len(data), at+reach)]))) {
			offsets = append(offsets, at)
		}
	}
	return offsets
}

// endsOf yields the offset after each occurrence of a part.
func endsOf(text, part string) iter.Seq[int] {
	return func(yield func(int) bool) {
		for at := 0; ; {
			next := strings.Index(text[at:], part)
			if at += next + len(part); next < 0 || !yield(at) {
				return
			}
		}
	}
}

// mention is an identifier with the text around it.
type mention struct {
	before, name, after string
	// original has before, name and after in the case of the file.
	original []byte
	// needsProof is true if only a random value counts.
	needsProof bool
	// inProperties is true in a .properties file.
	inProperties bool
}

func mentionAt(text string, at int) mention {
	const letters = "abcdefghijklmnopqrstuvwxyz0123456789_-"
	from, to := max(0, at-reach), min(len(text), at+reach)
	before, after := strings.TrimRight(text[from:at], letters), strings.TrimLeft(text[at:to], letters)
	return mention{before: before, name: text[from+len(before) : to-len(after)], after: after}
}

// isCredential reports whether the name is that of a credential. known caches the result, because files repeat names.
func (m mention) isCredential(known map[string]bool) bool {
	const longestName, maxKnown = 100, 10_000
	if len(m.name) > longestName || strings.HasSuffix(m.before, "xmlns:") {
		return false
	}
	is, cached := known[m.name]
	if !cached {
		if is = secretName.MatchString(m.name); len(known) < maxKnown {
			known[m.name] = is
		}
	}
	return is
}

func (m mention) hasLiteral(isProgram bool) bool {
	line := m.before[strings.LastIndexAny(m.before, "\r\n")+1:]
	inQuery := line != "" && strings.ContainsAny(line[len(line)-1:], "?&;")
	switch {
	case inQuery && strings.HasPrefix(m.after, "=") && strings.ContainsAny(line, `"'?=`):
		if m.isLiteral(valueOf(queryValue, m.after)) {
			return true
		}
	case strings.HasPrefix(m.name, "set") && m.isLiteral(valueOf(setterValue, m.after)):
		return true
	case !isProgram && propertyStart.MatchString(line) && m.isLiteral(valueOf(propertyValue, m.after)):
		return true
	case m.inProperties && propertyStart.MatchString(line) && m.hasSpacedLiteral(line):
		return true
	}
	return m.hasLiteralInTag() ||
		slices.ContainsFunc(afterName, func(form *regexp.Regexp) bool { return m.isLiteral(valueOf(form, m.after)) })
}

// hasSpacedLiteral inspects a property without "=". Two words of a comment have that form too.
func (m mention) hasSpacedLiteral(line string) bool {
	value := valueOf(spacedValue, m.after)
	isComment := strings.Contains(line, "#")
	return m.isLiteral(value) && (!isComment || m.isRandom(value))
}

// hasLiteralInTag inspects an XML element that has the name as its tag or in an attribute.
func (m mention) hasLiteralInTag() bool {
	start := m.before[max(0, strings.LastIndexByte(m.before, '<')):]
	rest, content, _ := strings.Cut(m.after, ">")
	endsName := rest == "" || strings.ContainsAny(rest[:1], "\"' \t\r\n")
	if !endsName || !namingTag.MatchString(start) || strings.HasPrefix(rest, " class=") { // a reference in an export
		return false
	}
	value := valueOf(valueAttribute, start+rest)
	if strings.HasPrefix(start, "<dp:set-") || strings.HasPrefix(start, "<dp:append-") ||
		strings.Contains(start+rest, "select=") {
		value = valueOf(xpathLiteral, strings.NewReplacer("&apos;", "'", "&quot;", `"`).Replace(value))
	}
	return m.isLiteral(value) || (!strings.HasSuffix(rest, "/") && m.isLiteral(valueOf(elementText, content)))
}

func valueOf(pattern *regexp.Regexp, text string) string {
	if groups := pattern.FindStringSubmatch(text); groups != nil {
		return strings.TrimSpace(strings.Join(groups[1:], ""))
	}
	return ""
}

// isLiteral reports whether a value can be the credential.
func (m mention) isLiteral(value string) bool {
	if value == "" || placeholder.MatchString(value) {
		return false
	}
	if m.needsProof {
		isMessage := messageKey.MatchString(m.before) || messageCode.MatchString(value)
		return !isMessage && !pagingName.MatchString(m.name) && m.isRandom(value)
	}
	// Parsers have tokens too, and browsers have the option credentials.
	isAmbiguous := strings.Contains(m.name, "token") || m.name == "credentials"
	return !isAmbiguous || loginToken.MatchString(m.name) || randomValue.MatchString(value)
}

// isRandom reports whether a value matches randomValue, and is neither a name nor an example.
func (m mention) isRandom(value string) bool {
	isExplained := qualifiedName.MatchString(value) || exampleLogin.MatchString(value+`"`)
	if isExplained || !randomValue.MatchString(algorithm.ReplaceAllString(value, "")) {
		return false
	}
	at := strings.LastIndex(m.before+m.name+m.after, value)
	return at < 0 || !identifier.Match(m.original[at:at+len(value)])
}
