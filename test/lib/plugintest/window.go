// SPDX-License-Identifier: Apache-2.0

package plugintest

import "strings"

// Window is an output that the plugin treats as a terminal.
type Window struct {
	*strings.Builder
	Width int
}

// Size returns the columns and the rows of the window.
func (w Window) Size() (width, height int) { return w.Width, 24 }
