// SPDX-License-Identifier: Apache-2.0

package deploy

import (
	"maps"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
)

var (
	monday, tuesday, wednesday = strings.Repeat("1", 40), strings.Repeat("2", 40), strings.Repeat("3", 40)
	noon                       = time.Date(2026, time.March, 3, 12, 0, 0, 0, time.UTC)
	shop                       = project{folder: ".", scriptInGit: "shop/deploy.sh"}
)

func (r record) with(entries map[string]string) record {
	data := map[string]string{}
	maps.Copy(data, r.data)
	maps.Copy(data, entries)
	return record{data: data}
}

func (r record) started(c checkout) record   { return r.with(r.entriesAtStart(shop, c, noon)) }
func (r record) succeeded(c checkout) record { return r.with(r.entriesAtSuccess(shop, c)) }
func (r record) deployed(c checkout) record  { return r.started(c).succeeded(c) }

func committed(commit string, hoursAgo time.Duration) checkout {
	return checkout{commit: commit, time: noon.Add(-hoursAgo * time.Hour)}
}

func TestAnotherRepositoryDiffersInOneValueAndMatchesInNone(t *testing.T) {
	both := repository{monday, "team/shop"}
	for name, c := range map[string]struct {
		recorded, own repository
		want          conflict
	}{
		"another repository":            {both, repository{tuesday, "team/search"}, otherRepository},
		"a shallow clone of another":    {both, repository{origin: "team/search"}, otherRepository},
		"another one without an origin": {both, repository{firstCommit: tuesday}, otherRepository},
		"a shallow clone":               {both, repository{origin: "team/shop"}, noConflict},
		"a moved repository":            {both, repository{monday, "moved/shop"}, noConflict},
		"a rewritten history":           {both, repository{tuesday, "team/shop"}, noConflict},
		"no Git":                        {both, repository{}, noConflict},
		"the record of a script":        {repository{}, both, noConflict},
	} {
		r := record{}.deployed(checkout{commit: wednesday, repository: c.recorded})
		assert.Equal(t, c.want, r.conflictWith(shop, c.own, false), name)
		assert.Equal(t, noConflict, r.conflictWith(shop, c.own, true), "%s with the recorded commit", name)
	}
}

func TestASuccessFillsInOnlyTheEmptyValuesOfTheRepository(t *testing.T) {
	r := record{}.deployed(checkout{commit: monday, origin: "team/shop"})
	r = r.deployed(checkout{commit: tuesday, repository: repository{monday, "fork/shop"}})
	assert.Equal(t, []string{monday, "team/shop"}, []string{r.data[keyFirstCommit], r.data[keyOrigin]})
}

func TestTheOrderOfACommit(t *testing.T) {
	first, second, third := committed(monday, 3), committed(tuesday, 2), committed(wednesday, 1)
	released := record{}.deployed(second)
	failed := record{}.deployed(first).started(third)
	dirty := record{}.deployed(checkout{commit: monday, isDirty: true}).started(third)
	future := record{}.deployed(committed(tuesday, -100))
	forged := record{}.with(map[string]string{keyCommit: "--all"})
	byScript := map[string]string{keyCommit: monday}
	for name, c := range map[string]struct {
		record
		checkout
		ancestry
		want order
	}{
		"a first deployment":              {record{}, first, unrelated, notOlder},
		"the same commit":                 {released, second, descendant, notOlder},
		"an ancestor":                     {released, first, ancestor, older},
		"an ancestor from a fast clock":   {released, committed(monday, 0), ancestor, older},
		"a descendant from a slow clock":  {released, committed(wednesday, 9), descendant, notOlder},
		"an earlier time":                 {released, first, unrelated, older},
		"a later time":                    {released, third, unrelated, notOlder},
		"after a commit from the future":  {future, committed(wednesday, -1), unrelated, notOlder},
		"before a failed commit":          {failed, second, ancestor, older},
		"the last success":                {failed, first, ancestor, notOlder},
		"the last success with edits":     {dirty, first, ancestor, notOlder},
		"after a deployment without Git":  {released.deployed(checkout{}), first, ancestor, older},
		"after a script has gone back":    {record{}.deployed(third).with(byScript), second, unrelated, unordered},
		"an ancestor of a script's value": {record{}.with(byScript), second, ancestor, older},
		"a value that is no commit":       {forged, first, unrelated, notOlder},
	} {
		assert.Equal(t, c.want, c.orderOf(c.checkout, c.newest(), c.ancestry), name)
	}
}

func TestARepetitionDoesNotAdvanceTheTimeOfACommitFromTheFuture(t *testing.T) {
	c := committed(tuesday, -100)
	r := record{}.deployed(c)
	assert.Equal(t, noon, r.with(r.entriesAtStart(shop, c, noon.Add(time.Hour))).newest().time)
}

func TestThePathOfARemoteHasNeitherHostNorLogin(t *testing.T) {
	for _, address := range []string{
		"https://git.example/team/shop", "https://git.example:8443/Team/Shop.git/", "git@git.example:team/shop.git",
		"https://job:hush@git.example/team/shop.git", "https://job:12/hu@sh?@git.example/team/shop",
		"https://git.example/team/shop?token=hush", "ssh://git@git.example:2222/team/shop.git",
		"ssh://git@[::1]:2222/team/shop.git", "mirror:team/shop", "file:///team/shop", "/team/shop/.git",
	} {
		assert.Equal(t, "team/shop", pathOfRemote(address), address)
	}
	assert.Empty(t, pathOfRemote(""))
}
