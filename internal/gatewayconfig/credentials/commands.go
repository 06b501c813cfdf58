// SPDX-License-Identifier: Apache-2.0

// Package credentials knows where a gateway's commands and files contain secret values. Export, import and must-gather share it.
//
// Names and positions follow the management schema of firmware 10.0.4, and for later objects the definitions of the
// Terraform provider ScottW514/terraform-provider-datapower. Those of AAA steps and basicauth were compared
// with files that gateways saved.
package credentials

import (
	"cmp"
	"regexp"
	"slices"
	"strings"

	"github.com/datapower-operator/datapower-operator/internal/gatewayconfig/command"
	"github.com/datapower-operator/datapower-operator/internal/gatewayconfig/marker"
)

// Value is the place of a secret value in a line.
type Value struct {
	Start, End int
	// Setting says what the value is, without any part of it.
	Setting string
	// Argument is true for a whole argument, quotes included. Otherwise the value is part of a URL or a comment.
	Argument bool
	// IsPart is true for a part of a key that has several lines.
	IsPart bool
}

// layout describes a command whose arguments have no names. Positions count from 1.
type layout struct {
	secrets, aliases []int
	// The argument at anchor has one of the values. If not, the firmware has another layout, and every argument after the
	// second counts as secret.
	anchor int
	values []string
}

var (
	toggles    = []string{"on", "off"}
	cacheTypes = []string{"absolute", "disabled", "maximum", "minimum", ""}
)

var layouts = map[string]layout{
	"authenticate":     {secrets: []int{9, 28, 32}, aliases: []int{56, 57}, anchor: 6, values: cacheTypes},
	"authorize":        {secrets: []int{19}, aliases: []int{52}, anchor: 11, values: cacheTypes},
	"post-process":     {secrets: []int{8, 27}, aliases: []int{87}, anchor: 6, values: []string{"on", "off", ""}},
	"destination":      {secrets: []int{12, 16}, aliases: []int{13, 17}, anchor: 10, values: toggles},
	"basicauth":        {secrets: []int{3}, aliases: []int{4}},
	"remote-login":     {secrets: []int{2}},
	"cookie-policy":    {secrets: []int{3}},
	"federated-dir":    {secrets: []int{6}},
	"community":        {secrets: []int{1}},
	"snmp-community":   {secrets: []int{1}},
	"trap-target":      {secrets: []int{3}},
	"snmp-cred":        {secrets: []int{4, 7}},
	"snmp-cred-hashed": {secrets: []int{4, 7}},
	"aaaserver":        {secrets: []int{4}},
	// These name an object or an alias, although they sound like a secret.
	"shared-secret": {}, "token-secret": {}, "apic-token-secret": {},
	"bind-pw": {aliases: []int{1}}, "federated-directory": {aliases: []int{6}},
	"au-oidc-client-secret": {aliases: []int{1}},
}

// modes are the objects in which a command has a meaning of its own.
var modes = map[string]map[string]layout{
	"radius":                     {"server": {secrets: []int{4}}},
	"password-map":               {"add": {secrets: []int{2}, aliases: []int{1}}},
	"apigw":                      {"proxy": {aliases: []int{6}}},
	"assembly-invoke":            {"password": {aliases: []int{1}}},
	"assembly-websocket-upgrade": {"password": {aliases: []int{1}}},
	"gitops":                     {"password": {aliases: []int{1}}},
	"isam-reverseproxy":          {"password": {aliases: []int{1}}},
}

// pairs are commands that set a header, parameter or variable, with the position of its name. The value follows.
var pairs = map[string]int{
	"inject": 2, "add-header-policy": 2, "setvar": 2, "header-inject": 1, "http-header": 1, "http-header-exclude": 1,
	"parameter": 1, "property": 1, "sql-config-param": 1, "variable": 1, "httpmatch": 1, "header": 1,
	"set-system-var": 1,
}

var (
	secretSetting = regexp.MustCompile(
		`^([\w-]+-)?(pass(word|wd|phrase|code)?|pw|secret(-key)?)(-(hashed|encrypted|plaintext))?$|^(api-key|security-token)$`)
	aliasSetting  = regexp.MustCompile(`^([\w-]+-)?(pass(word|phrase)?|pw)-alias$`)
	authorization = regexp.MustCompile(`^(Basic|Bearer) [\w.~+/-]+=*$`)
	// indirect matches values that say where a secret is, match any secret, or are a switch.
	indirect = regexp.MustCompile(`^(true|false|yes|no)$|` +
		`^(var://|(local|cert|sharedcert|store):///|((Basic|Bearer) ?)?(\$\([\w.-]+\)|\$\{[\w.-]+\}|\$\d|\.?\*)$)`)
	inURL = regexp.MustCompile(
		`://[^/\s:@"]*(:[^/\s"]+)@|(?i:[?&;](?:password|passwd|pwd|\w*secret|\w*token|api_?key)=)([^&;\s"]+)`)
	inProse = regexp.MustCompile(
		`(?i)(?:passw(?:or)?d|passphrase|secret|token|api[- ]?key|authorization)(?: is | was |\s*[:=]\s*)(\S.*)`)
	// longValue matches a long word after a secret name. That word is random if it also matches alternation.
	longValue   = regexp.MustCompile(`(?i)` + SecretWords + `(?:\s*[:=]\s*|\s+)([\w+-]{16,}=*)`)
	alternation = regexp.MustCompile(`\d[a-zA-Z]+\d`)
)

// Scanner finds the secret values of one file, line by line. The zero value is ready.
type Scanner struct {
	// Aliases are the password aliases that the lines so far define or use, with repetitions.
	Aliases []string

	mode string
	keys keyObjects
	// inPEM is true after the first line of a key in the PEM format.
	inPEM   bool
	encoded encodedKeys
	// variable is the name that a later command "value" belongs to.
	variable string
	// policyVariables come from the deployment policies so far.
	policyVariables SecretVariables
}

// Line returns the secret values of the next line, from left to right.
func (s *Scanner) Line(line string) []Value {
	line = command.WithPlainSpaces(line) // A no-break space must not hide a value.
	var found []Value
	end := 0
	for c := range command.All(line) {
		found = append(found, s.command(line, c)...)
		end = c.Words[len(c.Words)-1].End
		at := slices.IndexFunc(c.Words, startsComment)
		if at > 0 && (len(found) == 0 || found[len(found)-1].End <= c.Words[at].Start) &&
			!strings.Contains(line[end:], ";") {
			end = c.Words[at].Start // meant as a comment
		}
	}
	if at := strings.IndexByte(line[end:], '#'); at >= 0 {
		text := strings.TrimLeft(line[end+at:], "# \t")
		for _, value := range inComment(text) {
			value.Start, value.End = value.Start+len(line)-len(text), value.End+len(line)-len(text)
			value.Setting = marker.Comment
			found = append(found, value)
		}
	}
	return merged(slices.Concat(found, s.keysInLine(line), s.encoded.in(line)))
}

func startsComment(w command.Word) bool { return !w.Quoted && w.Text == "#" }

// inComment finds values in a command that is commented out, or in a sentence that states one.
func inComment(text string) []Value {
	var found []Value
	for c := range command.All(text) {
		isSentence := len(c.Words) > 2 && !slices.ContainsFunc(c.Words, func(w command.Word) bool { return w.Quoted })
		found = append(found, slices.DeleteFunc(new(Scanner).command(text, c), func(v Value) bool {
			return v.Argument && isSentence
		})...)
	}
	if at := inProse.FindStringSubmatchIndex(text); at != nil {
		found = slices.DeleteFunc(found, func(v Value) bool { return v.Start >= at[2] })
		if len(found) == 0 || found[len(found)-1].End <= at[2] {
			found = append(found, Value{Start: at[2], End: at[3]})
		}
	}
	return append(found, randomValuesIn(text, 0, marker.Comment)...)
}

// randomValuesIn returns the random words that follow a secret name, from an offset of a free text on.
func randomValuesIn(text string, start int, setting string) (found []Value) {
	if !containsAny(strings.ToLower(text[start:]), nameParts...) {
		return nil
	}
	for _, at := range longValue.FindAllStringSubmatchIndex(text[start:], -1) {
		from, to := start+at[2], start+at[3]
		if alternation.MatchString(text[from:to]) {
			found = append(found, Value{Start: from, End: to, Setting: setting})
		}
	}
	return found
}

func (s *Scanner) command(line string, c command.Command) []Value {
	name := strings.ToLower(c.Word(0))
	s.track(name, c)
	positions, setting := s.layoutOf(name, c)
	var found []Value
	for i, word := range c.Words {
		switch {
		case word.Text == "" || slices.Contains(toggles, word.Text):
		case slices.Contains(positions.aliases, i):
			s.Aliases = append(s.Aliases, word.Text)
		case slices.Contains(positions.secrets, i) && !s.namesKey(c, i):
			found = append(found, Value{Start: word.Start, End: word.End, Setting: setting, Argument: true})
		case hasAuthorization(word.Text):
			found = append(found, Value{Start: word.Start, End: word.End, Setting: name, Argument: true})
		case strings.Contains(word.Text, "Property="):
			found = append(found, valuesInMatch(line[:word.End], word.Start)...)
		case strings.Contains(word.Text, "://"):
			found = append(found, valuesInURL(line[:word.End], word.Start)...)
		case i > 0 && strings.ContainsAny(word.Text, "=: "):
			found = append(found, randomValuesIn(line[:word.End], word.Start, name)...)
		}
	}
	return found
}

// valuesInURL returns the passwords of the URL that begins at an offset of a text.
func valuesInURL(text string, start int) []Value {
	if !strings.ContainsAny(text[start:], "@=") {
		return nil
	}
	var found []Value
	for _, at := range inURL.FindAllStringSubmatchIndex(text[start:], -1) {
		from, to := start+max(at[2], at[4]), start+max(at[3], at[5])
		if !indirect.MatchString(strings.TrimPrefix(text[from:to], ":")) {
			found = append(found, Value{Start: from, End: to, Setting: "the password in a URL"})
		}
	}
	return found
}

// track remembers what gives later commands their meaning.
func (s *Scanner) track(name string, c command.Command) {
	switch {
	case modes[name] != nil && (!c.Indented || len(c.Words) == 1):
		s.mode = name
	case name == "exit" || name == "top":
		s.mode, s.variable = "", ""
	case name == "name" || name == "var" || name == "variable":
		s.variable = c.Word(1)
	case name == "modify":
		s.policyVariables.addRule(ruleOfCommand(c))
	case name == "sskey", name == "idcred", name == "valcred", name == "key" && len(c.Words) > 2:
		if s.keys == nil {
			s.keys = keyObjects{}
		}
		s.keys[c.Word(1)] = name
	}
}

// namesKey reports whether an argument refers to a key object or to credentials.
func (s *Scanner) namesKey(c command.Command, at int) bool {
	name := c.Word(cmp.Or(pairs[c.Word(0)], at-1))
	if c.Word(0) == "value" {
		name = s.variable
	}
	return s.keys.isNamed(name, c.Word(at))
}

// layoutOf returns where a command has secrets and aliases, and what to call the secrets.
func (s *Scanner) layoutOf(name string, c command.Command) (l layout, setting string) {
	last := len(c.Words) - 1
	if l, known := modes[s.mode][name]; known {
		return l, name
	}
	if l, known := layouts[name]; known {
		if l.anchor > 0 && !slices.Contains(l.values, c.Word(l.anchor)) {
			return layout{secrets: span(3, last)}, name + " (unrecognised form, so all arguments after the second)"
		}
		return l, name
	}
	switch values := s.namedSecret(name, c); {
	case name == "key" || name == "certificate" || name == "sskey":
		for i := 3; i < last; i++ {
			if c.Word(i) == "password" {
				l.secrets = append(l.secrets, i+1)
			} else if c.Word(i) == "password-alias" {
				l.aliases = append(l.aliases, i+1)
			}
		}
		return l, "password"
	case name == "add" && c.Word(1) == "password-map":
		return layout{aliases: []int{2}, secrets: []int{3}}, "password-map"
	case len(values) > 0:
		l.secrets = slices.DeleteFunc(values, func(at int) bool { return indirect.MatchString(c.Word(at)) })
	case strings.HasSuffix(name, "-alias") && aliasSetting.MatchString(name):
		l.aliases = []int{1}
	case containsAny(name, "pass", "pw", "secret", "key", "token") && secretSetting.MatchString(name):
		l.secrets = span(1, last)
	}
	return l, name
}

// namedSecret returns the positions of the value if a command sets a secret header, parameter, variable or property.
func (s *Scanner) namedSecret(name string, c command.Command) []int {
	if at := slices.IndexFunc(c.Words, startsComment); at > 0 {
		c.Words = c.Words[:at]
	}
	last := len(c.Words) - 1
	first := last
	var secret bool
	switch {
	case name == "header-rewrite": // header-rewrite NAME PATTERN VALUE NORMALIZE
		first = 3
		last = first
		secret = secretName.MatchString(c.Word(1))
	case name == "modify" && last > 2:
		secret = ruleOfCommand(c).setsSecret()
	case name == "value":
		first = 1
		secret = secretName.MatchString(s.variable)
	case pairs[name] > 0 && last > 1:
		first = firstValueOf(c)
		secret = secretName.MatchString(c.Word(first-1)) || (name == "variable" && s.policyVariables.names[c.Word(1)])
	default:
		return nil
	}
	return slices.DeleteFunc(span(first, last), func(at int) bool {
		return !secret && !authorization.MatchString(c.Word(at))
	})
}

func span(first, last int) (positions []int) {
	for i := first; i <= last; i++ {
		positions = append(positions, i)
	}
	return positions
}

// containsAny spares most commands a regular expression.
func containsAny(text string, parts ...string) bool {
	return slices.ContainsFunc(parts, func(part string) bool { return strings.Contains(text, part) })
}

// Replace returns a line with a text in place of each value. Arguments stay in their positions.
func Replace(line string, values []Value, with string) string {
	var out strings.Builder
	done := 0
	for _, value := range values {
		out.WriteString(line[done:value.Start])
		if value.Argument {
			out.WriteString(`"` + with + `"`)
		} else {
			out.WriteString(with)
		}
		done = value.End
	}
	return out.String() + line[done:]
}
