package revision

import (
	"bytes"
	"compress/gzip"
	"fmt"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
)

// A tenant can replace the ConfigMaps of a snapshot, and each of these texts compresses to a few kilobytes.
func TestAForgedSnapshotIsRefusedBeforeItFillsTheMemory(t *testing.T) {
	withKeys := func(count int) string {
		var text strings.Builder
		for i := range count {
			fmt.Fprintf(&text, `"%d":"",`, i)
		}
		return `{"configMaps":{"c":{` + text.String() + `"last":""}}}`
	}
	decode := func(text string) (*Snapshot, error) {
		var zipped bytes.Buffer
		writer, err := gzip.NewWriterLevel(&zipped, gzip.BestSpeed)
		require.NoError(t, err)
		_, err = writer.Write([]byte(text))
		require.NoError(t, err)
		require.NoError(t, writer.Close())
		return decodeSnapshot(map[string][]byte{"input.a.00": zipped.Bytes()}, maxSnapshotSize)
	}
	snapshot, err := decode(withKeys(MaxInputKeys - 1))
	require.NoError(t, err)
	assert.Len(t, snapshot.ConfigMaps["c"], MaxInputKeys)

	for name, text := range map[string]string{
		"one large document": `{"secrets":{"a":"` + strings.Repeat("a", 2*maxDocumentSize) + `"}}`,
		"many keys":          strings.Repeat(withKeys(MaxInputKeys/2), 5),
		"many documents":     strings.Repeat("{}", 3*MaxInputKeys),
	} {
		_, err := decode(text)
		assert.ErrorIs(t, err, errTooLarge, name)
	}
}
