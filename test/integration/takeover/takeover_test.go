// SPDX-License-Identifier: Apache-2.0

//go:build slow

// Package takeover_test checks that this version takes over what the newest release in test/releases.txt has stored.
package takeover_test

import (
	"testing"

	"github.com/datapower-operator/datapower-operator/test/lib/env"
	"github.com/datapower-operator/datapower-operator/test/lib/takeover"
)

func TestWhatAReleaseStoredIsTakenOverWhole(t *testing.T) {
	releases := env.Releases(t)
	newest := releases[len(releases)-1]
	takeover.From(t, newest)
}
