// SPDX-License-Identifier: Apache-2.0

package processing

import (
	"cmp"
	"fmt"
	"strings"
)

// Simulator is the log category of the lines that a real gateway would not print. These lines have no ID.
const Simulator = "simulator"

// The IDs of messages. IBM's APAR IT44591, its support page on backside connections and a public log of a script show
// lines with the first three. Only the firmware's catalogue of messages has the last one.
const (
	idActionFailed = "0x80c00009"
	idNoBackend    = "0x01130006"
	idConsole      = "0x8580005c"
	idException    = "0x85800007"
)

// Log prints a line to the gateway's log.
type Log func(Line)

// Line is a message of a domain.
type Line struct {
	ID, Category, Level string
	// Source names the object and the transaction. It is empty if the ID is.
	Source  string
	Message string
}

// String returns what follows the time and the domain in a gateway's log.
func (l Line) String() string {
	if l.ID == "" {
		return fmt.Sprintf("[%s][%s] %s", l.Category, l.Level, l.Message)
	}
	return fmt.Sprintf("[%s][%s][%s] %s: %s", l.ID, l.Category, l.Level, l.Source, l.Message)
}

// warn logs where the simulator differs from a gateway.
func (t *Transaction) warn(message string) {
	t.log(Line{Category: Simulator, Level: "warn", Message: message})
}

// logAs logs a message of a gateway, with the direction of the rule that runs.
func (t *Transaction) logAs(id, category, level, message string) {
	tag := strings.TrimSuffix(string(cmp.Or(t.direction, requestRule)), "-rule")
	source := fmt.Sprintf("mpgw(%s): tid(%d)[%s][%s] gtid(%[2]x)", t.Service.Name, t.id, tag, clientAddress(t.client))
	t.log(Line{ID: id, Category: category, Level: level, Source: source, Message: message})
}
