// SPDX-License-Identifier: Apache-2.0

package diff

import (
	"bytes"
	"fmt"
	"strings"
	"unicode"
	"unicode/utf8"

	"k8s.io/apimachinery/pkg/util/sets"

	"github.com/datapower-operator/datapower-operator/internal/gatewayconfig/archive"
	"github.com/datapower-operator/datapower-operator/internal/gatewayconfig/credentials"
	"github.com/datapower-operator/datapower-operator/internal/gatewayconfig/textfile"
)

// Content compares two versions of a ConfigMap, file by file, also inside archives. It hides secret values.
func Content(from, to string, before, after map[string][]byte) string {
	before, after = Unpacked(before), Unpacked(after)
	var out strings.Builder
	for _, name := range sets.List(sets.KeySet(before).Union(sets.KeySet(after))) {
		if bytes.Equal(before[name], after[name]) {
			continue
		}
		text := Texts(from+"/"+name, to+"/"+name, readable(name, before[name]), readable(name, after[name]))
		if text == "" {
			text = fmt.Sprintf("%s/%s differs in binary data, encoding or secret values.\n", to, name)
		}
		out.WriteString(text)
	}
	return strings.Map(func(r rune) rune { // for the terminal
		if unicode.IsControl(r) && r != '\n' && r != '\t' {
			return utf8.RuneError
		}
		return r
	}, out.String())
}

// Unpacked returns the keys of a ConfigMap, with each archive replaced by its files.
func Unpacked(data map[string][]byte) map[string][]byte {
	all, budget := map[string][]byte{}, archive.NewBudget()
	for key, value := range data {
		files, _, err := archive.Read(value, budget)
		if err != nil {
			all[key] = value
		}
		for _, file := range files {
			all[key+"/"+file.Path] = file.Data
		}
	}
	return all
}

func readable(name string, data []byte) string {
	const hidden = "<removed>"
	text, err := textfile.Decode(credentials.WithoutAAAPasswords(data, hidden))
	if err != nil || credentials.IsPrivateKey(name, []byte(text)) {
		return fmt.Sprintf("(%d bytes)\n", len(data))
	}
	if text == "" {
		return ""
	}
	var scanner credentials.Scanner
	lines := strings.Split(strings.TrimSuffix(text, "\n"), "\n")
	for i, line := range lines {
		lines[i] = credentials.Replace(line, scanner.Line(line), hidden)
	}
	return strings.Join(lines, "\n") + "\n"
}
