// SPDX-License-Identifier: Apache-2.0

package manifest

import (
	"errors"
	"fmt"
	"io/fs"
	"os"
	"regexp"
	"slices"
	"strings"
	"unicode"
	"unicode/utf8"

	"k8s.io/apimachinery/pkg/util/validation"
)

// This file keeps the values of Secrets out of the errors of kubectl's reader and of Kustomize.

// quotes are the parts of an error that can repeat a value, and what stands in their place. A value can contain any
// character, so most patterns reach to the end of the error.
var quotes = []struct {
	pattern     *regexp.Regexp
	replacement string
}{
	{regexp.MustCompile(`(?s)literal sources \[.*`), "a literal of a generator is invalid: write it as KEY=VALUE"},
	{regexp.MustCompile(`(?s)line \[[\d ]*\] has invalid utf8.*`), "a line is not valid UTF-8: save the file as UTF-8"},
	{regexp.MustCompile(`(?s)illegally repeats the key .*`), "repeats a key: give each literal and each line of " +
		"its env files the form KEY=VALUE, with a key of its own"},
	// A literal may stand among the files by mistake.
	{regexp.MustCompile(`(?s)(file sources|env source files): \[[^\]]*=.*`), "a file of a generator cannot be read"},
	// The configuration of a plugin has inline content under these keys, or as a quoted path or item of a list.
	{regexp.MustCompile(`(?s) with config: .*((patch(es)?|jsonOp|literals|sourceValue):|(-|[^[]path:) [|>'"\\]).*`),
		": an inline patch or value is invalid: check its syntax, or move it into a file"},
	{regexp.MustCompile(`(?s)(\[patch: |(specify a target for patch )).*`), "$2(an inline patch)"},
	// Kustomize takes invalid inline YAML for a path.
	{regexp.MustCompile(`(?s) from '[^']*(\n|: ).*`), ": an inline entry is not valid YAML"},
	{regexp.MustCompile(`(?s)(is out of bounds) for value .*`), "$1"},
	{regexp.MustCompile("(?s)(cannot decode !!\\w+) `.*`"), "$1"},
	// A value may begin with an asterisk, as a password may.
	{regexp.MustCompile(`unknown anchor '.*' referenced`), "a value begins with * but names no anchor: quote it"},
	// The end of the error repeats the document.
	{regexp.MustCompile(`(?s)( in '| *: *map\[|, value:|: node contents:| *\{").*`), ""},
}

func withoutQuotes(message string) string {
	for _, quote := range quotes {
		message = quote.pattern.ReplaceAllString(message, quote.replacement)
	}
	return message
}

// IsValidKey reports whether the API server will accept a key of a ConfigMap or Secret.
func IsValidKey(key string) bool {
	hasVariable := strings.Contains(key, "${") // Flux replaces the variable after the build.
	return hasVariable || len(validation.IsConfigMapKey(key)) == 0
}

// misplacedLiteral returns an error for an entry KEY=TEXT among the files of a Secret, if TEXT names no file. TEXT may
// be a password, so the error has only the key.
func (l Layer) misplacedLiteral() error {
	for _, generator := range l.SecretGenerator {
		for _, entry := range slices.Concat(generator.FileSources, generator.EnvSources) {
			key, text, hasKey := strings.Cut(entry, "=")
			if hasKey && !slices.ContainsFunc(l.paths([]string{text, entry}), exists) {
				const format = "%s lists a file for the key %q, which does not exist: correct the path, " +
					"or move the entry to literals"
				return listError{l.positionOf(entry), fmt.Sprintf(format, l.File, key)}
			}
		}
	}
	return nil
}

func exists(file string) bool {
	_, err := os.Stat(file)
	return !errors.Is(err, fs.ErrNotExist)
}

// envMistake returns an error for the first line of an env file that cannot become a key and a value, or nil.
func envMistake(layers []Layer) error {
	for _, layer := range layers {
		for _, generator := range layer.DataGenerators() {
			for _, file := range layer.paths(generator.EnvSources) {
				if err := checkEnvFile(file); err != nil {
					return err
				}
			}
		}
	}
	return nil
}

// checkEnvFile reads a file as Kustomize does, which takes a whole line without = for a key.
func checkEnvFile(file string) error {
	data, _ := os.ReadFile(file) // Kustomize reports a missing file.
	for i, line := range strings.Split(strings.TrimPrefix(string(data), "\ufeff"), "\n") {
		key, _, _ := strings.Cut(strings.TrimLeftFunc(strings.TrimSuffix(line, "\r"), unicode.IsSpace), "=")
		isIgnored := key == "" || strings.HasPrefix(key, "#")
		var problem string
		switch {
		case !utf8.ValidString(line):
			problem = "is not valid UTF-8: save the file as UTF-8"
		case !isIgnored && !IsValidKey(key):
			problem = "has no valid key: write KEY=VALUE on one line, with only letters, digits, -, _ and . in the key"
		default:
			continue
		}
		return listError{Position{file, i + 1}, fmt.Sprintf("line %d of %s %s", i+1, file, problem)}
	}
	return nil
}
