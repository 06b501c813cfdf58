// SPDX-License-Identifier: Apache-2.0

// Package sdk follows operator-sdk's tutorial in real pods, with buildah and a registry. It installs the operator first
// directly, and then through the Operator Lifecycle Manager.
//
// The package contains only a test. hack/e2e.sh runs it in an empty cluster with the real node.
package sdk
