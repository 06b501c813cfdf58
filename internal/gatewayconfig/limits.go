// SPDX-License-Identifier: Apache-2.0

package gatewayconfig

import (
	"fmt"
	"strings"
)

// Limits of one service.
const (
	// maxExecDepth bounds files that execute files.
	maxExecDepth = 64
	// maxPasswordBytes bounds the time of SHA-256-crypt, which grows with the square of the length.
	maxPasswordBytes = 1024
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
