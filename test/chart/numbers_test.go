// SPDX-License-Identifier: Apache-2.0

package chart_test

import (
	"regexp"
	"strconv"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
)

// numbersOf visits every number in values and offers to replace it.
func numbersOf(path string, value any, visit func(path string, replace func(any))) {
	entry := func(path string, value any, replace func(any)) {
		if _, isNumber := value.(float64); isNumber {
			visit(path, replace)
			replace(value)
		}
		numbersOf(path, value, visit)
	}
	switch value := value.(type) {
	case map[string]any:
		for key := range value {
			entry(path+"."+key, value[key], func(v any) { value[key] = v })
		}
	case []any:
		for i := range value {
			entry(path+"["+strconv.Itoa(i)+"]", value[i], func(v any) { value[i] = v })
		}
	}
}

// tryLargeNumbers replaces each number of a fixture with a large one, and returns how many of them the chart takes.
// The operator hands integers to the chart, Helm hands it the floats that it reads from a values file.
func tryLargeNumbers(t *testing.T, name string, f fixture) (tried int) {
	exponent := regexp.MustCompile(`[0-9]e\+[0-9]`)
	numbersOf(name, f.values, func(path string, replace func(any)) {
		t.Run(path, func(t *testing.T) {
			replace(float64(12345678))
			helms, refusal := renderFiles(loadChart(t), f.release, f.values)
			replace(int64(12345678))
			operators, err := renderFiles(loadChart(t), f.release, f.values)
			if refusal != nil {
				assert.Error(t, err, "the chart refuses a number of this size from both")
				return
			}
			require.NoError(t, err)
			for file, text := range operators {
				assert.Equal(t, helms[file], text, file)
				assert.NotRegexp(t, exponent, text, file)
			}
			tried++
		})
	})
	return tried
}

func TestLargeNumbersOfOneFixtureRenderWithAllTheirDigits(t *testing.T) {
	assert.Positive(t, tryLargeNumbers(t, "horizontal", fixtures(t)["horizontal"]))
}
