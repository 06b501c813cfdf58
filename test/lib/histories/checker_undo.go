// SPDX-License-Identifier: Apache-2.0

package histories

import "maps"

// undos is what the checker knows about the result that an undo must have.
type undos struct {
	// beforeEdit is the user's part that all gateways ran before the last edit. It is empty if the operator need not
	// have kept that part.
	beforeEdit string
	// mustRestore is the user's part to which the present undo must return, or empty if the undo may be refused.
	mustRestore string
	// wasHindered is true once an event may have kept the operator from deploying a change.
	wasHindered bool
	// lastEdit is the kind of the edit that has led to the desired user's part.
	lastEdit editKind
}

// editKind says whether an edit has to soak.
type editKind int

const (
	unknownEdit  editKind = iota // The edit may or may not be a return.
	ordinaryEdit                 // The edit must soak, and an undo of that edit is a return.
	returnEdit                   // The edit must not soak, and an undo of that edit is an ordinary edit.
)

// expectForUndo notes which events leave the last edit undoable.
func (c *Checker) expectForUndo(kind Kind) {
	_, isSiteEvent := Site{}.After(kind, 1)
	switch kind {
	case Invalid, DeleteInput, BadShipper, IgnoreDrift, WebhookDown, NewVersion:
		c.wasHindered = true
	case Undo:
		c.mustRestore = ""
		if c.isSettled() {
			c.mustRestore = c.beforeEdit
		}
	case Prune, Promote, Scale, DeletePod, KillHelmOperator, KillSidecar:
	default:
		if !isSiteEvent {
			c.beforeEdit = ""
		}
	}
}

// isSettled reports whether the operator has certainly finished all changes that need not wait.
func (c *Checker) isSettled() bool {
	isRolledOut := c.desired == c.stable || c.mustWait
	allServe := c.replicas > 0 && len(c.pods) == c.replicas && c.allReadyWith(c.stable, 0)
	isRestricted := c.wasHindered || c.paused || c.shape.Manual() || c.wasPinned
	return isRolledOut && allServe && !isRestricted && c.hadTime(max(c.lastEvent, c.disturbedAt))
}

// noteEdit is called before the desired version gets another user's part.
func (c *Checker) noteEdit(user string) {
	c.lastEdit = c.kindOfEdit(user)
	c.beforeEdit = ""
	if c.isSettled() {
		c.beforeEdit = c.desired.User
	}
	c.owesSoak = c.lastEdit == ordinaryEdit
	if c.owesSoak { // An earlier approval of the same user's part does not count.
		maps.DeleteFunc(c.promoted, func(version Version, _ bool) bool { return version.User == user })
	}
}

// kindOfEdit classifies the edit that leads to a user's part.
func (c *Checker) kindOfEdit(user string) editKind {
	undoesLastEdit := user == c.beforeEdit
	switch {
	case !c.isSettled():
		return unknownEdit
	case undoesLastEdit && c.lastEdit == ordinaryEdit:
		return returnEdit
	case undoesLastEdit && c.lastEdit == returnEdit, !c.trustsUsersPart(user):
		return ordinaryEdit
	}
	return unknownEdit
}

// isLastEdit reports whether a version has the result of the last edit, and no later event has blurred that edit.
func (c *Checker) isLastEdit(version Version) bool {
	return c.beforeEdit != "" && version.User == c.desired.User
}

// MayHaveBeenStable reports whether the operator may have promoted the user's part of a version.
func (c *Checker) MayHaveBeenStable(version Version) bool { return c.trustsUsersPart(version.User) }

// Undo records a successful undo. Call it after [Checker.Desire].
func (c *Checker) Undo() {
	c.isUndone = true
	if !c.started[c.desired.User] && !c.trustsUsersPart(c.desired.User) {
		c.violate(Undoable, "undo-to-untried", "the undo restores %s, with which no gateway has run", c.desired.User)
	}
	if c.mustRestore != "" && c.mustRestore != c.desired.User {
		c.violate(Undoable, "undo-to-other", "the undo restores %s instead of %s", c.desired.User, c.mustRestore)
	}
}

// UndoRefused records an undo that has failed.
func (c *Checker) UndoRefused() {
	if c.mustRestore != "" {
		c.violate(Undoable, "undo-refused", "the undo fails, although the gateways ran %s before the last edit",
			c.mustRestore)
	}
}
