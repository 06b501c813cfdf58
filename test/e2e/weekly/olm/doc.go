// Package olm tests the installation by the Operator Lifecycle Manager in real pods. It does what `operator-sdk run
// bundle` and `run bundle-upgrade` do, through a catalogue and its channel, in two install modes, and then uninstalls.
// It begins with the bundle of the newest release, and also installs again after the operator's namespace was deleted.
//
// hack/e2e.sh runs that test in an empty cluster, and sets LOAD_IMAGE to the command that
// loads an image archive into the nodes. There is no registry: OLM does not pull an image that is named by digest if
// the node has it, so the test names all images by digest and loads them first.
package olm
