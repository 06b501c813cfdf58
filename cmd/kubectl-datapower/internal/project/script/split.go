// SPDX-License-Identifier: Apache-2.0

package script

import "strings"

// Enter is the first line of every configuration file.
const Enter = "top; configure terminal;"

// Split cuts a saved file between objects into files of at most size bytes. An object that is larger stays whole.
func Split(text string, size int) []string {
	const closing = "%endif%\n"
	var parts []string
	var head, condition, cutCondition, previous string
	start, cut, at, crypto := 0, 0, 0, 0
	for line := range strings.Lines(text) {
		command := strings.TrimRight(line, " \n")
		switch {
		case command == "" || strings.ContainsAny(command[:1], " \t#"):
			command = previous
		case command == "%endif%":
			condition = ""
		case command == "exit":
			crypto = max(0, crypto-1)
		default:
			if crypto == 0 && (previous == "exit" || previous == "%endif%") {
				cut, cutCondition = at, condition
			}
			if strings.HasPrefix(command, "%if%") {
				condition = line
			} else if command == "crypto" || crypto > 0 { // objects in this mode are not indented
				crypto++
			}
		}
		previous = command
		if at += len(line); len(head)+at-start+len(closing) > size && cut > start {
			part := head + text[start:cut]
			if cutCondition != "" {
				part += closing
			}
			parts, head, start = append(parts, part), Enter+"\n\n"+cutCondition, cut
		}
	}
	return append(parts, head+text[start:])
}
