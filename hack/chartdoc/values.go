// SPDX-License-Identifier: Apache-2.0

package main

import (
	"encoding/json"
	"errors"
	"fmt"
	"regexp"
	"strings"

	"go.yaml.in/yaml/v3"
)

// Errors in a values.yaml.
var (
	// errUndocumented is returned for a key without a "# --" comment on itself or its children.
	errUndocumented = errors.New(`has no comment that begins with "# --"`)
	// errNoMapping is returned if the file is not a YAML mapping.
	errNoMapping = errors.New("is no YAML mapping")
)

// entry is one documented key of values.yaml.
type entry struct {
	// path starts at the root, for example ["networkPolicy", "mode"].
	path []string
	// section is the heading of the key in the README.
	section string
	// kind is the documented type: string, int, bool, list, object, or several with "|".
	kind string
	// value is the default.
	value *yaml.Node
	// description is the comment as one line of Markdown.
	description string
}

// name returns the dotted path.
func (e entry) name() string { return strings.Join(e.path, ".") }

// defaultText returns the default as compact JSON, "" if there is none.
func (e entry) defaultText() (string, error) {
	var value any
	if err := e.value.Decode(&value); err != nil {
		return "", fmt.Errorf("%s: %w", e.name(), err)
	}
	if value == nil {
		return "", nil
	}
	text, err := json.Marshal(value)
	if err != nil {
		return "", fmt.Errorf("%s: %w", e.name(), err)
	}
	return string(text), nil
}

var (
	sectionLine = regexp.MustCompile(`^# @section -- (.+)$`)
	kindHint    = regexp.MustCompile(`^\(([a-z|]+)\) `)
)

// parser reads a values.yaml. It reads comments from the text, because the YAML library attaches a comment before a
// blank line to the previous key.
type parser struct {
	lines   []string
	entries []entry
}

// parseValues returns the documented keys of a values.yaml in their order. A key with a "# --" comment is one entry,
// including its children; any other key must be a mapping of entries.
func parseValues(text []byte) ([]entry, error) {
	var document yaml.Node
	if err := yaml.Unmarshal(text, &document); err != nil {
		return nil, err
	}
	if len(document.Content) != 1 || document.Content[0].Kind != yaml.MappingNode {
		return nil, errNoMapping
	}
	p := &parser{lines: strings.Split(string(text), "\n")}
	if err := p.walk(nil, document.Content[0]); err != nil {
		return nil, err
	}
	return p.entries, nil
}

func (p *parser) walk(path []string, mapping *yaml.Node) error {
	for i := 0; i < len(mapping.Content); i += 2 {
		key, value := mapping.Content[i], mapping.Content[i+1]
		here := append(append([]string{}, path...), key.Value)
		comment := p.comment(key.Line)
		if comment == "" {
			if value.Kind != yaml.MappingNode || len(value.Content) == 0 {
				return fmt.Errorf("line %d: %s %w", key.Line, strings.Join(here, "."), errUndocumented)
			}
			if err := p.walk(here, value); err != nil {
				return err
			}
			continue
		}
		kind := kindOf(value)
		if hint := kindHint.FindStringSubmatch(comment); hint != nil {
			kind, comment = hint[1], comment[len(hint[0]):]
		}
		p.entries = append(p.entries, entry{
			path: here, section: p.section(key.Line), kind: kind, value: value, description: comment,
		})
	}
	return nil
}

// comment returns the "# --" comment directly above a line (counted from 1) as one line, "" if there is none.
func (p *parser) comment(line int) string {
	var words []string
	for i := line - 2; i >= 0; i-- {
		text, isComment := strings.CutPrefix(strings.TrimSpace(p.lines[i]), "#")
		if !isComment {
			return ""
		}
		text = strings.TrimSpace(text)
		if first, found := strings.CutPrefix(text, "-- "); found {
			return strings.Join(append([]string{first}, words...), " ")
		}
		words = append([]string{text}, words...)
	}
	return ""
}

// section returns the last section heading above a line (counted from 1).
func (p *parser) section(line int) string {
	for i := line - 2; i >= 0; i-- {
		if match := sectionLine.FindStringSubmatch(p.lines[i]); match != nil {
			return match[1]
		}
	}
	return "Values"
}

// kindOf returns the type of a default.
func kindOf(value *yaml.Node) string {
	switch value.Kind {
	case yaml.SequenceNode:
		return "list"
	case yaml.MappingNode:
		return "object"
	}
	switch value.Tag {
	case "!!int":
		return "int"
	case "!!bool":
		return "bool"
	}
	return "string"
}
