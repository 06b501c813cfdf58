// SPDX-License-Identifier: Apache-2.0

//go:build slow

package script

import (
	"encoding/json"
	"math/rand/v2"
	"os/exec"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
)

// judgeByV8 reads a list of scripts, and prints for each script whether it can be compiled.
const judgeByV8 = `
const compiles = script => { try { new Function('"use strict";' + script); return true } catch { return false } };
console.log(JSON.stringify(JSON.parse(require("fs").readFileSync(0, "utf8")).map(compiles)));`

func TestRandomRegularExpressionsGetTheVerdictOfNode(t *testing.T) {
	parts := strings.Fields(`a b Z _ 0 9 - - , . ^ $ | * + ? ( ( ) ) ) [ [ [^ ] ] ] { } {1} {2,} {2,1} ` +
		`(?: (?= (?! (?<= (?<! (? (?<n> (?<m> (?i: (?i) (?> (?P<n> (?# \k<n> \k \1 \2 \0 \01 \8 ` +
		`\d \w \b \B \- \_ \. \/ \n \t \cA \c \x41 \x4 \u0041 \u{41} \u{110000} \p{L} \ud83d\ude00 é 😀 < >`)
	random := rand.New(rand.NewPCG(1, 2))
	scripts := make([]string, 20_000)
	for i := range scripts {
		pattern := "a"[:random.IntN(2)]
		for range 1 + random.IntN(6) {
			pattern += parts[random.IntN(len(parts))]
		}
		scripts[i] = "x = /" + pattern + "/" + [...]string{"", "", "gi", "u"}[random.IntN(4)] + ";\n"
	}
	input, err := json.Marshal(scripts)
	require.NoError(t, err)
	node := exec.CommandContext(t.Context(), "node", "-e", judgeByV8)
	node.Stdin = strings.NewReader(string(input))
	output, err := node.Output()
	require.NoError(t, err)
	var compiles []bool
	require.NoError(t, json.Unmarshal(output, &compiles))

	var differences []string
	for i, script := range scripts {
		result := read(script)
		// With the flag u, the check misses a few mistakes, such as a reference to a group that does not exist.
		mayMiss := strings.HasSuffix(script, "u;\n") && !compiles[i]
		if result.Doubt == "" && !mayMiss && compiles[i] != (result.Mistake.Line == 0) {
			differences = append(differences, strings.TrimSpace(script)+" "+result.Mistake.Cause)
		}
	}
	assert.Empty(t, differences[:min(len(differences), 40)], "%d scripts differ", len(differences))
}
