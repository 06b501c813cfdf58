package config

import (
	"fmt"
	"slices"
	"strconv"
	"strings"
)

// Kind says how values of an attribute are written.
type Kind int

// Kinds of attributes.
const (
	Text Kind = iota
	Number
	// Toggle is on or off.
	Toggle
	// Reference is the name of another object.
	Reference
	// Secret is not shown.
	Secret
	// File is the URL of a file that must exist.
	File
	// Flags are choices joined by "+".
	Flags
	// Tuple has several arguments. [Words] splits its value.
	Tuple
)

// Attribute describes an attribute of a class.
type Attribute struct {
	// Name is what the REST management interface calls it; Command is its command in configuration files, if any.
	Name, Command string
	Kind          Kind
	Default       string
	// Class is what a reference refers to.
	Class string
	// Repeated attributes get another value with each command.
	Repeated bool
	// Min and Max bound a number, or the length of a secret. Without Max there is no bound.
	Min, Max int
	// Choices are the allowed values, separated by blanks.
	Choices string
	// Parts describe the arguments of a tuple. One with a default is optional.
	Parts []Attribute
	// Optional parts of a tuple may be absent or empty.
	Optional bool
	// Ignored attributes are checked and shown, but change nothing that the simulator does. The log names them.
	Ignored bool
	// Required reports whether an object is down without a value. Nil means never.
	Required func(*Object) bool
}

// Class describes a class of configuration objects.
type Class struct {
	// Name is what the REST management interface calls it; Command makes or changes an object in configuration files.
	Name, Command string
	// Crypto classes have their command in the mode crypto.
	Crypto bool
	// Positional are the attributes that may follow the name. With them the command opens no mode.
	Positional []string
	// Singleton is the name of the only object. StatusName is what the status calls that.
	Singleton, StatusName string
	// OnDemand singletons exist once a command names them.
	OnDemand bool
	// DefaultOnly classes have objects in the default domain only.
	DefaultOnly bool
	// Complete classes have no setting beside Attributes. Further settings of the others go unchecked.
	Complete   bool
	Attributes []Attribute
}

// ClassOf returns a class by its name, nil when the simulator does not have it.
func ClassOf(name string) *Class {
	for _, class := range Classes {
		if class.Name == name {
			return class
		}
	}
	return nil
}

// attribute finds an attribute by its name, nil when the class does not have it.
func (c *Class) attribute(name string) *Attribute {
	for i := range c.Attributes {
		if c.Attributes[i].Name == name {
			return &c.Attributes[i]
		}
	}
	return nil
}

// setting finds an attribute by its command, nil when the class does not have it.
func (c *Class) setting(command string) *Attribute {
	for i := range c.Attributes {
		if c.Attributes[i].Command == command {
			return &c.Attributes[i]
		}
	}
	return nil
}

// read validates the arguments of a setting and returns its value. Errors quote no argument, as it may be a secret.
func (a *Attribute) read(args []string) (string, error) {
	switch {
	case a.Kind == Tuple:
		return a.readTuple(args)
	case a.Kind == Toggle && len(args) == 0:
		return "on", nil
	case len(args) != 1:
		return "", fmt.Errorf("takes 1 argument, not %d", len(args))
	}
	return args[0], a.validate(args[0])
}

func (a *Attribute) readTuple(args []string) (string, error) {
	lacksPart := len(args) < len(a.Parts) && a.Parts[len(args)].Default == "" && !a.Parts[len(args)].Optional
	if len(args) > len(a.Parts) || lacksPart {
		return "", fmt.Errorf("takes %d arguments, not %d", len(a.Parts), len(args))
	}
	quoted := make([]string, len(args))
	for i, arg := range args {
		if err := a.Parts[i].validate(arg); err != nil {
			return "", fmt.Errorf("argument %d %w", i+1, err)
		}
		quoted[i] = quote(arg)
	}
	return strings.Join(quoted, " "), nil
}

func (a *Attribute) validate(value string) error {
	chosen, choices := []string{value}, strings.Fields(a.Choices)
	switch number, err := strconv.Atoi(value); {
	case a.Kind == Number && (err != nil || number < a.Min || number > a.Max):
		return fmt.Errorf("must be a number from %d to %d", a.Min, a.Max)
	case a.Kind == Secret && a.Max > 0 && (len(value) < a.Min || len(value) > a.Max):
		return fmt.Errorf("must have %d to %d characters", a.Min, a.Max)
	case a.Kind == Toggle:
		choices = []string{"on", "off"}
	case a.Kind == Flags:
		chosen = strings.Split(value, "+")
	}
	if len(choices) > 0 && slices.ContainsFunc(chosen, func(one string) bool { return !slices.Contains(choices, one) }) {
		return fmt.Errorf("must be one of %s", strings.Join(choices, ", "))
	}
	return nil
}

// target names an object of a domain.
type target struct{ class, name string }

// targets returns the objects that a value refers to.
func (a *Attribute) targets(value string) []target {
	if a.Optional && value == "" {
		return nil
	}
	if a.Kind == Reference {
		return []target{{a.Class, value}}
	}
	var found []target
	if a.Kind == Tuple {
		words := Words(value)
		for i := range min(len(words), len(a.Parts)) {
			found = append(found, a.Parts[i].targets(words[i])...)
		}
	}
	return found
}
