// SPDX-License-Identifier: Apache-2.0

// Package sidecars tests extra containers and volumes in real pods, because simulated nodes run no container and mount
// no volume.
//
// The package contains only a test, which `make e2e E2E_ONLY=extra-containers` runs.
package sidecars
