// SPDX-License-Identifier: Apache-2.0

package kind

import (
	"errors"
)

// ErrBusy ends a reconcile that cannot finish its work now, usually because it must give way to other custom resources.
// The reconcile is repeated soon. Neither the status nor an event reports the error.
var ErrBusy = errors.New("the work continues in the next reconcile")

// BlockedError says that a custom resource cannot be rendered in the current state of the cluster. The deployed objects
// stay as they are. Users read the message: it contains names and field paths, never values.
type BlockedError struct {
	// Reason is a condition reason in CamelCase.
	Reason string
	// Message says what is missing and which field names it.
	Message string
	// Waits is true when the operator only has to wait. Then no event is recorded.
	Waits bool
	// MissingSecrets names the Secrets that do not exist, or that lack a required key.
	MissingSecrets []string
}

// Error implements error.
func (e *BlockedError) Error() string { return e.Message }

// LostError names the missing generated Secrets for which new content would do harm.
type LostError struct {
	*BlockedError
	Names []string
}

// Unwrap returns the *BlockedError.
func (e *LostError) Unwrap() error { return e.BlockedError }
