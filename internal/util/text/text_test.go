package text_test

import (
	"strings"
	"testing"
	"unicode/utf8"

	"github.com/stretchr/testify/assert"

	"github.com/datapower-operator/datapower-operator/internal/util/text"
)

func TestTextsAreCutBetweenCharacters(t *testing.T) {
	assert.Equal(t, "just fits", text.Cut("just fits", 9))
	assert.Equal(t, "too lo...", text.Cut("too long!!", 9))
	for limit := 8; limit < 16; limit++ {
		got := text.Cut(strings.Repeat("ü€", 10), limit)
		assert.LessOrEqual(t, len(got), limit)
		assert.True(t, utf8.ValidString(got) && strings.HasSuffix(got, "..."), got)
	}
}

func TestSeveralTextsBecomeOneMessage(t *testing.T) {
	assert.Equal(t, "a b; c; and 2 more", text.Join([]string{"a\n  b", "c", "d", "e"}, 2, 10))
	assert.Empty(t, text.Join(nil, 2, 10))
}
