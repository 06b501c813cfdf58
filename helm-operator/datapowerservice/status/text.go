package status

import (
	"fmt"
	"strings"

	"github.com/datapower-operator/datapower-operator/internal/util/text"
)

// Bounds that keep a status readable in "kubectl describe" and below the
// API's limit of 32768 bytes per message.
const (
	maxTexts     = 20
	maxTextBytes = 1536
	// maxCauseBytes and maxPlaceBytes leave room in a text for the remedy.
	maxCauseBytes, maxPlaceBytes = 1024, 200
)

// join makes one message of several texts.
func join(all []string) string { return text.Join(all, maxTexts, maxTextBytes) }

// quoted returns the names as a list for messages: "a", "b".
func quoted(names []string) string {
	marked := make([]string, 0, len(names))
	for _, name := range names {
		marked = append(marked, fmt.Sprintf("%q", name))
	}
	return strings.Join(marked, ", ")
}
