// SPDX-License-Identifier: Apache-2.0

package config

import (
	"fmt"
	"slices"

	"k8s.io/apimachinery/pkg/util/validation/field"

	"github.com/datapower-operator/datapower-operator/api/datapower/v1beta3"
)

// This file reads the ConfigMap of chart values as releases 0.0.3 to 0.6.0 accepted it. Such values must neither stop
// the operator nor change a pod.

// IgnoredValues returns a warning for each chart value that is meant for a license.use, but has no effect. Earlier
// versions accepted and ignored these values, so an effect would restart gateways at an upgrade of the operator.
func (s *Service) IgnoredValues(use v1beta3.LicenseUse) (warnings []string) {
	if s == nil {
		return nil
	}
	for _, bound := range []string{"requests", "limits"} {
		if mapAt(s.Values, fmt.Sprintf("defaults/resources/%s/%s", use, bound))["ephemeral-storage"] != nil {
			warnings = append(warnings, fmt.Sprintf("chart value defaults.resources.%s.%s.ephemeral-storage has no "+
				"effect: move it to the chart value resources.%[2]s, which restarts the gateways", use, bound))
		}
	}
	return warnings
}

// RefuseNewNulls returns [ErrMalformed] for the harmful nulls that the installed values lack. Earlier versions accepted
// such nulls, so the installed ones must neither stop the operator nor change a pod.
func (v ChartValues) RefuseNewNulls(installed ChartValues) error {
	problems := v.harmfulNulls()
	for at := range installed.harmfulNulls() {
		delete(problems, at)
	}
	if len(problems) == 0 {
		return nil
	}
	return fmt.Errorf("%w in %s: %s", ErrMalformed, ServiceValuesKey, joinProblems(problems))
}

// RefuseNew returns [ErrMalformed] for the mistakes that the installed values lack.
func (m Mistakes) RefuseNew(installed Mistakes) error {
	added := slices.DeleteFunc(slices.Clone(m), func(mistake *field.Error) bool {
		return slices.ContainsFunc(installed, func(known *field.Error) bool {
			return known.Field == mistake.Field && known.Type == mistake.Type
		})
	})
	if len(added) == 0 {
		return nil
	}
	return fmt.Errorf("%w in %s: %w", ErrMalformed, ServiceValuesKey, added)
}

// dropHold removes the value operator.hold, which a stored copy of the whole values.yaml has. Release 0.6.0
// accepted only false there. So the function leaves any other value in place, and the validation rejects that value.
func dropHold(values map[string]any) {
	if operator := mapAt(values, "operator"); operator["hold"] == false {
		delete(operator, "hold")
	}
}
