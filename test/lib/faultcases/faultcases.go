// SPDX-License-Identifier: Apache-2.0

// Package faultcases reads the variables that choose the cases of the tests with crashes and failed writes.
package faultcases

import (
	"cmp"
	"math/rand/v2"
	"os"
	"strconv"
	"testing"

	"github.com/stretchr/testify/require"
)

// Full reports whether a test must run all its cases instead of a sample. make test-faults sets FAULTS=full for that.
func Full() bool { return os.Getenv("FAULTS") == "full" }

// Seeded returns the source of a test's random cases. The seed is 1, unless FAULTS_SEED has another number.
func Seeded(t testing.TB) *rand.Rand {
	t.Helper()
	seed, err := strconv.ParseUint(cmp.Or(os.Getenv("FAULTS_SEED"), "1"), 10, 64)
	require.NoError(t, err, "FAULTS_SEED")
	return rand.New(rand.NewPCG(seed, 0))
}
