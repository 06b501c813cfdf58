// SPDX-License-Identifier: Apache-2.0

//go:build slow

package datapowerservice_test

import (
	"fmt"
	"math/rand/v2"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
)

func TestAfterAnyEditOfVariablesTheRevisionIsThatOfANewProcess(t *testing.T) {
	sources := []string{
		"value: one", "value: two", "valueFrom: {fieldRef: {fieldPath: metadata.name}}",
		"valueFrom: {secretKeyRef: {name: admin, key: password}}",
		"valueFrom: {secretKeyRef: {name: ops, key: password}}",
		"valueFrom: {configMapKeyRef: {name: ops, key: a.cfg}}",
		"valueFrom: {configMapKeyRef: {name: ops, key: absent}}",
		"valueFrom: {configMapKeyRef: {name: ops, key: absent, optional: true}}",
	}
	n, random := newNamespace(t), rand.New(rand.NewPCG(1, 0))
	assemble := func() string {
		run := n.begin()
		found, err := run.Values(t.Context())
		n.reader.Release()
		return fmt.Sprint(found, err, run.Finish())
	}
	variables, remembered := make([]string, 3), 0
	for step := range 150 {
		variables[random.IntN(len(variables))] = fmt.Sprintf("{name: %c, %s},",
			'A'+random.IntN(2), sources[random.IntN(len(sources))])
		n.specify([]string{"admin"}, []string{"shop"}, "env: ["+strings.Join(variables, "")+"]")
		if random.IntN(5) == 0 {
			n.edit([]string{"admin", "ops", "shop"}[random.IntN(3)], fmt.Sprint("text-", step))
		}
		n.reads = 0
		got := assemble()
		if n.reads == 0 {
			remembered++
		}
		n.restart()
		require.Equal(t, assemble(), got, "step %d: %v", step, variables)
	}
	assert.Greater(t, remembered, 10)
}
