//go:build slow

package datapowerservice_test

import (
	"maps"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
)

func TestOnlyTheKeysThatAGatewayUsesChangeThePodTemplate(t *testing.T) {
	for name, c := range inputsOf {
		t.Run(name, func(t *testing.T) {
			n, data := newNamespace(t), allKeys(t, c.object)
			n.use(c.spec)
			n.write(c.object, data)
			before := n.template()
			for _, key := range append(slices.Sorted(maps.Keys(data)), "added") {
				changed := maps.Clone(data)
				changed[key] = append(slices.Clone(data[key]), '\n')
				n.write(c.object, changed)
				isUsed := c.used == "*" || slices.Contains(strings.Fields(c.used), key)
				assert.Equal(t, isUsed, n.template() != before, "key %s", key)
			}
		})
	}
}
