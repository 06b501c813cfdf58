// SPDX-License-Identifier: Apache-2.0

package takeover

import (
	"testing"

	"github.com/datapower-operator/datapower-operator/test/lib/env"
)

// BuildHelmOperator returns a folder with the files of a released commit, and with its helm-operator in bin.
func BuildHelmOperator(t *testing.T, commit string) string {
	r := &release{Release: env.Release{Commit: commit}}
	r.build(t)
	return r.source
}
