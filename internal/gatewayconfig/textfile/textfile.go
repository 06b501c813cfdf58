// SPDX-License-Identifier: Apache-2.0

// Package textfile decodes text files in the encodings and with the line ends that editors save.
package textfile

import (
	"bytes"
	"encoding/binary"
	"errors"
	"strings"

	"golang.org/x/text/encoding/unicode"
)

const byteOrderMark = "\ufeff"

// The errors read after the name of a file or a key.
var (
	errNotText = errors.New("is not text in UTF-8 or UTF-16: save it as UTF-8")
	ErrEmpty   = errors.New("is empty: set a value")
	ErrControl = errors.New("has a line break or another control character: keep the value on one line")
)

// Decode returns a text in UTF-8 or UTF-16 as UTF-8, with Unix line ends and without byte order marks. Bytes of 8-bit
// encodings such as Latin-1 stay as they are, because the encoding cannot be detected.
func Decode(data []byte) (string, error) {
	text := string(data)
	if order := utf16Order(data); order != nil {
		if len(data)%2 != 0 {
			return "", errNotText
		}
		decoded, err := decodeUTF16(data, order)
		if err != nil {
			return "", errNotText
		}
		text = string(decoded)
	}
	if strings.Contains(text, "\x00") {
		return "", errNotText
	}
	if !strings.Contains(text, "\n") {
		text = strings.ReplaceAll(text, "\r", "\n")
	} else if strings.Contains(text, "\r") {
		text = withUnixLineEnds(text)
	}
	// Concatenated files have a mark at the start of later lines, too.
	return strings.ReplaceAll(strings.TrimLeft(text, byteOrderMark), "\n"+byteOrderMark, "\n"), nil
}

// decodeUTF16 converts UTF-16 to UTF-8. It keeps byte order marks, and replaces lone surrogates with U+FFFD.
func decodeUTF16(data []byte, order binary.ByteOrder) ([]byte, error) {
	endianness := unicode.BigEndian
	if order == binary.LittleEndian {
		endianness = unicode.LittleEndian
	}
	decoder := unicode.UTF16(endianness, unicode.IgnoreBOM).NewDecoder()
	return decoder.Bytes(data)
}

// withUnixLineEnds removes the carriage returns at the end of each line. A file that was converted twice has several.
func withUnixLineEnds(text string) string {
	var converted strings.Builder
	converted.Grow(len(text))
	for line := range strings.Lines(text) {
		content, hasEnd := strings.CutSuffix(line, "\n")
		converted.WriteString(strings.TrimRight(content, "\r"))
		if hasEnd {
			converted.WriteByte('\n')
		}
	}
	return converted.String()
}

// IsUTF16 reports whether a file begins like text in UTF-16.
func IsUTF16(data []byte) bool { return utf16Order(data) != nil }

// utf16Order detects UTF-16 by its byte order mark or by two leading Latin characters. It returns nil for other data.
func utf16Order(data []byte) binary.ByteOrder {
	switch {
	case bytes.HasPrefix(data, []byte{0xff, 0xfe}), len(data) >= 4 && data[1] == 0 && data[3] == 0:
		return binary.LittleEndian
	case bytes.HasPrefix(data, []byte{0xfe, 0xff}), len(data) >= 4 && data[0] == 0 && data[2] == 0:
		return binary.BigEndian
	}
	return nil
}

// SecretValue returns the one line of a Secret's key, such as a password. Spaces are part of it; final blank lines
// are not.
// Errors never contain the value.
func SecretValue(data []byte) (string, error) {
	text, err := Decode(data)
	if err != nil {
		return "", err
	}
	if line, rest, _ := strings.Cut(text, "\n"); strings.TrimSpace(rest) == "" {
		text = line
	}
	switch {
	case text == "":
		return "", ErrEmpty
	case HasControl(text):
		return "", ErrControl
	}
	return text, nil
}

// HasControl reports whether a text has a line break or another control character.
func HasControl(text string) bool {
	return strings.ContainsFunc(text, func(r rune) bool { return r < ' ' || r == 0x7f })
}

// DecodePEM decodes PEM files as text. Other files, such as DER and raw keys, stay as they are.
func DecodePEM(data []byte) []byte {
	if text, err := Decode(data); err == nil && strings.Contains(text, "-----BEGIN ") {
		return []byte(text)
	}
	return data
}

// DecodeScript decodes a script whose first line would not name its interpreter otherwise. It keeps other files.
func DecodeScript(data []byte) []byte {
	text, err := Decode(data)
	first, _, _ := strings.Cut(text, "\n")
	if err == nil && strings.HasPrefix(first, "#!") && !bytes.HasPrefix(data, []byte(first+"\n")) {
		return []byte(text)
	}
	return data
}

// IsConflictMarker reports whether a line begins or ends a conflict that a merge has left.
func IsConflictMarker(line string) bool {
	return strings.HasPrefix(line, "<<<<<<<") || strings.HasPrefix(line, ">>>>>>>")
}
