// SPDX-License-Identifier: Apache-2.0

package script

import (
	"regexp"
	"strings"
	"unicode/utf8"
)

const (
	// maxCost keeps the memory for one script below 100 MiB.
	maxCost = 4 << 20
	// byteCost is the least cost of one byte, and errorCost is the cost of one error of the parser.
	byteCost, errorCost = 4, 4
)

// parseCost bounds the work of the parser, which cannot be interrupted. Two forms need more than linear work. The
// bounds read the text without its tokens, so they also count comments and strings.
func parseCost(text string) int {
	const enough = 24 // These doublings exceed maxCost for every text.
	return max(len(text)*max(byteCost, 1<<min(doublings(text), enough)), errorCost*labelPairs(text))
}

var (
	// plainArrow matches an arrow unless parameters that can contain another arrow function may come before it.
	plainArrow   = regexp.MustCompile(`([\w$="'-]|\([\w$ \t,.:={}\[\]]*\))[ \t]*=>`)
	yieldKeyword = regexp.MustCompile(`\byield\b`)
)

// doublings bounds how often the work doubles. The parser reads the parameters of an arrow function twice, and also a
// faulty operand of yield.
func doublings(text string) (count int) {
	if arrows := strings.Count(text, "=>"); arrows > 0 {
		count = arrows - len(plainArrow.FindAllStringIndex(text, -1))
	}
	if strings.Contains(text, "yield") {
		count += len(yieldKeyword.FindAllStringIndex(text, -1))
	}
	return count
}

// labelPairs bounds the pairs of labels with the same name. The parser stores an error for each pair that is nested.
func labelPairs(text string) (pairs int) {
	const letters = "abcdefghijklmnopqrstuvwxyzABCDEFGHIJKLMNOPQRSTUVWXYZ0123456789_$"
	byName, all, unreadable := map[string]int{}, 0, 0
	for before := range strings.SplitSeq(text, ":") {
		before = strings.TrimRight(before, " \t")
		rest := strings.TrimRight(before, letters)
		name := before[len(rest):]
		last, _ := utf8.DecodeLastRuneInString(" " + rest[max(0, len(rest)-1):])
		switch {
		case name == "" && strings.ContainsRune(`"')]`, last): // This is a quoted key, or a part of a condition.
			continue
		case name == "" || strings.ContainsRune(`\}`, last) || last >= utf8.RuneSelf: // A comment or escape hides it.
			pairs, unreadable = pairs+all, unreadable+1
		default:
			pairs += byName[name] + unreadable
			byName[name]++
		}
		all++
	}
	return pairs
}
