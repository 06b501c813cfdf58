// SPDX-License-Identifier: Apache-2.0

package gatewayconfig

import (
	"iter"
	"slices"
	"strings"
)

// modes has the number of words of the commands that open an object which this package inspects. There is no full
// grammar: it differs between firmware versions.
var modes = map[string]int{
	"domain-settings": 1, "rbm": 1, "rest-mgmt": 1, "snmp": 1,
	"domain": 2, "gateway-peering": 2, "include-config": 2, "password-alias": 2, "user": 2,
	"mpgw": 2, "source-http": 2, "source-https": 2, "ssl-client": 2, "ssl-server": 2, "wsgw": 2, "xmlfirewall": 2,
}

// statement is an object of one of the modes with its settings, or any other single command.
type statement struct {
	Command
	object   bool
	settings []Command
	// exit is nil if the object is not closed.
	exit *Command
	// words counts the words of the command and of its settings.
	words int
}

// statements groups the commands of a text. Words such as user and password-alias also are settings of other objects. So
// an object begins only after a boundary, or where the next line is indented further. An object with more than
// maxObjectWords ends early, and the caller must refuse it.
func statements(text string) iter.Seq[statement] {
	return func(yield func(statement) bool) {
		var open statement
		boundary, line := true, 0
		for c := range Commands(text) {
			opens := modes[c.Word(0)] == len(c.Words) && (boundary || c.Line != line && indentsNext(text, c))
			boundary, line = isBoundary(c), c.Line
			if open.object {
				if c.Word(0) == "exit" {
					open.exit = new(c)
				} else if c.Word(0) != "top" && open.words <= maxObjectWords {
					open.settings, open.words = append(open.settings, c), open.words+len(c.Words)
					continue
				}
				if !yield(open) {
					return
				}
				open = statement{}
			} else if opens {
				open = statement{Command: c, object: true, words: len(c.Words)}
			} else if !yield(statement{Command: c, words: len(c.Words)}) {
				return
			}
		}
		if open.object {
			yield(open)
		}
	}
}

// indentsNext reports whether the next line that is not blank begins to the right of c.
func indentsNext(text string, c Command) bool {
	column := func(offset int) int { return offset - strings.LastIndexByte(text[:offset], '\n') }
	_, rest, _ := strings.Cut(text[c.end():], "\n")
	rest = strings.TrimLeft(rest, " \t\n")
	return rest != "" && column(len(text)-len(rest)) > column(c.start())
}

// isBoundary reports whether the command after c is outside of any object.
func isBoundary(c Command) bool {
	switch name := c.Word(0); name {
	case "exit", "top", "exec", "crypto", "%if%", "%endif%", "mkdir", "ssh", "statistics", "timezone":
		return true
	case "web-mgmt", "xml-mgmt", "rest-mgmt":
		return len(c.Words) > 1
	case "no":
		return c.Word(1) == "user" || c.Word(1) == "ssh" || c.Word(1) == "statistics"
	default:
		return len(name) >= len("co") && strings.HasPrefix("configure", name)
	}
}

// is reports whether s is an object of the class.
func (s statement) is(class string) bool { return s.object && s.Word(0) == class }

// commands yields the first command, with the index 0, and the settings.
func (s statement) commands(yield func(int, Command) bool) {
	if !yield(0, s.Command) {
		return
	}
	for i, c := range s.settings {
		if !yield(i+1, c) {
			return
		}
	}
}

// value returns the first argument of the last setting of that name; for "no NAME" it is "off". It reads all settings,
// so do not call it for each of them.
func (s statement) value(name string) string {
	for _, c := range slices.Backward(s.settings) {
		if c.Word(0) == name {
			return c.Word(1)
		}
		if c.Word(0) == "no" && c.Word(1) == name {
			return "off"
		}
	}
	return ""
}

func (s statement) disabled() bool { return s.value("admin-state") == "disabled" }
