// SPDX-License-Identifier: Apache-2.0

// Package ci tests in real pods what every change must pass. The previous version is installed and runs gateways. The
// operator is upgraded, the rollout gate rejects a wrong change, and an uninstallation leaves only the gateways' data.
//
// The package contains only a test. hack/e2e.sh runs it in an empty cluster whose nodes have the images.
package ci
