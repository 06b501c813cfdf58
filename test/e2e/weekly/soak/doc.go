// SPDX-License-Identifier: Apache-2.0

// Package soak tests the soak in real pods, because only they get the requests of clients through a Service.
//
// The package contains only a test, which `make e2e E2E_ONLY=soak` runs.
package soak
