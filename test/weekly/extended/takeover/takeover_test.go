// SPDX-License-Identifier: Apache-2.0

//go:build extended

// Package takeover_test checks that this version takes over what the older releases in test/releases.txt have stored.
package takeover_test

import (
	"testing"

	"github.com/datapower-operator/datapower-operator/test/lib/env"
	"github.com/datapower-operator/datapower-operator/test/lib/takeover"
)

func TestWhatOlderReleasesStoredIsTakenOverWhole(t *testing.T) {
	releases := env.Releases(t)
	older := releases[:len(releases)-1]
	for _, release := range older {
		takeover.From(t, release)
	}
}
