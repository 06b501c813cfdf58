// SPDX-License-Identifier: Apache-2.0

package processing

import (
	"cmp"
	"context"
	"fmt"
	"strings"

	"github.com/datapower-operator/datapower-operator/test/gateway/config"
)

// The built-in contexts. PIPE is an ordinary context here.
const (
	inputContext  = "INPUT"
	outputContext = "OUTPUT"
	nullContext   = "NULL"
)

// messageContext is what IBM calls a context: a body and variables that actions pass to each other.
type messageContext struct {
	body      []byte
	variables map[string]variable
}

// context returns a context by its name, and creates the context if necessary. NULL keeps nothing.
func (t *Transaction) context(name string) *messageContext {
	if t.contexts[name] == nil || name == nullContext {
		t.contexts[name] = &messageContext{variables: map[string]variable{}}
	}
	return t.contexts[name]
}

// runRule runs the actions of a rule in order, and replaces the body of the message by the context OUTPUT.
func (t *Transaction) runRule(ctx context.Context, rule *config.Object, d direction, message *Message) error {
	t.direction = d
	t.original = message.Header.Clone()
	t.context(inputContext).body = message.Body
	t.context(outputContext).body = nil
	for _, name := range rule.Texts("Actions") {
		action := t.domain.Object(config.ClassAction, name)
		if action == nil {
			t.warn("The simulator has skipped the firmware's action " + name)
			continue
		}
		if err := t.runAction(ctx, action); err != nil {
			return err
		}
	}
	message.Body = t.context(outputContext).body
	return nil
}

func (t *Transaction) runAction(ctx context.Context, action *config.Object) error {
	switch actionType := action.Text("Type"); {
	case actionType == "gatewayscript":
		return t.runScript(ctx, action)
	case actionType == "setvar":
		t.setVariable(action)
	case actionType == "results" && action.Text("Destination") == "":
		t.passOn(action, cmp.Or(action.Text("Output"), outputContext))
	case action.Text("Transform") != "":
		t.skip(action, "the stylesheet "+action.Text("Transform"))
	case actionType == "results":
		t.skip(action, "the destination of a results action")
	default:
		t.skip(action, "the type "+actionType)
	}
	return nil
}

// passOn copies the body of an action's input to another context.
func (t *Transaction) passOn(action *config.Object, output string) {
	t.context(output).body = t.context(action.Text("Input")).body
}

// skip logs an action that the simulator cannot run. The action's output gets the unchanged input.
func (t *Transaction) skip(action *config.Object, what string) {
	const format = "The simulator has skipped the action %s, because it does not support %s"
	t.warn(fmt.Sprintf(format, action.Name, what))
	t.passOn(action, cmp.Or(action.Text("Output"), nullContext))
}

// setVariable runs a setvar action.
func (t *Transaction) setVariable(action *config.Object) {
	url, value := action.Text("Variable"), action.Text("Value")
	scope, name, _ := strings.Cut(strings.TrimPrefix(url, "var://"), "/")
	switch {
	case strings.HasPrefix(value, "var://"):
		t.skip(action, "a variable as the value")
	case scope == "local":
		t.context(action.Text("Input")).variables[name] = variable{textVariable, value}
	case scope == "context":
		contextName, variableName, _ := strings.Cut(name, "/")
		t.context(contextName).variables[variableName] = variable{textVariable, value}
	case serviceVariables[url].set != nil:
		serviceVariables[url].set(t, value)
	default:
		t.skip(action, "the variable "+url)
	}
}
