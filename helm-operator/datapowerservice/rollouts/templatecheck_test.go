// SPDX-License-Identifier: Apache-2.0

package rollouts

import (
	"testing"

	"github.com/stretchr/testify/assert"
)

func TestAReleasedImageKeepsItsWarningUnlessAPolicyMayHaveRewrittenIt(t *testing.T) {
	with := func(image string) []byte {
		return []byte(`{"spec":{"containers":[{"name":"datapower","image":"` + image + `"}]}}`)
	}
	for live, isOutdated := range map[string]bool{
		"site/gateway:1": true, "mirror:5000/gateway:1": true,
		"mirror:5000/gateway:2": false, "site/gateway:2@sha256:a": false, "site/gateway@sha256:a": false,
	} {
		check := compareTemplates(nil, with(live), with("site/gateway:2"), true)
		assert.Equal(t, isOutdated, check.needsWrite && len(check.warnings) == 1, live)
		assert.Equal(t, !isOutdated, check.needsOneTry, live)
	}
}
