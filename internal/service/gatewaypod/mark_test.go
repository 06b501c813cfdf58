// SPDX-License-Identifier: Apache-2.0

package gatewaypod

import (
	"encoding/json"
	"fmt"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
)

func TestMoreMarksThanPeeringsAreIgnored(t *testing.T) {
	for count, want := range map[int]int{MaxPeerings: MaxPeerings, MaxPeerings + 1: 0} {
		written := Marks{}
		for i := range count {
			written[fmt.Sprint("shop/", i)] = Mark{Role: Replica}
		}
		data, err := json.Marshal(written)
		require.NoError(t, err)
		var read Marks
		require.NoError(t, json.Unmarshal(data, &read))
		assert.Len(t, read, want)
	}
}
