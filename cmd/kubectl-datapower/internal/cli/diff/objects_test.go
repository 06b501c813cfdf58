// SPDX-License-Identifier: Apache-2.0

package diff

import (
	"os"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"sigs.k8s.io/yaml"
)

// readAll reads one object of each file.
func readAll(files ...string) ([]*unstructured.Unstructured, error) {
	out := make([]*unstructured.Unstructured, 0, len(files))
	for _, file := range files {
		data, err := os.ReadFile(file)
		if err != nil {
			return nil, err
		}
		u := &unstructured.Unstructured{}
		if err := yaml.Unmarshal(data, &u.Object); err != nil {
			return nil, err
		}
		out = append(out, u)
	}
	return out, nil
}

func TestADifferenceShowsWhatTheChartRendersAndNoSecret(t *testing.T) {
	objects, err := readAll("testdata/live.yaml", "testdata/rendered.yaml")
	require.NoError(t, err)
	text, err := Objects("Secret/a", objects[0], objects[1])
	require.NoError(t, err)
	want, err := os.ReadFile("testdata/diff.txt")
	require.NoError(t, err)
	assert.Equal(t, string(want), text)
	same, err := Objects("Secret/a", objects[0], objects[0])
	require.NoError(t, err)
	assert.Empty(t, same)
}
