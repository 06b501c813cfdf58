// SPDX-License-Identifier: Apache-2.0

package main

import (
	"errors"
	"fmt"
	"io/fs"
	"os"
	"os/exec"
	"path/filepath"
)

const (
	noticesCommand = "./hack/internal/notices"
	noticesFile    = "THIRD_PARTY_LICENSES"
)

// notices writes the licences of the programs' modules into a folder, and returns that file for the image. It returns
// no file for an older release, which lacks the command. The tests of upgrades build such releases.
func (o options) notices(folder, arch string) ([]file, error) {
	_, err := os.Stat(filepath.Join(o.repository, noticesCommand))
	if len(o.programs) == 0 || errors.Is(err, fs.ErrNotExist) {
		return nil, nil
	}
	collect := exec.Command("go", append([]string{"run", noticesCommand, "-arch=" + arch}, o.programs...)...)
	collect.Dir = o.repository
	collect.Env = append(os.Environ(), "GOOS=", "GOARCH=", o.goFlags())
	collect.Stderr = os.Stderr
	text, err := collect.Output()
	if err != nil {
		return nil, fmt.Errorf("collecting the licences: %w", err)
	}
	path := filepath.Join(folder, noticesFile)
	return []file{{path: path, name: noticesFile, mode: 0o644}}, os.WriteFile(path, text, 0o644)
}
