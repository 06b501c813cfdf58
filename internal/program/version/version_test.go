// SPDX-License-Identifier: Apache-2.0

package version

import (
	"os"
	"regexp"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
)

func TestGoInstallReportsTheVersionThatMakeReports(t *testing.T) {
	makefile, err := os.ReadFile("../../../Makefile")
	require.NoError(t, err)
	found := regexp.MustCompile(`(?m)^VERSION *\?= *(\S+)$`).FindSubmatch(makefile)
	require.NotNil(t, found, "The Makefile has no VERSION.")
	ofMake := string(found[1])

	const untagged = "v0.0.0-20270104115727-b880e774e6e1"
	for name, c := range map[string]struct{ linked, module, want string }{
		"make with another VERSION":    {"1.2.3", untagged, "1.2.3"},
		"go install from the tag":      {"", "v" + ofMake, ofMake},
		"go install from a prerelease": {"", "v" + ofMake + "-rc.1", ofMake + "-rc.1"},
		"go install without a tag":     {"", untagged, ofMake},
		"go build without history":     {"", "(devel)", ofMake},
		"no build information":         {"", "", ofMake},
	} {
		assert.Equal(t, c.want, choose(c.linked, c.module), "%s: version.go must declare the Makefile's VERSION.", name)
	}
}
