// SPDX-License-Identifier: Apache-2.0

package exportcmd

import (
	"context"
	"errors"
	"slices"
	"strings"

	"github.com/datapower-operator/datapower-operator/cmd/kubectl-datapower/internal/project/export"
	"github.com/datapower-operator/datapower-operator/cmd/kubectl-datapower/internal/project/script"
	"github.com/datapower-operator/datapower-operator/sidecar/gateway"
)

const configFolder, localFolder = "config:///", "local:///"

// readFiles reads the saved commands of a domain, and its files of local:.
func readFiles(ctx context.Context, from *gateway.Client, domain string) (*export.Source, error) {
	names, err := listFiles(ctx, from, domain, configFolder)
	if err != nil {
		return nil, err
	}
	text, unused, err := script.Inline(domain+".cfg", names, func(name string) ([]byte, error) {
		return from.File(ctx, domain, configFolder+name)
	})
	if err != nil {
		return nil, err
	}
	if names, err = listFiles(ctx, from, domain, localFolder); err != nil {
		return nil, err
	}
	source := &export.Source{Domain: domain, Config: []byte(text), Others: unused, Files: map[string][]byte{}}
	for _, name := range names {
		switch data, err := from.File(ctx, domain, localFolder+name); {
		case errors.Is(err, gateway.ErrAnswerTooLarge):
			source.TooLarge = append(source.TooLarge, name)
		case err != nil:
			return nil, err
		default:
			source.Files[name] = data
		}
	}
	return source, nil
}

// listFiles returns the sorted paths of the files in a top folder and in its subfolders.
func listFiles(ctx context.Context, from *gateway.Client, domain, top string) (paths []string, err error) {
	for pending := []string{top}; len(pending) > 0; pending = pending[1:] {
		files, folders, err := from.Folder(ctx, domain, pending[0])
		if err != nil {
			return nil, err
		}
		for _, url := range files {
			paths = append(paths, strings.TrimPrefix(url, top))
		}
		pending = append(pending, folders...)
	}
	slices.Sort(paths)
	return paths, nil
}
