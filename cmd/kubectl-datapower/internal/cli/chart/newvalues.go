// SPDX-License-Identifier: Apache-2.0

package chart

import (
	"github.com/datapower-operator/datapower-operator/internal/config"
	"github.com/datapower-operator/datapower-operator/webhooks/admission/defaults"
)

// CheckEdit returns why the operator would reject an edit of its chart values. c was loaded with the edited values.
// installed has the values that are in force.
func (c *Chart) CheckEdit(edited config.ChartValues, installed Site) error {
	if err := edited.RefuseNewNulls(installed.Values); err != nil {
		return err
	}
	err := defaults.Validate(c.Service)
	mistakes := config.MistakesIn(err)
	if mistakes == nil {
		return err
	}
	var known config.Mistakes
	if before, err := Load("", installed); err == nil {
		known = config.MistakesIn(defaults.Validate(before.Service))
	}
	return mistakes.RefuseNew(known)
}
