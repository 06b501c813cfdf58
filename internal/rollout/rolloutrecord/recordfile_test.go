// SPDX-License-Identifier: Apache-2.0

package rolloutrecord

import (
	"strconv"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
)

func TestARecordWithTooManyListEntriesIsNotDecoded(t *testing.T) {
	many := "[" + strings.Repeat("{},", maxListEntries) + "{}]"
	for template, want := range map[string]error{
		`{"spec":{"containers":` + many + `}}`:                    errTooManyEntries,
		`{"a":1,"a":"` + "\xff" + `","b":` + many + `}`:           errTooManyEntries,
		`{"args":[` + strconv.Quote(`"`+many) + `]}`:              nil,
		`{` + strings.Repeat(`"a":1,`, maxListEntries) + `"a":1}`: nil,
	} {
		data, err := Record{Desired: NewRevision([]byte(template))}.Encode()
		require.NoError(t, err)
		_, err = DecodeRecord(data)
		assert.ErrorIs(t, err, want, template[:20])
	}
}
