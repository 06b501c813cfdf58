// SPDX-License-Identifier: Apache-2.0

package version

import (
	"testing"

	"github.com/stretchr/testify/assert"
)

func TestATagHasOneVersionWithMakeAndWithGoInstall(t *testing.T) {
	for name, c := range map[string]struct{ linked, module, want string }{
		"make":                     {"1.2.3", "v0.0.0-20270104115727-b880e774e6e1", "1.2.3"},
		"go install from a tag":    {"", "v1.2.3", "1.2.3"},
		"go build without history": {"", "(devel)", "(devel)"},
		"no build information":     {"", "", "unknown"},
	} {
		assert.Equal(t, c.want, choose(c.linked, c.module), name)
	}
}
