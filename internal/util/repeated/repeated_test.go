// SPDX-License-Identifier: Apache-2.0

package repeated_test

import (
	"context"
	"errors"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/apimachinery/pkg/runtime/schema"

	"github.com/datapower-operator/datapower-operator/internal/util/repeated"
)

// Each letter of the results is one reconcile: an error, a conflict, a stop of the operator, or a dot for a success.
// The status then shows the error (!), has it removed (.), or stays as it was (?).
func TestOnlyAnErrorThatRepeatsIsReportedUntilItEnds(t *testing.T) {
	errs := map[rune]error{
		'e': errors.New("no connection"), 's': context.Canceled,
		'c': apierrors.NewConflict(schema.GroupResource{}, "gw", errors.New("modified")),
	}
	for name, c := range map[string]struct {
		interval        time.Duration
		results, status string
	}{
		"a short outage":             {time.Second, "eeeee.", "?????."},
		"a long outage":              {5 * time.Second, "eeeeeeeeee.", "??!!!!!!!!."},
		"conflicts without an end":   {5 * time.Second, "cccc.", "??!!."},
		"conflicts of a busy object": {10 * time.Second, "c.c.c.c.", "?.?.?.?."},
		"successes in between":       {10 * time.Second, "e.e.e.e....", "?.?.!!!!!!."},
		"rare errors":                {40 * time.Second, "e.e.e.e", "?.?.?.?"},
		"the operator stops":         {10 * time.Second, "ssss", "????"},
	} {
		var seen repeated.Errors
		now, status := time.Now(), ""
		for _, result := range c.results {
			now = now.Add(c.interval)
			switch seen.Observe(errs[result], now); {
			case seen.Message() != "":
				status += "!"
			case seen.Ended():
				status += "."
			default:
				status += "?"
			}
		}
		assert.Equal(t, c.status, status, name)
	}
}
