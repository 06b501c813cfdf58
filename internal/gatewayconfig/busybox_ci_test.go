//go:build slow

// SPDX-License-Identifier: Apache-2.0

package gatewayconfig

import (
	"strings"
	"testing"
)

func TestInitWorksWithBusyBox(t *testing.T) {
	p := newPod(t, "busybox", Assemble(input(t, fullSpec+volumes, fullKeys(t))))
	for program := range strings.FieldsSeq("cat cp grep mkdir mktemp mv rm rmdir sed sleep tar") {
		p.link(program, "busybox")
	}
	p.remove("bin/gzip") // The tar of BusyBox decompresses by itself.
	testSavedConfiguration(t, p)
}
