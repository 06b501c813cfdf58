package paths

import (
	"regexp"
	"regexp/syntax"
	"strings"
	"unicode"
)

// Anyone who may write a VirtualService chooses its regular expressions, and a short expression can compile to a huge
// program. So each operation is paid for before it starts. A step is one instruction applied to one byte of a text.
const (
	// stepsPerRival is enough for about 80 usual expressions.
	stepsPerRival = 1 << 20
	stepsPerAPI   = 4 * stepsPerRival
	// stepsToBuild is the price of parsing one byte, or of compiling one instruction.
	stepsToBuild = 64
)

// maxRegex is the length of the longest regular expression that Istio accepts.
const maxRegex = 1024

// Budget limits the work for the regular expressions of all rivals of one API. Only the Budget holds compiled
// expressions, so their memory is free again when the API's status is computed. The zero value is a full budget.
type Budget struct {
	spent, spentOnRival int
	programs            map[string]program
}

// program is a compiled regular expression with the estimated number of its instructions.
type program struct {
	regex *regexp.Regexp
	size  int
}

// pay spends steps, unless that would exceed a limit.
func (b *Budget) pay(steps int) bool {
	if b.spent+steps > stepsPerAPI || b.spentOnRival+steps > stepsPerRival {
		return false
	}
	b.spent, b.spentOnRival = b.spent+steps, b.spentOnRival+steps
	return true
}

// match reports whether a regular expression matches a whole text. isKnown is false if the expression is invalid or too
// expensive.
func (b *Budget) match(regex, text string) (isMatch, isKnown bool) {
	p := b.compile(regex)
	if p.regex == nil || !b.pay(p.size*len(text)) {
		return false, false
	}
	return p.regex.MatchString(text), true
}

// compile returns the zero value if the expression is invalid or too expensive.
func (b *Budget) compile(regex string) program {
	if p, found := b.programs[regex]; found {
		return p
	}
	if len(regex) > maxRegex || !b.pay(stepsToBuild*len(regex)) || usesUnicode(regex) {
		return program{}
	}
	parsed, err := syntax.Parse(regex, syntax.Perl)
	if err != nil {
		return program{}
	}
	p := program{size: sizeOf(parsed)}
	if !b.pay(stepsToBuild * p.size) {
		return program{}
	}
	if p.regex, err = regexp.Compile("^(?:" + regex + ")$"); err != nil {
		return program{}
	}
	if b.programs == nil {
		b.programs = map[string]program{}
	}
	b.programs[regex] = p
	return p
}

// usesUnicode reports whether an expression may have a large character class, which is expensive even to parse. The
// URL of a request has only ASCII characters, so usual expressions have no such class.
func usesUnicode(regex string) bool {
	return strings.Contains(regex, `\p`) || strings.Contains(regex, `\P`) || strings.Contains(regex, `\x{`) ||
		strings.ContainsFunc(regex, func(r rune) bool { return r > unicode.MaxASCII })
}

// sizeOf estimates the instructions of an expression. The compiler copies x in x{1,999} 999 times.
func sizeOf(r *syntax.Regexp) int {
	size := 1
	if r.Op == syntax.OpLiteral {
		size = len(r.Rune)
	}
	for _, sub := range r.Sub {
		size += sizeOf(sub)
	}
	return size * max(1, r.Min, r.Max)
}
