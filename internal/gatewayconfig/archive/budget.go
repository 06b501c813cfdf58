// SPDX-License-Identifier: Apache-2.0

package archive

import (
	"errors"
	"fmt"
)

// Limits of one service. The largest public domains that we know have 8 MiB and 2,625 files.
const (
	MaxBytes       = 128 << 20
	MaxPackedBytes = 48 << 20
	MaxFiles       = 100_000
	maxDepth       = 64
	maxPathBytes   = 2048
	maxNameBytes   = 255 // of Linux file systems
)

// ErrLimit is wrapped by errors about input that exceeds a limit.
var ErrLimit = errors.New("exceeds the limit")

// Budget is what may still be unpacked. Archives that share one are bounded together.
type Budget struct {
	Bytes int64
	Files int
}

// NewBudget returns the limits of one service.
func NewBudget() *Budget { return &Budget{Bytes: MaxBytes, Files: MaxFiles} }

// Exhausted reports whether a file has exceeded the budget.
func (b *Budget) Exhausted() bool { return b.Bytes < 0 || b.Files < 0 }

// Take accounts for one file before it is read.
func (b *Budget) Take(size int64) error {
	const remedy = "for one service: remove files, or put them into a custom image"
	if size < 0 || size > b.Bytes {
		b.Bytes = -1
		return fmt.Errorf("%w of %d MiB of unpacked files %s", ErrLimit, MaxBytes>>20, remedy)
	}
	b.Bytes -= size
	if b.Files--; b.Files < 0 {
		return fmt.Errorf("%w of %d files and folders %s", ErrLimit, MaxFiles, remedy)
	}
	return nil
}
