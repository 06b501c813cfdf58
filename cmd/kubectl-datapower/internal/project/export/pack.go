// SPDX-License-Identifier: Apache-2.0

package export

import (
	"compress/flate"
	"errors"
	"fmt"
	"maps"
	"slices"

	"github.com/datapower-operator/datapower-operator/internal/gatewayconfig/archive"
)

// Pack puts files into reproducible archives that each fit into a ConfigMap.
// It also returns the files that are too large.
func Pack(files map[string][]byte) (archives [][]byte, tooLarge []string, err error) {
	// The fastest level overestimates a file's share of the archive.
	var compressed counter
	estimator, err := flate.NewWriter(&compressed, flate.BestSpeed)
	if err != nil {
		return nil, nil, err
	}
	const header = 150
	var groups, alone [][]archive.File
	size := 0
	for _, name := range slices.Sorted(maps.Keys(files)) {
		compressed = counter(header + len(name))
		estimator.Reset(&compressed)
		_, err := estimator.Write(files[name])
		if err := errors.Join(err, estimator.Close()); err != nil {
			return nil, nil, fmt.Errorf("pack local:///%s: %w", name, err)
		}
		file := archive.File{Path: name, Data: files[name]}
		if compressed > maxData {
			alone = append(alone, []archive.File{file})
			continue
		}
		if size += int(compressed); len(groups) == 0 || size > maxData {
			groups, size = append(groups, nil), int(compressed)
		}
		groups[len(groups)-1] = append(groups[len(groups)-1], file)
	}
	groups = append(groups, alone...)
	for i := 0; i < len(groups); i++ {
		group := groups[i]
		switch packed, err := archive.Write(group); {
		case err != nil:
			return nil, nil, fmt.Errorf("pack the files of local:///: %w", err)
		case len(packed) <= maxData:
			archives = append(archives, packed)
		case len(group) == 1:
			tooLarge = append(tooLarge, group[0].Path)
		default:
			groups = append(groups, group[:len(group)/2], group[len(group)/2:])
		}
	}
	return archives, tooLarge, nil
}

// counter counts the bytes written to it.
type counter int

func (c *counter) Write(p []byte) (int, error) {
	*c += counter(len(p))
	return len(p), nil
}
