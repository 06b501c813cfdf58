// SPDX-License-Identifier: Apache-2.0

package credentials

import (
	"bytes"
	"iter"
	"path"
	"regexp"
	"slices"
	"strings"
	"unicode"
)

// reach is the number of bytes before and after a name in which its value is searched.
const reach = 400

// quoted matches a string literal. The end of a long literal may be out of reach. An escaped quote is part of a literal
// without blanks. Otherwise the quote ends the literal, as it does in XML.
const quoted = `(?:"((?:\\\S|[^"\s])*)"|"([^"\n]*)(?:"|$)|'((?:\\\S|[^'\s])*)'|'([^'\n]*)(?:'|$)|` + "`([^`\n]*)`)"

// endOfProperty matches the end of a line, or the start of a comment.
const endOfProperty = `(?:[ \t]*(?:[\r\n#]|$)|[ \t]+(?:;|/[/*]))`

// All patterns are for lower-case text. The groups of a pattern are the candidates for the value.
var (
	loginToken = regexp.MustCompile(`access|auth|api|bearer|refresh|session|secret|security|jwt|admin|vault`)

	// afterName has the forms in which a value follows its name.
	afterName = []*regexp.Regexp{
		regexp.MustCompile(`^["']?\]?\s*(?::=?|!?=+>?|\|\|)\s*` + quoted),       // password = "x"
		regexp.MustCompile(`^"\s*:\s*(\d{6,})\s*[,}]`),                          // a long number in JSON
		regexp.MustCompile(`^\\"\s*:\s*\\"([^"\\]*)\\"`),                        // JSON within a string
		regexp.MustCompile(`^["']\s*,\s*` + quoted + `\s*\)`),                   // set("password", "x")
		regexp.MustCompile(`^["']?,?\s*["']?value["']?\s*:\s*` + quoted),        // {name: "password", value: "x"}
		regexp.MustCompile(`^\s*</[\w:]+>\s*<[\w:]*value>([^<]*)`),              // <name>password</name><value>x
		regexp.MustCompile(`^\r?\n\s*value:[ \t]*([^\s"']\S*)` + endOfProperty), // the same in YAML
	}
	setterValue   = regexp.MustCompile(`^\(\s*` + quoted + `\s*\)`)
	propertyStart = regexp.MustCompile(`^[\s\x{feff}#-]*(export |set )?([\w.-]|\[\d+\])*$`)
	propertyValue = regexp.MustCompile(`^[ \t]*[:=][ \t]*(\S+)` + endOfProperty)
	// phraseValue has blanks, so a person has to decide whether it is a passphrase or a message.
	phraseValue = regexp.MustCompile(`^[ \t]*[:=][ \t]*([^\s"'#]+(?:[ \t]+[^\s#]+)+)`)
	// flowStart and flowValue surround a name in a YAML map with braces.
	flowStart = regexp.MustCompile(`\{([^{}]*,)? *$`)
	flowValue = regexp.MustCompile(`^:[ \t]+([^\s,{}\["']+)[ \t]*[,}]`)
	// spacedValue follows its name after a blank, which only a .properties file permits.
	spacedValue = regexp.MustCompile(`^[ \t]+([^\s:=]\S*)` + endOfProperty)
	wholeString = regexp.MustCompile(`^("[^"]*"|'[^']*')[^\pL\pN]*$`)

	// parameterStart matches the text before a parameter of a URL or of a connection string.
	parameterStart = regexp.MustCompile(`([?&;"'>]|; +|=\S+ +)$`)
	queryValue     = regexp.MustCompile(`^=([^&;<"'\x60\s]+?)(?:[&;<\x60\s]|\\?["']|$)`)
	// connectionValue may contain "&", which separates nothing in a connection string.
	connectionValue = regexp.MustCompile(`^=([^;<"'\x60\s]+?)(?:[;<\x60\s]|\\?["']|$)`)
	// dataParameters has further forms by the character before the name. In a program, these forms are code.
	dataParameters = map[string]*regexp.Regexp{
		"=": queryValue, ":": queryValue,
		",": regexp.MustCompile(`^=([^,<"'\s]+?)(?:[,<\s]|\\?["']|$)`),         // Redis
		";": regexp.MustCompile(`^ += *([^;<"'\s]+?) *(?:[;<\r\n]|\\?["']|$)`), // blanks around "="
	}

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
		`^\s*(?:<(?:xsl:text|value)>)?(?:<!\[cdata\[([^\]]*)|<xsl:value-of select="'([^']*)'"|` +
			`([^<]*)(?:</|<!--)|([^<"\\][^<]*)$)`)

	// anywhere has the forms that are a credential under any name, by the text that precedes them.
	anywhere = map[string]*regexp.Regexp{
		"://":     regexp.MustCompile(`^[^/\s:@"'<>()\[]*:[^@/\s"'<>${][^@/\s"'<>]*@`),
		"bearer ": regexp.MustCompile(`^([\w.~+/-]{16,}\d|[a-z]*\d[\w.~+/-]{15})`),
		".eyj":    regexp.MustCompile(`^[\w-]{16}`),                    // the claims of a JSON web token
		":thin:":  regexp.MustCompile(`^\w+/[^@\s"'<>${][^@\s"'<>]*@`), // Oracle's JDBC URL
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
// secret name has a value that may be a password. isProgram says that the file is a script or a stylesheet, whatever
// its name.
func CredentialLines(name string, data []byte, isProgram bool) []int {
	return linesWith(name, data, isProgram, true)
}

func hasProgramExtension(name string) bool {
	return slices.Contains(programExtensions, strings.ToLower(path.Ext(name)))
}

func linesWith(name string, data []byte, isProgram, needsProof bool) []int {
	isProgram = isProgram || hasProgramExtension(name)
	base := strings.ToLower(path.Base(name))
	inProperties := strings.Contains(base, ".properties")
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
	isTable := strings.Contains(base, ".csv") || strings.Contains(base, ".tsv")
	if !isProgram && isTable {
		offsets = append(offsets, secretColumns(text)...)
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
	// needsProof is true if only a value that may be a password counts.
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
	switch {
	case m.isLiteral(m.parameterValue(line, isProgram)):
		return true
	case strings.HasPrefix(m.name, "set") && m.isLiteral(valueOf(setterValue, m.after)):
		return true
	case !isProgram && m.hasBareLiteral(line):
		return true
	case m.inProperties && propertyStart.MatchString(line) && m.hasSpacedLiteral(line):
		return true
	}
	return m.hasLiteralInTag() ||
		slices.ContainsFunc(afterName, func(form *regexp.Regexp) bool { return m.isLiteral(valueOf(form, m.after)) })
}

// hasBareLiteral inspects the forms without quotes, which are code in a program.
func (m mention) hasBareLiteral(line string) bool {
	if propertyStart.MatchString(line) && (m.isLiteral(bareValueOf(propertyValue, m.after)) || m.hasPhrase(line)) {
		return true
	}
	isInFlowMap := m.isLiteral(valueOf(flowValue, m.after)) && flowStart.MatchString(line)
	return isInFlowMap || m.isLiteral(m.dataParameterValue(line))
}

// parameterValue returns the value of a parameter of a URL or of a connection string, or "".
func (m mention) parameterValue(line string, isProgram bool) string {
	if !strings.HasPrefix(m.after, "=") || !parameterStart.MatchString(line) {
		return ""
	}
	form := queryValue
	if strings.HasSuffix(strings.TrimRight(line, " "), ";") && !strings.HasSuffix(line, "&amp;") {
		form = connectionValue
	}
	value := valueOf(form, m.after)
	isInString := strings.Count(line, `"`)%2 == 1 || strings.Count(line, "'")%2 == 1 || strings.Count(line, "`")%2 == 1
	if isExpression := isProgram && !isInString && strings.ContainsAny(value, "()[,"); isExpression {
		return ""
	}
	return value
}

// dataParameterValue returns the value in one of the forms of dataParameters, or "".
func (m mention) dataParameterValue(line string) string {
	line = strings.TrimRight(line, " ")
	form := dataParameters[line[max(0, len(line)-1):]]
	if form == nil {
		return ""
	}
	return valueOf(form, m.after)
}

// bareValueOf returns the value of a property. It leaves a value in quotes to [afterName].
func bareValueOf(pattern *regexp.Regexp, text string) string {
	if value := valueOf(pattern, text); !wholeString.MatchString(value) {
		return value
	}
	return ""
}

// hasPhrase inspects a property whose value has blanks and no quotes. A sentence in a comment has that form too.
func (m mention) hasPhrase(line string) bool {
	return !strings.Contains(line, "#") && m.isLiteral(valueOf(phraseValue, m.after))
}

// hasSpacedLiteral inspects a property without "=". Two words of a comment have that form too.
func (m mention) hasSpacedLiteral(line string) bool {
	value := valueOf(spacedValue, m.after)
	isComment := strings.Contains(line, "#")
	return m.isLiteral(value) && (!isComment || m.mayBePassword(value))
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
		return !isMessage && !pagingName.MatchString(m.name) && m.mayBePassword(value)
	}
	// Parsers have tokens too, and browsers have the option credentials.
	isAmbiguous := strings.Contains(m.name, "token") || m.name == "credentials"
	return !isAmbiguous || loginToken.MatchString(m.name) || !isPlain(m.inOriginalCase(value))
}

// mayBePassword reports whether a value has no blanks, and is neither plain, nor a name, nor an example.
func (m mention) mayBePassword(value string) bool {
	isExplained := qualifiedName.MatchString(value) || exampleLogin.MatchString(value+`"`)
	return !isExplained && !strings.ContainsFunc(value, unicode.IsSpace) && !isPlain(m.inOriginalCase(value))
}

// inOriginalCase returns a value as the file spells it. Only an attribute can precede its name.
func (m mention) inOriginalCase(value string) string {
	at := strings.LastIndex(m.before, value)
	if later := strings.Index(m.after, value); later >= 0 {
		at = len(m.before) + len(m.name) + later
	}
	if at < 0 { // The file has the value with entities.
		return value
	}
	return string(m.original[at : at+len(value)])
}
