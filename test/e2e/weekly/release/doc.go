// SPDX-License-Identifier: Apache-2.0

// Package release tests the files of make release as a user would after a download. It verifies the checksums and the
// digests, installs the packaged chart in real pods, and runs the README's first gateway with the packaged plugin.
//
// The package contains only a test. hack/e2e.sh makes the release, and runs the test in an empty cluster.
package release
