// SPDX-License-Identifier: Apache-2.0

package script

import (
	"math"
	"math/rand/v2"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/datapower-operator/datapower-operator/internal/gatewayconfig/syntax"
)

func newReader(t testing.TB) *Reader {
	t.Helper()
	reader := &Reader{}
	t.Cleanup(func() { require.NoError(t, reader.Close()) })
	return reader
}

// nestings have the text before and after the inner part of a form that can be nested.
var nestings = [][2]string{
	{"(a=", ")=>1"}, {"(a=", "/*a*/)//(\n=>1"}, {"async(a=", ")=>1"}, {"({a=", "})=>1"}, {"yield {a:", "}.+"},
	{"yield(", ")"}, {"a:", ""}, {`\u0061:`, ""}, {"[", "]"}, {"(", ")"}, {"`${", "}`"}, {"!", ""}, {"if(a)", ""},
	{"a=>", ""}, {"function*g(){", "}"}, {"class A{a=", "}"}, {"{let a;", "}"}, {"", ".a"}, {"", "+a"}, {"", "||0"},
	{"1=2;(a=", ";if(a))=>1"}, {"a;", ""}, {"require('a');", ""}, {"/(", ")*/;"}, {"try{", "}finally{a}"},
}

// nestedScript returns a script of up to 1 MiB with a few nested forms, which may be invalid.
func nestedScript(random *rand.Rand) string {
	const size = 1<<20 - 100
	text := [...]string{"a", "", "/*" + strings.Repeat(" ", size/2) + "*/a"}[random.IntN(3)]
	for range 1 + random.IntN(3) {
		form := nestings[random.IntN(len(nestings))]
		depth := min(1<<random.IntN(20), (size-len(text))/len(form[0]+form[1]))
		text = strings.Repeat(form[0], depth) + text + strings.Repeat(form[1], depth)
	}
	return "function*g(){" + strings.Repeat(text+";", 1+random.IntN(2)*(size/(len(text)+1)-1)) + "}"
}

func TestEveryNestedScriptEndsWithinItsBudget(t *testing.T) {
	const budget = 300_000
	reader, random, stopped := newReader(t), rand.New(rand.NewPCG(1, 2)), 0
	for range 25 {
		if result := reader.Read(nestedScript(random), budget); result.Cost > budget {
			stopped++
		}
	}
	assert.Positive(t, stopped)
	assert.NotZero(t, reader.Read("a b", math.MaxInt).Mistake, "the next script gets a new worker")
}

func TestAnOrdinaryScriptCostsFarLessThanTheLimit(t *testing.T) {
	text := "function* f() {" + strings.Repeat("yield a((b = 1) => b);", 100) + "} require('./a')"
	result := newReader(t).Read(text, math.MaxInt)
	assert.Equal(t, []syntax.Import{{Location: "./a", Line: 1}}, result.Imports)
	assert.Less(t, result.Cost, 500_000)
}

func TestTheLossOfTheWorkerIsAnErrorAndNoVerdict(t *testing.T) {
	var reader Reader
	require.NotZero(t, reader.Read("a b", math.MaxInt).Mistake)
	require.NoError(t, reader.worker.Process.Kill())
	assert.Zero(t, reader.Read("a b", math.MaxInt))
	assert.ErrorContains(t, reader.Close(), "the process that checks scripts")
}
