// SPDX-License-Identifier: Apache-2.0

package parsed

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	"k8s.io/utils/lru"
)

func TestOnlySmallDocumentsAreRememberedAndAChangedValueIsPrintedAgain(t *testing.T) {
	known, value := documents{lru.New(maxDocuments)}, dict{}
	for _, text := range []string{"one", "two", "one", strings.Repeat("x", maxDocumentSize)} {
		value["a"] = text
		document, err := known.marshal(value)
		require.NoError(t, err)
		assert.Equal(t, "a: "+text+"\n", string(document))
	}
	assert.Equal(t, 2, known.Len())
}

func TestASmallValueThatIndentationMakesLargeIsNotRemembered(t *testing.T) {
	known, value := documents{lru.New(maxDocuments)}, dict{}
	for range 300 {
		value = dict{"a": value}
	}
	document, err := known.marshal(value)
	require.NoError(t, err)
	assert.Zero(t, known.Len(), "the document has %d bytes", len(document))
}
