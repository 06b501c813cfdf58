// SPDX-License-Identifier: Apache-2.0

package releases

import (
	"fmt"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
)

func commit(number int) string { return fmt.Sprintf("%040d", number) }

func TestARevisionHasItsNewestCommit(t *testing.T) {
	list := List{}.With(commit(1), "gw-a", true).With(commit(2), "gw-b", false).With(commit(3), "gw-b", true)
	list = Decode(list.With(commit(4), "", true).Encode())
	assert.Equal(t, commit(1), list.CommitOf("gw-a"))
	assert.Equal(t, commit(3), list.CommitOf("gw-b"))
	assert.Empty(t, list.CommitOf("gw-renewed"))
	assert.Empty(t, list.CommitOf(""))
	assert.True(t, list.HasSucceeded(commit(4)))
	assert.False(t, list.HasSucceeded(commit(2)))
}

func TestARepeatedCommitKeepsItsRevisionAndItsSuccess(t *testing.T) {
	list := List{}.With(commit(1), "gw-a", true).With(commit(2), "gw-b", true).With(commit(1), "gw-renewed", false)
	assert.Equal(t, List{
		{commit(1), []string{"gw-renewed", "gw-a"}, true}, {commit(2), []string{"gw-b"}, true},
	}, list)
}

func TestTheListKeepsTenCommits(t *testing.T) {
	var list List
	for number := range 11 {
		list = list.With(commit(number), fmt.Sprint("gw-", number), true)
	}
	assert.Len(t, list, 10)
	assert.Empty(t, list.CommitOf("gw-0"))
	assert.Equal(t, commit(1), list.CommitOf("gw-1"))
}

func TestAForgedEntryIsNoCommit(t *testing.T) {
	forged := List{}.With(commit(1), "gw-a", true).With("--all", "gw-a", true).With("\x1b[2J"+commit(2), "gw-a", true)
	assert.Equal(t, commit(1), Decode(forged.Encode()).CommitOf("gw-a"))
	for _, text := range []string{"", "{", "null", `{"commit": 1}`, `[null, 1, {"commit": 1}]`} {
		assert.Empty(t, Decode(text), text)
	}
}

func TestUncommittedEditsStayVisible(t *testing.T) {
	id := strings.Repeat("ab", 20)
	list := Decode(List{}.With(id+DirtySuffix, "gw-a", true).Encode())
	assert.Equal(t, "abababababab-dirty", Short(list.CommitOf("gw-a")))
	assert.True(t, list.HasSucceeded(id))
	assert.Empty(t, Short(""))
}
