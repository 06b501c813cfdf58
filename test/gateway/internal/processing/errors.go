// SPDX-License-Identifier: Apache-2.0

package processing

import "github.com/dop251/goja"

// defineErrorProperties gives each error the properties that the firmware's example-error.js reads. The simulator knows
// only errorMessage for all errors, so the use of another property ends the request.
func (s *script) defineErrorProperties() {
	prototype := s.vm.Get("Error").ToObject(s.vm).Get("prototype").ToObject(s.vm)
	for _, name := range []string{"errorMessage", "errorCode", "errorDescription", "errorSuggestion"} {
		get := func(call goja.FunctionCall) goja.Value {
			if name != "errorMessage" {
				panic(unsupported("%s of this error", name))
			}
			return call.This.ToObject(s.vm).Get("message")
		}
		set := func(call goja.FunctionCall) goja.Value {
			const yes = goja.FLAG_TRUE
			must(call.This.ToObject(s.vm).DefineDataProperty(name, call.Argument(0), yes, yes, yes))
			return goja.Undefined()
		}
		getter, setter := s.vm.ToValue(get), s.vm.ToValue(set)
		must(prototype.DefineAccessorProperty(name, getter, setter, goja.FLAG_TRUE, goja.FLAG_FALSE))
	}
}

// invalidJSON returns the error of readAsJSON. The text and the code are from the message catalogue of firmware 10.0.4.
func (s *script) invalidJSON() *goja.Object {
	const message, code = "Invalid JSON format", "0x02130008"
	object := s.newError("SyntaxError", message)
	must(object.Set("errorMessage", message))
	must(object.Set("errorCode", code))
	return object
}
