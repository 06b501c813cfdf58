// SPDX-License-Identifier: Apache-2.0

//go:build slow

package chart_test

import (
	"encoding/json"
	"fmt"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
)

func TestTheLargestServiceHasASmallStatefulSet(t *testing.T) {
	var users, domains strings.Builder
	for i := range 1000 {
		fmt.Fprintf(&users, "\n- {name: user%d, passwordSecret: user%[1]d, accessLevel: privileged}", i)
	}
	for i := range 500 {
		fmt.Fprintf(&domains, "\n- {name: domain%d, dpApp: {config: [domain%[1]d]}}", i)
	}
	m := renderAssembled(t, "users:"+users.String(), "domains:"+domains.String())
	text, err := json.Marshal(m.find("StatefulSet"))
	require.NoError(t, err)
	t.Log(len(text), "bytes")
	assert.Less(t, len(text), 50_000, "managed fields double it")
}
