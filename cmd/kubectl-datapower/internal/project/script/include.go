// SPDX-License-Identifier: Apache-2.0

package script

import (
	"fmt"
	"slices"
	"strings"

	"github.com/datapower-operator/datapower-operator/internal/gatewayconfig/command"
	"github.com/datapower-operator/datapower-operator/internal/gatewayconfig/textfile"
)

// Inline returns a start-up file with the commands of the files of config: that it executes, each once. It also returns the URLs
// of those that it does not execute. read returns a file by its path in config:.
func Inline(start string, names []string, read func(name string) ([]byte, error)) (text string, unused []string, err error) {
	return InlineAll([]string{start}, names, read)
}

// Join returns the commands of two files as one file.
func Join(first, second string) string {
	if first == "" || second == "" {
		return first + second
	}
	open := 0 // Gateways save files that leave a condition open. It must not extend to the second file.
	for line := range strings.Lines(first) {
		if line = strings.TrimSpace(line); strings.HasPrefix(line, "%if%") {
			open++
		} else if strings.HasPrefix(line, "%endif%") {
			open = max(0, open-1)
		}
	}
	return first + "\n" + strings.Repeat("%endif%\n", open) + Enter + "\n" + second
}

// InlineAll is [Inline] for several files that run one after another.
func InlineAll(starts, names []string, read func(name string) ([]byte, error)) (string, []string, error) {
	in := inliner{names: names, read: read, done: map[string]bool{}}
	var text string
	var unused []string
	var err error
	for _, start := range starts {
		if err == nil && !in.done[start] {
			var more string
			more, err = in.file(start)
			text = Join(text, more)
		}
	}
	for _, name := range names {
		if !in.done[name] {
			unused = append(unused, "config:///"+name)
		}
	}
	return text, unused, err
}

type inliner struct {
	names []string
	read  func(string) ([]byte, error)
	done  map[string]bool
}

func (in inliner) file(name string) (string, error) {
	in.done[name] = true
	data, err := in.read(name)
	if err != nil {
		return "", err
	}
	text, err := textfile.Decode(data)
	if err != nil {
		return "", fmt.Errorf("config:///%s: %w", name, err)
	}
	text = command.WithPlainSpaces(text)
	if !strings.Contains(text, "config:") {
		return text, nil
	}
	s := Parse(text)
	var conditions []bool // true for one that tests for an inlined file
	for i, c := range s.Commands {
		url, last := "", i
		switch c.Word(0) {
		case "%if%":
			_, exists := in.find(c.Word(2))
			if conditions = append(conditions, exists && c.Word(1) == "isfile"); conditions[len(conditions)-1] {
				s.Replace(i, i, "# INLINED: "+s.Text(i, i)+"\n")
			}
		case "%endif%":
			if len(conditions) > 0 && conditions[len(conditions)-1] {
				s.Replace(i, i, "# INLINED: %endif%\n")
			}
			conditions = conditions[:max(0, len(conditions)-1)]
		case "exec":
			url = c.Word(1)
		case "include-config":
			last, _ = s.Object(i)
			if s.Setting(i, last, "admin-state") != "disabled" && s.Setting(i, last, "auto-execute") != "off" &&
				!strings.Contains(s.Text(i, last), "no auto-execute") {
				url = s.Setting(i, last, "config-url")
			}
		}
		if included, exists := in.find(url); exists {
			lines := "# INLINED: " + s.Text(i, i) + "\n"
			if !in.done[included] {
				body, err := in.file(included)
				if err != nil {
					return "", err
				}
				lines += strings.TrimRight(body, "\n") + "\n" + Enter + "\n"
			}
			s.Replace(i, last, lines)
		}
	}
	return s.String(), nil
}

func (in inliner) find(url string) (name string, exists bool) {
	name, isConfig := strings.CutPrefix(url, "config:")
	name = strings.TrimLeft(name, "/")
	return name, isConfig && slices.Contains(in.names, name)
}
