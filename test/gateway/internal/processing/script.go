// SPDX-License-Identifier: Apache-2.0

package processing

import (
	"cmp"
	"context"
	"fmt"
	"slices"
	"strings"

	"github.com/dop251/goja"
	"github.com/dop251/goja/parser"

	"github.com/datapower-operator/datapower-operator/test/gateway/config"
)

// missingGlobals are globals that a gateway has or may have. Their use must not look like a mistake of the script.
var missingGlobals = []string{
	"script", "XML", "DOMParser", "XMLSerializer", "Buffers", "Intl", "WebAssembly",
	"setTimeout", "setInterval", "setImmediate", "clearTimeout", "clearInterval", "clearImmediate",
}

// script is one run of a gatewayscript action, in a runtime of its own.
//
// Its methods run inside goja, where a panic reports an error. A panic with a JavaScript value is an exception, which
// the script can catch. A panic with a [simulatorError] passes all catch blocks.
type script struct {
	transaction *Transaction
	action      *config.Object
	vm          *goja.Runtime
	// parseJSON and stringifyJSON are the built-in functions, even if the script replaces them.
	parseJSON, stringifyJSON goja.Value

	// modules has the object "module" of each loaded module, by its URL or name.
	modules     map[string]*goja.Object
	bufferClass *goja.Object
	// callbacks run in order after the main program.
	callbacks []func()
	// unhandled are the rejected promises that have no handler.
	unhandled []*goja.Promise

	hasReadInput, hasWrittenOutput bool
	// verdict is a [rejection] after session.reject, and otherwise nil.
	verdict error
}

// runScript runs a gatewayscript action within the limits.
func (t *Transaction) runScript(ctx context.Context, action *config.Object) error {
	s := &script{transaction: t, action: action, vm: goja.New(), modules: map[string]*goja.Object{}}
	s.vm.SetMaxCallStackSize(maxCallDepth)
	s.vm.SetParserOptions(parser.WithDisableSourceMaps) // A source map would open a file of this machine.
	s.vm.SetPromiseRejectionTracker(s.trackRejection)
	defer s.vm.Interrupt(nil)
	return await(ctx, s.run, s.location(), t.timeLimit)
}

func (s *script) location() string { return s.action.Text("GatewayScriptLocation") }

func (s *script) output() string { return cmp.Or(s.action.Text("Output"), outputContext) }

func (s *script) run() (err error) {
	defer func() {
		if cause := recover(); cause != nil {
			err = s.errorOf(cause)
		}
	}()
	s.defineGlobals()
	if !strings.HasPrefix(s.location(), "local:") {
		return unsupported("the script %s, which is outside of local:", s.location())
	}
	s.callbacks = append(s.callbacks, func() { s.load(s.location()) })
	for len(s.callbacks) > 0 {
		next := s.callbacks[0]
		s.callbacks = s.callbacks[1:]
		s.call(s.vm.ToValue(next)) // goja runs the reactions of promises after such a call.
	}
	if len(s.unhandled) > 0 {
		return scriptError(fmt.Sprintf("'%s' in a promise of file '%s'", s.text(s.unhandled[0].Result()), s.location()))
	}
	if !s.hasReadInput && !s.hasWrittenOutput { // See IBM's page "Contexts and sessions".
		s.transaction.passOn(s.action, s.output())
	}
	return s.verdict
}

func (s *script) defineGlobals() {
	json := s.vm.Get("JSON").ToObject(s.vm)
	s.parseJSON, s.stringifyJSON = json.Get("parse"), json.Get("stringify")
	s.guardBuiltIns()
	s.defineErrorProperties()
	s.defineGlobal("session", s.session)
	s.defineGlobal("console", func() *goja.Object { return s.console(userCategory) })
	s.defineGlobal("Buffer", s.buffer)
	for _, name := range missingGlobals {
		s.defineGlobal(name, func() *goja.Object { panic(unsupported("%s", name)) })
	}
}

// defineGlobal defines a global whose value is created at its first use.
func (s *script) defineGlobal(name string, create func() *goja.Object) {
	var value *goja.Object
	get := func(goja.FunctionCall) goja.Value {
		if value == nil {
			value = create()
		}
		return value
	}
	must(s.vm.GlobalObject().DefineAccessorProperty(name, s.vm.ToValue(get), nil, goja.FLAG_TRUE, goja.FLAG_FALSE))
}

func (s *script) trackRejection(promise *goja.Promise, operation goja.PromiseRejectionOperation) {
	if operation == goja.PromiseRejectionReject {
		s.unhandled = append(s.unhandled, promise)
		return
	}
	s.unhandled = slices.DeleteFunc(s.unhandled, func(other *goja.Promise) bool { return other == promise })
}

// errorOf converts the panic that has ended a script.
func (s *script) errorOf(cause any) error {
	switch cause := cause.(type) {
	case simulatorError:
		return simulatorError(fmt.Sprintf("%s, in the script %s", cause, s.location()))
	case *goja.StackOverflowError:
		return unsupported("more than %d nested calls, in the script %s", maxCallDepth, s.location())
	case *goja.Exception:
		return scriptError(fmt.Sprintf("'%s'%s", s.text(cause.Value()), placeOf(cause.Stack())))
	}
	return simulatorError(fmt.Sprintf("The simulator has failed on the script %s: %v", s.location(), cause))
}

// text converts a thrown value to a string. The conversion can run JavaScript, and fail in any way.
func (s *script) text(value goja.Value) (text string) {
	defer func() {
		if recover() != nil {
			text = "a value without a text"
		}
	}()
	return value.String()
}

// placeOf names the innermost line of a user's file in a stack, or returns "".
func placeOf(stack []goja.StackFrame) string {
	for _, frame := range stack {
		if strings.HasPrefix(frame.SrcName(), "local:") {
			return fmt.Sprintf(" in file '%s' line %d", frame.SrcName(), frame.Position().Line)
		}
	}
	return ""
}

// call calls a JavaScript function, and passes its exception on.
func (s *script) call(function goja.Value, args ...goja.Value) goja.Value {
	callable, isFunction := goja.AssertFunction(function)
	if !isFunction {
		panic(s.vm.NewTypeError("The value is not a function"))
	}
	result, err := callable(goja.Undefined(), args...)
	must(err)
	return result
}

// newError returns a JavaScript error of a built-in class, such as SyntaxError.
func (s *script) newError(class, message string) *goja.Object {
	object, err := s.vm.New(s.vm.Get(class), s.vm.ToValue(message))
	must(err)
	return object
}

// must passes an error of goja on to the running script.
func must(err error) {
	if err != nil {
		panic(err)
	}
}
