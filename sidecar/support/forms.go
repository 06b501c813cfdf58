package support

import (
	"regexp"
	"slices"
	"strings"

	"github.com/datapower-operator/datapower-operator/internal/gatewayconfig/credentials"
)

// secretWords are parts of names whose values are secret. An archive may lose a harmless value, so more words count
// here than in an import.
const secretWords = `(?:` + credentials.SecretWords + `|pass|community|signature|[?&]sig)`

// literals of secretWords. Each name has one of them in lower case.
var literals = append(credentials.SecretWordParts(), "community", "sig")

var (
	secretName = regexp.MustCompile(`(?i)` + secretWords)
	// harmlessName matches names with a secret word whose values are none, and are needed.
	harmlessName = regexp.MustCompile(`(?i)(?:name|names|namespace|uid|ref|alias|file|path|ur[il]|type|count|size|seconds|` +
		`pass(?:ed|es|ing|ive|through|thru)|(?:by|com|sur)pass(?:ed|es)?)$`)
)

func isSecretName(name string) bool {
	return secretName.MatchString(name) && !harmlessName.MatchString(name)
}

// quotedOrWord matches a value: a list, in quotes, in the escaped quotes of JSON in JSON, or up to the next space.
const quotedOrWord = `(\[[^\]]*\]?|\\+"[^"]*"|"(?:[^"\\]|\\.)*"|'[^']*'|\S+)`

// What follows the name of a secret, up to the value.
var (
	// NAME=value, "name": "value", "name":"NAME","value":"value", "NAME": {"value": "value"}
	assigned = regexp.MustCompile(`(?i)^(?:\W{1,12}value)?\\*["']?\s*(?:[:=]+>?|%3[ad])\s*` + quotedOrWord)
	// "name" "value"
	beside = regexp.MustCompile(`^\\*"\s+(\\*"[^"]*"?)`)
	// <name>value, <property name="name">value
	inside = regexp.MustCompile(`^[^<>]*>([^<\n]+)`)
	// name value
	next = regexp.MustCompile(`^\s+` + quotedOrWord)
)

// takesNext matches the beginning of a line up to the end of a name that the value can follow after a space: flags, passwords, and
// commands of gateways. In sentences the name of a Secret can follow, which is needed.
var takesNext = regexp.MustCompile(`(?:^|\s)--?[\w-]+$|(?i:pass(?:word|phrase|wd)[\w-]*)$|(?:^|\\n)\s+[a-z\d-]+$`)

// otherSecrets match secrets by their form, if a line has one of the literals in lower case.
var otherSecrets = []struct {
	literals []string
	pattern  *regexp.Regexp
	with     string
}{
	{[]string{"authorization", "cookie"}, regexp.MustCompile(`(?i)\b((?:[\w-]*authorization|[\w-]*cookie)\\*["']?\s*[:=]\s*).*`), "${1}" + removed},
	{[]string{"private key"}, regexp.MustCompile(`-----BEGIN [A-Z ]*PRIVATE KEY-----[^-]*(?:-----END [A-Z ]*PRIVATE KEY-----)?`), removed},
	{[]string{"ls0tls1crudjti"}, regexp.MustCompile(`LS0tLS1CRUdJTi[\w+/=]+`), removed}, // the same in base64
	{[]string{"://"}, regexp.MustCompile(`(\w+://[^/\s:@]*:)[^@\s/]+@`), "${1}" + removed + "@"},
	{[]string{"://"}, regexp.MustCompile(`(\w+://)[^/\s:@]+@`), "${1}" + removed + "@"},
	{[]string{"-u", "user"}, regexp.MustCompile(`(\s(?:-u\s*|--(?:proxy-)?user[\s=]+)["']?[^\s:]+:)\S+`), "${1}" + removed},
	{[]string{"bearer"}, regexp.MustCompile(`(?i)\b(bearer\s+)\S+`), "${1}" + removed},
	{[]string{"basic"}, regexp.MustCompile(`\b(Basic\s+)[A-Za-z0-9+/]{6,}={0,2}`), "${1}" + removed},
	{[]string{"eyj"}, regexp.MustCompile(`\beyJ[\w-]{8,}(?:\.[\w-]*){1,4}`), removed},        // JSON web tokens
	{[]string{"akia", "asia"}, regexp.MustCompile(`\b(?:AKIA|ASIA)[A-Z0-9]{16}\b`), removed}, // access keys of AWS
	{[]string{"$"}, regexp.MustCompile(`\$(?:1|2[aby]|5|6|apr1)\$[\w./$]+`), removed},        // hashes of passwords
	{ // commands of gateways with passwords among other arguments
		[]string{"auth", "map-credentials", "radius-server"},
		regexp.MustCompile(`^(\s*(?:authenticate|authorize|map-credentials|basicauth|radius-server)\s).+`), "${1}" + removed,
	},
}

// removeForms removes what looks like a secret from a line.
func removeForms(line string) string {
	line = credentials.WithoutKeys(line, removed)
	lower := strings.ToLower(line)
	if hasAny(lower, literals) {
		line = removeNamed(line)
	}
	for _, form := range otherSecrets {
		if hasAny(lower, form.literals) {
			line = form.pattern.ReplaceAllString(line, form.with)
		}
	}
	return line
}

// hasAny spares most lines the patterns, which take much longer.
func hasAny(line string, literals []string) bool {
	return slices.ContainsFunc(literals, func(literal string) bool { return strings.Contains(line, literal) })
}

// removeNamed removes the values of secret names.
func removeNamed(line string) string {
	var out strings.Builder
	done := 0
	for from := 0; ; {
		word := secretName.FindStringIndex(line[from:])
		if word == nil {
			return out.String() + line[done:]
		}
		begin, end := from+word[0], from+word[1]
		for begin > from && isOfName(line[begin-1]) {
			begin--
		}
		for end < len(line) && isOfName(line[end]) {
			end++
		}
		from = end
		if harmlessName.MatchString(line[begin:end]) {
			continue
		}
		value := assigned.FindStringSubmatchIndex(line[end:])
		if value == nil {
			value = beside.FindStringSubmatchIndex(line[end:])
		}
		if value == nil && inTag(line[max(done, begin-maxTag):begin]) {
			value = inside.FindStringSubmatchIndex(line[end:])
		}
		if value == nil {
			value = next.FindStringSubmatchIndex(line[end:])
			if value != nil && !takesNext.MatchString(line[max(done, begin-maxIndent):end]) {
				continue
			}
		}
		if value != nil {
			out.WriteString(line[done:end+value[2]] + removed)
			done = end + value[3]
			from = done
		}
	}
}

const (
	// maxIndent is how far before a name its line can begin.
	maxIndent = 20
	// maxTag is how far before a name its XML tag can begin.
	maxTag = 200
)

// inTag reports whether a text ends in an opening tag.
func inTag(text string) bool {
	at := strings.LastIndexAny(text, "<>")
	return at >= 0 && text[at] == '<' && !strings.HasPrefix(text[at:], "</")
}

func isOfName(c byte) bool {
	return isLetter(rune(c)) || c >= '0' && c <= '9' || c == '_' || c == '-' || c == '.'
}

var (
	nameAtEnd = regexp.MustCompile(`(?i)([\w.-]*` + secretWords + `[\w.-]*)\W*$`)
	valueLine = regexp.MustCompile(`^(\W*value\W*?[:=]\s*)\S.*`)
)

// removeValueOf removes the value from a line if the line before ends with the name of a secret, as in lists of variables.
func removeValueOf(previous, line string) string {
	if !strings.Contains(line, "value") || !valueLine.MatchString(line) {
		return line
	}
	if name := nameAtEnd.FindStringSubmatch(previous); name == nil || harmlessName.MatchString(name[1]) {
		return line
	}
	return valueLine.ReplaceAllString(line, "${1}"+removed)
}
