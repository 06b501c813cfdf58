// SPDX-License-Identifier: Apache-2.0

package processing

import (
	"slices"
	"strings"

	"github.com/dop251/goja"
)

// gatewaySpelling has the names of the gateway's own headers, by Go's spelling.
var gatewaySpelling = map[string]string{"X-Client-Ip": clientIPHeader, "X-Global-Transaction-Id": globalIDHeader}

// headerCopy is the object with all headers that a script gets. A gateway keeps the client's spelling of each name. Go
// loses that spelling, so the object finds a name in any letter case. The keys of the map are in lowercase.
type headerCopy map[string]namedValue

type namedValue struct {
	name  string
	value goja.Value
}

// Get implements [goja.DynamicObject].
func (h headerCopy) Get(name string) goja.Value { return h[strings.ToLower(name)].value }

// Set implements [goja.DynamicObject].
func (h headerCopy) Set(name string, value goja.Value) bool {
	h[strings.ToLower(name)] = namedValue{name, value}
	return true
}

// Has implements [goja.DynamicObject].
func (h headerCopy) Has(name string) bool { return h.Get(name) != nil }

// Delete implements [goja.DynamicObject].
func (h headerCopy) Delete(name string) bool {
	delete(h, strings.ToLower(name))
	return true
}

// Keys implements [goja.DynamicObject].
func (h headerCopy) Keys() (names []string) {
	for _, header := range h {
		names = append(names, header.name)
	}
	slices.Sort(names)
	return names
}
