// SPDX-License-Identifier: Apache-2.0

// Package conformance tests the command make conformance in real pods: with each variant of the simulator, with images
// that do not start, and with an interrupt. Scripts stand in for Docker and kind.
//
// The package contains only a test, which `make e2e E2E_ONLY=conformance` runs.
package conformance
