// SPDX-License-Identifier: Apache-2.0

// Package migrate tests the move from IBM's operator in real pods, because only they have a peering's data and the
// files of a volume. The test imitates IBM's StatefulSet.
//
// The package contains only a test, which `make e2e E2E_ONLY=migrate` runs.
package migrate
