// SPDX-License-Identifier: Apache-2.0

package processing

import (
	"fmt"
	"regexp"
	"strings"

	"github.com/dop251/goja"
)

const (
	// userCategory is the log category of console, as in public logs of gateways.
	userCategory = "gatewayscript-user"
	// maxLogMessage is the length of the longest message, in characters.
	maxLogMessage = 4096
)

// levels has the log level of each method of console.
var levels = map[string]string{
	"trace": "debug", "debug": "debug", "log": "info", "info": "info", "notice": "notice", "warn": "warn",
	"error": "error", "critical": "critic", "alert": "alert", "emerg": "emerg",
}

// specifier matches the format specifiers that the simulator replaces. Others stay in the message.
var specifier = regexp.MustCompile(`%[sdifjO%]`)

// console returns an object that writes to the log. See IBM's page "console module".
func (s *script) console(category string) *goja.Object {
	members := map[string]member{
		"options": constant(func(options *goja.Object) *goja.Object {
			if options == nil || options.Get("category") == nil {
				return s.console(category)
			}
			return s.console(options.Get("category").String())
		}),
	}
	for method, level := range levels {
		members[method] = constant(func(args ...goja.Value) {
			s.transaction.logAs(idConsole, category, level, fmt.Sprintf("%.*s", maxLogMessage, s.format(args)))
		})
	}
	return s.newAPI("console", members)
}

// format replaces the specifiers in the first argument, and appends the remaining arguments.
func (s *script) format(args []goja.Value) string {
	var parts []string
	if len(args) > 1 && goja.IsString(args[0]) {
		format := args[0].String()
		args = args[1:]
		parts = append(parts, specifier.ReplaceAllStringFunc(format, func(found string) string {
			switch {
			case found == "%%":
				return "%"
			case len(args) == 0:
				return found
			}
			value := args[0]
			args = args[1:]
			return s.formatValue(found, value)
		}))
	}
	for _, value := range args {
		parts = append(parts, s.formatValue("%O", value))
	}
	return strings.Join(parts, " ")
}

func (s *script) formatValue(specifier string, value goja.Value) string {
	object, isObject := value.(*goja.Object)
	isData := isObject && (object.ClassName() == "Object" || object.ClassName() == "Array")
	switch {
	case specifier == "%d", specifier == "%i":
		return fmt.Sprint(value.ToInteger())
	case specifier == "%j":
		return s.call(s.stringifyJSON, value).String()
	case specifier == "%O" && isData:
		text := "[object]" // An object that refers to itself has no JSON.
		_ = s.vm.Try(func() { text = s.serialize(value).text })
		return text
	}
	return value.String()
}
