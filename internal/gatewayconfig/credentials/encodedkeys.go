// SPDX-License-Identifier: Apache-2.0

package credentials

import (
	"bytes"
	"encoding/base64"
	"strings"
)

// This file finds a private key by its content, whatever stands between the key's lines:
//
//  1. The start of each long run of Base64 is decoded.
//  2. If a key or a text begins there, the runs that continue the value are collected.
//  3. The value is decoded. It counts if it is a key, or a text with a key.

const (
	// longRun is the number of digits that have [headBytes].
	longRun = 32
	// minKeyBytes is a little less than the smallest key. Libraries have shorter starts of keys as constants.
	minKeyBytes = 45
	// maxGap bounds the code or markup between two lines of a value, in bytes.
	maxGap = 200
	// maxLine is the most digits that a line of a wrapped value has.
	maxLine = 128
)

// encryptionHeader is the only sign of a key in OpenSSL's older format, which encrypts the whole key.
const encryptionHeader = "DEK-Info:"

// encodedValue is a value in Base64 that further runs may continue. The zero value has ended.
type encodedValue struct {
	// width is the length of the first run.
	width int
	// missing counts the digits that the value still lacks. It is 0 if the value does not state its size.
	missing int
	// gap counts the bytes since the last run of the value.
	gap int
}

// newEncodedValue returns the value that begins with a run. size is 0 unless the value states its size.
func newEncodedValue(first run, size int) encodedValue {
	missing := base64.RawStdEncoding.EncodedLen(size) - first.length
	switch {
	case missing > 0:
		return encodedValue{width: first.length, missing: missing}
	case size == 0 && first.length <= maxLine:
		return encodedValue{width: first.length}
	}
	return encodedValue{}
}

// follow returns the runs that continue the value from an offset of a text.
func (v *encodedValue) follow(text string, from int) (runs []run) {
	for v.width > 0 {
		r := nextRun(text, from)
		if r.length == 0 {
			v.gap += len(text) - from
			break
		}
		word := text[r.start:r.end]
		switch {
		case v.gap+r.start-from > maxGap, word == "BEGIN", word == "END", v.isOtherValue(text, r):
			*v = encodedValue{}
		case v.isContinuedBy(word, r.length) && !v.isBetweenLines(text, r):
			runs = append(runs, r)
			v.add(word, r.length)
		default:
			v.gap += r.end - from
		}
		from = r.end
	}
	return runs
}

// isOtherValue keeps a value from extending over a certificate or a key that follows. A store contains such values,
// but they fit into the size that the store states.
func (v *encodedValue) isOtherValue(text string, r run) bool {
	mayBeConstant := base64.RawStdEncoding.DecodedLen(v.width) < minKeyBytes
	if v.missing > 0 && !mayBeConstant {
		return r.length > v.missing+longRun
	}
	head := decodeRuns(text, longRun, r)
	isWider := v.missing == 0 && r.length > v.width
	beginsBinary := beginsWith(otherHead, head) || beginsWith(keyHead, head) || beginsWith(storeHead, head)
	return isWider || beginsBinary || bytes.HasPrefix(head, []byte("-----BEGIN"))
}

// isContinuedBy tells a line of the value from a word of the code around the value. Only the last line is short.
func (v *encodedValue) isContinuedBy(word string, length int) bool {
	const group = 4
	switch {
	case length == v.width, length >= longRun && !isName(word):
		return true
	case word == strings.ToLower(word) && !strings.HasSuffix(word, "=="):
		return false
	case v.missing > 0:
		padding := strings.Count(word, "=") + strings.Count(word, "%3D") + strings.Count(word, `\u003d`)
		return length-padding == v.missing
	}
	return length%group == 0 && strings.ContainsAny(word, "0123456789=")
}

// isName tells a long name or path from Base64, which has capitals and digits, but few separators.
func isName(word string) bool {
	const minLengthPerSeparator = 7
	separators := strings.Count(word, "_") + strings.Count(word, "-")
	hasDigit := strings.ContainsAny(word, "0123456789+=")
	return word == strings.ToLower(word) || !hasDigit || separators*minLengthPerSeparator > len(word)
}

// isBetweenLines reports whether a short run, such as the name pemB64, precedes a further line of the value.
func (v *encodedValue) isBetweenLines(text string, r run) bool {
	if v.missing > 0 || r.length >= longRun || text[r.end-1] == '=' {
		return false
	}
	next := nextLongRun(text[:min(len(text), r.end+maxGap+maxLine)], r.end)
	return next.length > 0 && !v.isOtherValue(text, next)
}

func (v *encodedValue) add(word string, length int) {
	v.gap = 0
	switch {
	case v.missing > length:
		v.missing -= length
	case v.missing > 0, length < v.width, strings.HasSuffix(word, "="):
		*v = encodedValue{}
	}
}

// encodedKeys finds the keys of a text that may come in parts, such as lines. The zero value is ready.
type encodedKeys struct {
	// open is the key that the previous part has left incomplete.
	open encodedValue
	// headerReach is the number of bytes of the next part to which an earlier [encryptionHeader] applies.
	headerReach int
}

// in returns the places of the keys in the next part.
func (e *encodedKeys) in(text string) []Value {
	rest := e.open.follow(text, 0)
	found := asParts(valuesOf(rest))
	for r := nextLongRun(text, 0); r.length > 0; r = nextLongRun(text, r.end) {
		runs, isKey := e.valueAt(text, r)
		if isKey {
			values := valuesOf(runs)
			found = append(append(found, values[0]), asParts(values[1:])...)
		}
		r = runs[len(runs)-1]
	}
	if at := strings.LastIndex(text, encryptionHeader); at >= 0 {
		e.headerReach = at + maxGap
	}
	e.headerReach = max(e.headerReach-len(text), 0)
	return found
}

// valueAt returns the runs of the value that begins with a long run, and whether the value has a key.
func (e *encodedKeys) valueAt(text string, first run) (runs []run, isKey bool) {
	runs = []run{first}
	head := decodeRuns(text, longRun, first)
	precedingText := text[max(0, first.start-maxGap):first.start]
	followsHeader := strings.Contains(precedingText, encryptionHeader) || first.start < e.headerReach
	isEncrypted := first.length >= 2*longRun && followsHeader
	size := 0
	switch {
	case beginsWith(keyHead, head), beginsWith(storeHead, head):
		size = derSize(head)
	case !isEncrypted && !isPlainText(head):
		return runs, false
	}
	value := newEncodedValue(first, size)
	if text[first.end-1] == '=' {
		value = encodedValue{}
	}
	runs = append(runs, value.follow(text, first.end)...)
	data := decodeRuns(text, len(text), runs...)
	if len(data) < minKeyBytes {
		return runs, false
	}
	isKey = isEncrypted || isBinaryKey(data) || len(keysIn(string(data))) > 0
	if isKey {
		e.open = value
	}
	return runs, isKey
}

func isPlainText(data []byte) bool {
	return !bytes.ContainsFunc(data, func(r rune) bool {
		return (r < ' ' || r > '~') && !strings.ContainsRune("\t\r\n\ufeff", r)
	})
}

func valuesOf(runs []run) (values []Value) {
	for _, r := range runs {
		values = append(values, Value{Start: r.start, End: r.end, Setting: "a private key"})
	}
	return values
}
