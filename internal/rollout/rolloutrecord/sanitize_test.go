// SPDX-License-Identifier: Apache-2.0

package rolloutrecord

import (
	"encoding/json"
	"fmt"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
)

func TestNeedsThatNoSpecCouldHaveAreRefusedAnywhereInTheRecord(t *testing.T) {
	inRevisions := []string{
		`{"desired":{"support":%s}}`, `{"stable":{"support":%s}}`, `{"previous":{"support":%s}}`,
		`{"superseded":[{"support":%s}]}`,
	}
	anywhere := append([]string{`{"arranged":%s}`}, inRevisions...)
	for _, c := range []struct {
		list, item string
		places     []string
	}{
		{`{"entries":[%s]}`, "{}", anywhere},
		{`{"entries":[{"route":{"hostnames":[%s]}}]}`, `"a"`, anywhere},
		{`{"pullSecrets":[%s]}`, `"a"`, anywhere},
		{`{"former":[%s]}`, "{}", inRevisions},
		{`{"ports":[%s]}`, "{}", inRevisions},
		{`{"open":[%s]}`, "1", inRevisions},
		{`{"trusted":[%s]}`, "1", inRevisions},
	} {
		needs := fmt.Sprintf(c.list, strings.Repeat(c.item+",", 1000)+c.item)
		for _, place := range c.places {
			var record Record
			require.NoError(t, json.Unmarshal(fmt.Appendf(nil, place, needs), &record))
			_, err := Sanitize(record, nil)
			assert.ErrorContains(t, err, "than a spec can have", "%s in %s", c.list, place)
		}
	}
}
