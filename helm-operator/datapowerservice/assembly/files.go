// SPDX-License-Identifier: Apache-2.0

package assembly

import (
	"maps"
	"slices"

	"github.com/datapower-operator/datapower-operator/internal/gatewayconfig"
	"github.com/datapower-operator/datapower-operator/internal/gatewayconfig/archive"
	"github.com/datapower-operator/datapower-operator/internal/util/text"
)

// The files of a service are hashed one by one up to these limits, because the record and the memory hold the hashes.
const maxHashedFiles, maxHashedBytes, maxHashedPath = 100, 1 << 20, 100

// fileHashes returns a short keyed hash of each file in the ConfigMaps. The files of an archive count by their paths.
func fileHashes(key string, configMaps gatewayconfig.Objects) map[string]map[string]string {
	all, room := map[string]map[string]string{}, maxHashedFiles
	budget := &archive.Budget{Bytes: maxHashedBytes, Files: maxHashedFiles}
	for _, name := range slices.Sorted(maps.Keys(configMaps)) {
		if len(configMaps[name]) > room {
			continue
		}
		hashes := map[string]string{}
		for _, file := range slices.Sorted(maps.Keys(configMaps[name])) {
			data := configMaps[name][file]
			files, _, err := archive.Read(data, budget)
			if err != nil || len(files) == 0 { // The key is no archive, or the archive is too large.
				files = []archive.File{{Path: file, Data: data}}
			}
			for _, f := range files {
				path := text.Cut(f.Path, maxHashedPath)
				hashes[path] = keyed(key, hashes[path]+string(f.Data))[:8] // Several files can have one path.
			}
		}
		if len(hashes) <= room {
			all[name], room = hashes, room-len(hashes)
		}
	}
	return all
}
