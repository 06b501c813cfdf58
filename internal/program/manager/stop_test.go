// SPDX-License-Identifier: Apache-2.0

package manager

import (
	"bytes"
	"context"
	"errors"
	"fmt"
	"testing"

	"github.com/stretchr/testify/assert"
)

func TestARequestedStopLogsNoError(t *testing.T) {
	lost := errors.New(lostLeaseError)
	for name, c := range map[string]struct {
		message string
		err     error
		isError bool
	}{
		"the Lease is released":       {afterStopMessage, lost, false},
		"a reconcile is canceled":     {"Reconciler error", fmt.Errorf("patch: %w", context.Canceled), false},
		"the Lease is really lost":    {"stopping", lost, true},
		"a runnable fails at its end": {afterStopMessage, assert.AnError, true},
		"a request takes too long":    {"Reconciler error", context.DeadlineExceeded, true},
		"there is no error value":     {afterStopMessage, nil, true},
	} {
		var all, onlyErrors bytes.Buffer
		parsed(t, nil).SetLogger(&all).Error(c.err, c.message)
		parsed(t, map[string]string{LogLevelVariable: "error"}).SetLogger(&onlyErrors).Error(c.err, c.message)
		if c.isError {
			assert.Contains(t, onlyErrors.String(), `"level":"error"`, name)
			continue
		}
		assert.Contains(t, all.String(), `"level":"info"`, name)
		assert.NotContains(t, all.String(), "stacktrace", name)
		assert.Empty(t, onlyErrors.String(), name)
	}
}
