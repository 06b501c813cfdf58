// SPDX-License-Identifier: Apache-2.0

package manager

import (
	"context"
	"errors"
	"slices"

	"go.uber.org/zap/zapcore"
)

// During a requested stop, controller-runtime releases the Lease, and then logs that as an error with these texts. A
// Lease that is lost at any other time is the result of the manager's Start instead.
const (
	afterStopMessage = "error received after stop sequence was engaged"
	lostLeaseError   = "leader election lost"
)

// withoutStopError returns an entry of the log at the level info, if its error only reports a requested stop. That is
// the case for the released Lease, and for work that the stop has canceled.
func withoutStopError(entry zapcore.Entry, fields []zapcore.Field) (zapcore.Entry, []zapcore.Field) {
	at := slices.IndexFunc(fields, func(field zapcore.Field) bool { return field.Type == zapcore.ErrorType })
	if entry.Level != zapcore.ErrorLevel || at < 0 {
		return entry, fields
	}
	switch err, _ := fields[at].Interface.(error); {
	case entry.Message == afterStopMessage && err.Error() == lostLeaseError:
		entry.Message = "Left the leader election"
		fields = nil
	case !errors.Is(err, context.Canceled):
		return entry, fields
	}
	entry.Level = zapcore.InfoLevel
	entry.Stack = ""
	return entry, fields
}
