// Package manifests tests the installation by manifests and by Helm in real pods, with the commands that a user runs.
// The previous version is installed and runs gateways. The operator is then upgraded, downgraded and upgraded again,
// loses its leader and is scraped. The gateways pass the conformance steps, and an uninstallation leaves nothing.
//
// The package contains only a test. hack/e2e.sh runs it in an empty cluster whose nodes have the images.
package manifests
