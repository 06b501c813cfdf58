// SPDX-License-Identifier: Apache-2.0

package rollouttest

import "fmt"

const (
	// Expandable is the manifest of the StorageClass expandable, whose volumes can grow.
	Expandable = "---\n{apiVersion: storage.k8s.io/v1, kind: StorageClass, metadata: {name: expandable}, " +
		"provisioner: cluster.datapower.test/simulated, allowVolumeExpansion: true}"
	// Requested is the path to the size that a PVC requests.
	Requested = ".spec.resources.requests.storage"
)

// WithVolume is the part of a spec that gives each gateway a persistent volume.
const WithVolume = "storage: [{type: persistent, path: /data, size: 1Gi}]"

// Storage returns that field of the spec as JSON, with one persistent volume.
func Storage(class, size string) string {
	return fmt.Sprintf(`{"storage":[{"type":"persistent","path":"/data","deleteClaim":true,"class":%q,"size":%q}]}`,
		class, size)
}
