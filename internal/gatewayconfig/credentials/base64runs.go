// SPDX-License-Identifier: Apache-2.0

package credentials

import (
	"encoding/base64"
	"strconv"
	"strings"
)

// base64Digits has the standard digit for each digit of both alphabets, and 0 for other characters.
var base64Digits = func() (digits [256]byte) {
	for _, c := range []byte("ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz0123456789+/=") {
		digits[c] = c
	}
	digits['-'] = '+'
	digits['_'] = '/'
	return digits
}()

// run is a part of a text that has only digits of Base64.
type run struct {
	start, end int
	// length counts the digits, including the padding. An escaped digit counts once.
	length int
}

// nextRun returns the first run from an offset. At the end of the text, the run has the length 0.
func nextRun(text string, from int) (r run) {
	isPadded := false
	for at := from; at < len(text); {
		digit := base64Digits[text[at]]
		width := 1
		if digit == 0 || digit == '+' {
			digit, width = digitAt(text[at:])
		}
		endsRun := digit == 0 || isPadded && digit != '='
		switch {
		case r.length > 0 && endsRun:
			return r
		case r.length > 0:
			r.end = at + width
			r.length++
			isPadded = digit == '='
		case digit != 0 && digit != '=':
			r = run{start: at, end: at + width, length: 1}
		}
		at += width
	}
	return r
}

// nextLongRun is [nextRun] for a run of at least [longRun] digits. It tests each possible place from its end, and so
// skips most bytes of an ordinary text.
func nextLongRun(text string, from int) run {
	mayBeInRun := func(c byte) bool { return base64Digits[c] != 0 || c == '%' || c == '\\' }
	for from+longRun <= len(text) {
		start := from + longRun
		for start > from && mayBeInRun(text[start-1]) {
			start--
		}
		if start > from {
			from = start
			continue
		}
		r := nextRun(text, from)
		if r.length == 0 || r.length >= longRun {
			return r
		}
		from = r.end
	}
	return run{}
}

// digitAt returns the digit with which a text begins, or 0, and the number of bytes that it has read. It understands
// the escapes of JSON, scripts and URLs.
func digitAt(text string) (digit byte, width int) {
	switch text[0] {
	case '-':
		if strings.HasPrefix(text, "-----") { // The BEGIN and END lines of PEM have these dashes.
			return 0, len("-----")
		}
	case '%':
		return escapedDigit(text, len("%"))
	case '\\':
		switch {
		case strings.HasPrefix(text, `\u00`):
			return escapedDigit(text, len(`\u00`))
		case strings.HasPrefix(text, `\/`):
			return '/', len(`\/`)
		case len(text) > 1 && strings.IndexByte("nrt", text[1]) >= 0:
			return 0, len(`\n`)
		}
	}
	return base64Digits[text[0]], 1
}

// escapedDigit is [digitAt] for a prefix and two hexadecimal digits.
func escapedDigit(text string, prefix int) (digit byte, width int) {
	width = min(len(text), prefix+2)
	code, err := strconv.ParseUint(text[prefix:width], 16, 8)
	if err != nil {
		return 0, 1
	}
	return base64Digits[code], width
}

// decodeRuns returns the content of the first digits of some runs.
func decodeRuns(text string, maxDigits int, runs ...run) []byte {
	var digits []byte
	for _, r := range runs {
		for at := r.start; at < r.end && len(digits) < maxDigits; {
			digit, width := digitAt(text[at:])
			if digit != '=' {
				digits = append(digits, digit)
			}
			at += width
		}
	}
	data, _ := base64.RawStdEncoding.AppendDecode(nil, digits) // Only a last single digit can be invalid.
	return data
}
