// SPDX-License-Identifier: Apache-2.0

package takeover

import (
	"testing"
)

// BuildHelmOperator returns a folder with the files of a released commit, and with its helm-operator in bin.
func BuildHelmOperator(t *testing.T, commit string) string {
	r := &release{Commit: commit}
	r.build(t)
	return r.source
}
