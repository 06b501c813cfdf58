// SPDX-License-Identifier: Apache-2.0

package credentials

import "regexp"

const (
	// plainWord has at most 15 letters. They are in one case, or only the first is a capital.
	plainWord  = `(\pL[\p{Ll}\p{Lo}\pM]{0,14}|\p{Lu}{1,15})`
	laterWords = `(/[a-z]{1,15}|/?[A-Z][a-z]{2,15}|Id|In|Is|Of|To|By|Or)*`
	acronym    = `([A-Z]{3,5}|ID|IP|DB|MQ|O|X)?`
)

// These patterns are for a value in the case of its file.
var (
	// joinedWords matches one word or several, also as a variable, a selector, a label or the end of a statement.
	joinedWords = regexp.MustCompile(`^[$#]?[-_./]*(` + plainWord + `([-_./]+` + plainWord + `)*[-_./]*)?[:;]?$`)
	// identifier matches a path or a name of several words, such as invalidClientCredentials. It may have one acronym.
	identifier = regexp.MustCompile(`^[a-z]{0,15}` + laterWords + acronym + laterWords + `/?$`)
	// unspeakable matches five consonants in one word, which random letters often have, and names seldom.
	unspeakable   = regexp.MustCompile(`(?i:[^aeiouy/])[^aeiouyA-Z/]{4}`)
	lowerCasePath = regexp.MustCompile(`^/[a-z0-9_./{}-]*$`)
	// algorithm matches a word whose digits are not random, such as aes256.
	algorithm = regexp.MustCompile(`(?i)(\b|_|hmac)(aes|a|sha|rsa|[hrep]s)-?(128|192|256|384|512|1024|2048|4096)`)
)

// These patterns are for a value in lower case.
var (
	// placeholder matches a whole value that is empty, computed, a keyword or a location.
	placeholder = regexp.MustCompile(`^(` +
		`((basic|bearer)\s*)?(` + substitution + `)?[^\pL\pN]*|` + concatenation + `|` +
		`on|off|true|false|yes|no|none|null|undefined|string|object|function|required|optional|[01]|` +
		`(\w+://|urn:|name:|alias:).*|\\[0-9a-f]{4}|\w+\(\))$`)
	// qualifiedName matches a name that has the form of a login, such as wsse:Password or group:gold.
	qualifiedName = regexp.MustCompile(
		`^(ws[a-z]{0,3}|samlp?|xs[dil]?|ds|dsig|xenc|soap|soapenv|dp|t?ns|` +
			`oauth|group|role|scope|read|write):[a-z_.:/-]+$`)
	// exampleLogin matches the logins with which comments and messages explain a syntax.
	exampleLogin = regexp.MustCompile(`^\s*["']?[\w.-]*:(pass(word|wd)?|pwd?|x+|\*+|%s)["'@]`)
)

const (
	// substitution has the forms of templates. A blank or a quote within ${...} can cut a value short.
	substitution = `[$#@]?\{.*\}|[$@]\(.*\)|#\[.*\]|\[[a-z_ -]*\]|\$\{[^}]*|\$\d|%[\w.]+%|%s|<.*>|&lt;.*(>|&gt;)`
	// concatenation is the code between two strings of a program, as in "password: " + p + "!".
	concatenation = `[+,](\s.*|.*[+,(\[:?])`
)

// isPlain reports whether a value reads like words, a name or a path. Such a value is seldom a password.
func isPlain(value string) bool {
	value = algorithm.ReplaceAllString(value, "")
	isName := identifier.MatchString(value) && !unspeakable.MatchString(value)
	return isName || joinedWords.MatchString(value) || lowerCasePath.MatchString(value)
}
