// SPDX-License-Identifier: Apache-2.0

package admission_test

import (
	"testing"

	"github.com/stretchr/testify/assert"
)

func TestOnlyARequestThatNewlyBringsFIPSModeWithoutAnImageIsRefused(t *testing.T) {
	const fips, image = "cryptoMode: fips-140-3-l1", "image: example.com/fips:1"
	for name, c := range map[string]struct {
		chart, stored, edit string
		isAllowed           bool
	}{
		"the mode":             {edit: fips},
		"with an image":        {edit: fips + ", " + image, isAllowed: true},
		"with a chart's image": {chart: image, edit: fips, isAllowed: true},
		"a removed image":      {stored: fips + ", " + image, edit: `image: ""`},
		"a chart's mode":       {chart: fips, stored: image, edit: `image: ""`},
		"another field":        {stored: fips, edit: "replicas: 5", isAllowed: true},
	} {
		r := newOlderRig(t, "{"+c.chart+"}")
		versions := []string{"v1beta3"}
		if c.stored != "" { // The older versions show the image, but not the mode.
			versions = append(versions, olderVersions...)
		}
		for _, version := range versions {
			response := r.update(validateService, r.stored("v1beta3", c.stored, version), c.edit)
			assert.Equal(t, c.isAllowed, response.Allowed, "%s in %s: %s", name, version, response.Result.Message)
		}
	}
}
