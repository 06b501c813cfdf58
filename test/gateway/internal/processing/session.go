// SPDX-License-Identifier: Apache-2.0

package processing

import (
	"encoding/json"
	"slices"
	"strings"

	"github.com/dop251/goja"

	"github.com/datapower-operator/datapower-operator/test/gateway/config"
)

// variableKind says how the text of a [variable] becomes a JavaScript value.
type variableKind int

const (
	textVariable variableKind = iota
	jsonVariable
	bufferVariable
)

// variable is the value of a context variable. It is serialized, because each action has its own runtime.
type variable struct {
	kind variableKind
	text string
}

// session returns the global of that name. See IBM's pages "session object" and "Contexts and sessions".
func (s *script) session() *goja.Object {
	original := s.contextMembers(inputContext)
	delete(original, "write")
	named := func(name string) *goja.Object { return s.newAPI("context", s.contextMembers(name)) }
	return s.newAPI("session", map[string]member{
		"input":      constant(s.newAPI("session.input", s.contextMembers(s.action.Text("Input")))),
		"output":     constant(s.newAPI("session.output", s.contextMembers(s.output()))),
		"INPUT":      constant(s.newAPI("session.INPUT", original)),
		"parameters": constant(s.parameters()),
		"name": constant(func(name string) goja.Value {
			if s.transaction.contexts[name] == nil {
				return goja.Undefined()
			}
			return named(name)
		}),
		"createContext": constant(named),
		"reject":        constant(func(reason string) { s.verdict = rejection(reason) }),
		"accept":        constant(func() { s.verdict = nil }),
	})
}

// parameters returns the parameters of the service and the action, without their namespaces. The action's have
// precedence.
func (s *script) parameters() *goja.Object {
	const attribute = "StylesheetParameters"
	parameters := s.vm.NewObject()
	for _, entry := range slices.Concat(s.transaction.Service.Texts(attribute), s.action.Texts(attribute)) {
		words := config.Words(entry)
		name, value := words[0], words[1]
		must(parameters.Set(name[strings.LastIndexByte(name, '}')+1:], value))
	}
	return parameters
}

// contextMembers returns the methods of a context, and creates the context if necessary.
func (s *script) contextMembers(name string) map[string]member {
	c := s.transaction.context(name)
	reader := func(decode func([]byte) goja.Value) member {
		return constant(func(callback goja.Value) {
			s.hasReadInput = s.hasReadInput || name == s.action.Text("Input")
			s.readLater(c.body, decode, callback)
		})
	}
	get := constant(func(key string) goja.Value {
		if value, exists := c.variables[variableName(key)]; exists {
			return s.deserialize(value)
		}
		return goja.Undefined()
	})
	set := constant(func(key string, value goja.Value) { c.variables[variableName(key)] = s.serialize(value) })
	remove := constant(func(key string) { delete(c.variables, variableName(key)) })
	return map[string]member{
		"readAsJSON": reader(s.decodeJSON), "readAsBuffer": reader(s.newBuffer), "readAsBuffers": reader(s.newBuffers),
		"getVariable": get, "getVar": get, "setVariable": set, "setVar": set,
		"deleteVariable": remove, "deleteVar": remove,
		"write": constant(func(value goja.Value) {
			if value == nil || goja.IsUndefined(value) {
				panic(s.vm.NewTypeError("The data to write is undefined"))
			}
			s.hasWrittenOutput = s.hasWrittenOutput || name == s.output()
			c.body = []byte(s.serialize(value).text)
		}),
	}
}

// variableName refuses the URL of a variable, which would name another context.
func variableName(key string) string {
	if strings.HasPrefix(key, "var://") {
		panic(unsupported("the URL %s as the name of a context variable", key))
	}
	return key
}

// readLater calls a callback after the main program, with an error or with the decoded body.
func (s *script) readLater(body []byte, decode func([]byte) goja.Value, callback goja.Value) {
	if _, isFunction := goja.AssertFunction(callback); !isFunction {
		panic(s.vm.NewTypeError("The callback is not a function"))
	}
	s.callbacks = append(s.callbacks, func() {
		var value goja.Value
		if exception := s.vm.Try(func() { value = decode(body) }); exception != nil {
			s.call(callback, exception.Value())
			return
		}
		s.call(callback, goja.Null(), value)
	})
}

func (s *script) decodeJSON(body []byte) goja.Value {
	if !json.Valid(body) { // This check also bounds the nesting.
		panic(s.invalidJSON())
	}
	return s.call(s.parseJSON, s.vm.ToValue(string(body)))
}

// serialize converts a value. A gateway writes JSON without spaces, as immutable-image/immutable-image.md of
// ibm-datapower/datapower-tutorials shows.
func (s *script) serialize(value goja.Value) variable {
	if value == nil {
		value = goja.Undefined()
	}
	if goja.IsString(value) {
		return variable{textVariable, value.String()}
	}
	if content, isBuffer := s.bytesOf(value); isBuffer {
		return variable{bufferVariable, string(content)}
	}
	text := s.call(s.stringifyJSON, value)
	if goja.IsUndefined(text) {
		return variable{kind: jsonVariable}
	}
	return variable{jsonVariable, text.String()}
}

func (s *script) deserialize(v variable) goja.Value {
	switch {
	case v.kind == textVariable:
		return s.vm.ToValue(v.text)
	case v.kind == bufferVariable:
		return s.newBuffer([]byte(v.text))
	case v.text == "":
		return goja.Undefined()
	}
	return s.call(s.parseJSON, s.vm.ToValue(v.text))
}
