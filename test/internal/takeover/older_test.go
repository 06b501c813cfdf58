// SPDX-License-Identifier: Apache-2.0

//go:build extended

package takeover_test

import "testing"

func TestWhatOlderReleasesStoredIsTakenOverWhole(t *testing.T) {
	for _, r := range []release{
		{commit: "72b0c4d"}, {commit: "94e03e4"}, {commit: "ef18fa1", hasRevisions: true},
		{commit: "88d292a", hasRevisions: true, keepsPods: true},
		{commit: "8df96ac", hasRevisions: true, keepsPods: true, recordsPorts: true, checksKeys: true},
		{
			commit:       "3ff185d",
			hasRevisions: true, keepsPods: true, recordsPorts: true, checksKeys: true, recordsPlaces: true,
		},
	} {
		r.test(t)
	}
}
