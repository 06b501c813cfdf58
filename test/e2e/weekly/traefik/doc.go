// SPDX-License-Identifier: Apache-2.0

// Package traefik tests spec.expose with a real Traefik and the real CRDs of Gateway API. A route that its parent has
// accepted can still fail every request, so the test judges by what clients get.
//
// The package contains only a test, which `make e2e E2E_ONLY=traefik` runs. Traefik and the clients run in pods.
package traefik
