// SPDX-License-Identifier: Apache-2.0

package importer

import (
	"context"
	"os"
	"path/filepath"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/datapower-operator/datapower-operator/cmd/kubectl-datapower/internal/cli/interrupt"
)

func TestASignalLeavesNoPartOfAProject(t *testing.T) {
	for _, name := range []string{"new", "new/below", "."} {
		parent := t.TempDir()
		signals := make(chan os.Signal, 1)
		proceed := make(chan struct{})
		ended := make(chan error, 1)
		fill := func(im *importer) error {
			assert.NoError(t, im.write("domains/shop/shop.cfg", nil, 0o644))
			assert.NoError(t, im.write("domains/shop/local.tgz", nil, 0o644))
			signals <- os.Interrupt
			<-proceed // The command is busy, and does not notice the signal.
			return im.writeKustomization()
		}
		err := interrupt.Run(t.Context(), signals, func(ctx context.Context) error {
			ended <- writeFolder(ctx, Options{Folder: filepath.Join(parent, name)}, fill)
			return nil
		})
		require.EqualError(t, err, "interrupted")
		left, err := os.ReadDir(parent)
		require.NoError(t, err)
		assert.Empty(t, left)
		close(proceed)
		assert.ErrorIs(t, <-ended, interrupt.ErrInterrupted, "No file may follow the cleanup.")
	}
}
