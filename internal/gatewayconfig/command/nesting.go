// SPDX-License-Identifier: Apache-2.0

package command

// Nesting is what commands have left open, judged by the indentation of a saved file. It indents settings, but not the
// conditions in the mode crypto, nor the objects within these.
type Nesting struct {
	object, crypto bool
	conditions     int
}

// After reads the commands of a text, and returns n.
func (n *Nesting) After(text string) *Nesting {
	for c := range All(text) {
		n.follow(c)
	}
	return n
}

func (n *Nesting) follow(c Command) {
	switch name := c.Word(0); {
	case name == "%if%":
		n.conditions++
	case name == "%endif%":
		n.conditions = max(0, n.conditions-1)
	case c.Indented, name == "%else%":
	case name == "exit":
		n.object, n.crypto = false, n.crypto && n.object
	case name == "crypto", name == "top":
		n.object, n.crypto = false, name == "crypto"
	default:
		n.object = !IsBoundary(c)
	}
}

// ClosedBy reports whether a text closes something that it did not open, and that is open in n.
func (n *Nesting) ClosedBy(text string) bool {
	var own Nesting
	inObject := n.object
	for c := range All(text) {
		switch name := c.Word(0); {
		case name == "top", *n == Nesting{}:
			return false
		case name == "%endif%" && own.conditions == 0 && n.conditions > 0:
			return true
		case c.Indented:
		case name == "exit" && !own.object && !own.crypto:
			return inObject || n.crypto
		default:
			inObject = false
		}
		own.follow(c)
	}
	return false
}
