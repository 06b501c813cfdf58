// SPDX-License-Identifier: Apache-2.0

package gatewayconfig

import (
	"errors"
	"fmt"
	"strings"
)

// Limits of one service. The largest public domains that we know have 8 MiB and 2,625 files.
const (
	maxBytes       = 128 << 20
	maxPackedBytes = 48 << 20
	maxFiles       = 100_000
	// maxDepth bounds folders within folders, and files that execute files.
	maxDepth     = 64
	maxPathBytes = 2048
	maxNameBytes = 255 // of Linux file systems
	// maxPasswordBytes bounds the time of SHA-256-crypt, which grows with the square of the length.
	maxPasswordBytes = 1024
	maxFindings      = 1000 // of each severity
	// maxObjectWords bounds the memory for one object, whose settings are inspected together.
	maxObjectWords = 250_000
)

// limit bounds one kind of work for a service. Together with the budget, the limits bound the time and the memory of an
// assembly.
type limit struct {
	max          int
	unit, remedy string
}

const splitService = "remove some, or distribute the domains over several services"

var (
	commandBytesLimit = &limit{48 << 20, "bytes of commands", splitService}
	commandsLimit     = &limit{2_000_000, "commands", splitService}
	wordsLimit        = &limit{5_000_000, "words of commands", splitService}
	// definitionsLimit bounds the names that the linter remembers.
	definitionsLimit = &limit{100_000, "handlers, policies, TLS objects and tests of files", splitService}
	pathBytesLimit   = &limit{16 << 20, "bytes of paths", "remove files, or shorten their paths"}
	valueBytesLimit  = &limit{8 << 20, "bytes of passwords and passphrases", "shorten them"}
	hashedBytesLimit = &limit{64 << 10, "bytes of users' passwords", "shorten them, or use the key " + hashedKey}
)

// String returns the limit with its unit, for example "48 MiB of commands".
func (l *limit) String() string {
	switch what, isSize := strings.CutPrefix(l.unit, "bytes "); {
	case isSize && l.max >= 1<<20:
		return fmt.Sprintf("%d MiB %s", l.max>>20, what)
	case isSize:
		return fmt.Sprintf("%d KiB %s", l.max>>10, what)
	}
	return fmt.Sprintf("%d %s", l.max, l.unit)
}

// ErrLimit is wrapped by errors about input that exceeds a limit.
var ErrLimit = errors.New("exceeds the limit")

// Budget is what may still be unpacked. Archives that share one are bounded together.
type Budget struct {
	Bytes int64
	Files int
}

// NewBudget returns the limits of one service.
func NewBudget() *Budget { return &Budget{Bytes: maxBytes, Files: maxFiles} }

func (b *Budget) exhausted() bool { return b.Bytes < 0 || b.Files < 0 }

// take accounts for one file before it is read.
func (b *Budget) take(size int64) error {
	const remedy = "for one service: remove files, or put them into a custom image"
	if size < 0 || size > b.Bytes {
		b.Bytes = -1
		return fmt.Errorf("%w of %d MiB of unpacked files %s", ErrLimit, maxBytes>>20, remedy)
	}
	b.Bytes -= size
	if b.Files--; b.Files < 0 {
		return fmt.Errorf("%w of %d files and folders %s", ErrLimit, maxFiles, remedy)
	}
	return nil
}
