// SPDX-License-Identifier: Apache-2.0

package datapowerservice_test

import (
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
)

func TestAnEditOfPlainVariablesReadsNoInput(t *testing.T) {
	const fromSecret = "env: [{name: A, valueFrom: {secretKeyRef: {name: admin, key: password}}}"
	n := newNamespace(t)
	n.specify([]string{"admin"}, []string{"shop"}, fromSecret+"]")
	require.NoError(t, n.rollOut())
	for _, more := range []string{", {name: B, value: added}]", ", {name: B, value: changed}]", "]"} {
		n.reads, n.writes = 0, 0
		n.specify([]string{"admin"}, []string{"shop"}, fromSecret+more)
		run := n.begin()
		_, err := run.Values(t.Context())
		require.NoError(t, err)
		require.NoError(t, run.Write(t.Context(), exists))
		run.Finish()
		assert.Zero(t, n.reads, more)
		assert.Zero(t, n.writes, more)
	}
}
