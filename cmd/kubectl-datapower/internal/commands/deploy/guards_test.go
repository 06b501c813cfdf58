// SPDX-License-Identifier: Apache-2.0

package deploy

import (
	"maps"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"

	"github.com/datapower-operator/datapower-operator/cmd/kubectl-datapower/internal/cluster/releases"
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

func (r record) started(c checkout, stable string) record {
	return r.with(r.entriesAtStart(shop, c, stable, noon))
}

func (r record) deployed(c checkout) record {
	r = r.started(c, "earlier")
	return r.with(r.entriesAtEnd(shop, c, ending{hasSucceeded: true}))
}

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

func TestTheAddressesOfOneRepositoryMatchForEachProtocol(t *testing.T) {
	const azure = "https://team@dev.azure.com/team/gateways/_git/shop"
	for _, c := range []struct {
		a, b   string
		isSame bool
	}{
		{azure, "git@ssh.dev.azure.com:v3/team/gateways/shop", true},
		{azure, "https://team.visualstudio.com/gateways/_git/shop", true},
		{"https://git.example/scm/team/shop.git", "ssh://git@git.example:7999/team/shop.git", true},
		{azure, "git@ssh.dev.azure.com:v3/team/others/shop", false},
		{azure, "https://dev.azure.com/team/gateways/_git/search", false},
		{"git@git.example:team/shop", "git@git.example:other-team/shop", false},
		{"git@git.example:team/shop", "git@git.example:team/shop/tools", false},
	} {
		a, b := repository{origin: pathOfRemote(c.a)}, repository{origin: pathOfRemote(c.b)}
		assert.Equal(t, !c.isSame, a.isOtherThan(b), c)
		assert.Equal(t, !c.isSame, b.isOtherThan(a), c)
	}
}

func TestASimilarRemoteWithAnotherHistoryIsAnotherRepository(t *testing.T) {
	recorded := repository{monday, "payments/gateway"}
	assert.True(t, repository{tuesday, "retail/payments/gateway"}.isOtherThan(recorded))
	assert.False(t, repository{tuesday, "payments/gateway"}.isOtherThan(recorded), "The history was rewritten.")
}

func TestASuccessFillsInOnlyTheEmptyValuesOfTheRepository(t *testing.T) {
	r := record{}.deployed(checkout{commit: monday, origin: "team/shop"})
	r = r.deployed(checkout{commit: tuesday, repository: repository{monday, "fork/shop"}})
	assert.Equal(t, []string{monday, "team/shop"}, []string{r.data[keyFirstCommit], r.data[keyOrigin]})
}

func TestTheOrderOfACommit(t *testing.T) {
	first, second, third := committed(monday, 3), committed(tuesday, 2), committed(wednesday, 1)
	released := record{}.deployed(second)
	future := record{}.deployed(committed(tuesday, -100))
	followed := record{}.deployed(third).deployed(second)
	byScript := record{}.with(map[string]string{keyCommit: wednesday})
	forged := record{}.with(map[string]string{keyCommit: "--all"})
	for name, c := range map[string]struct {
		record
		checkout
		ancestry
		want order
	}{
		"a first deployment":              {record{}, first, unrelated, inOrder},
		"an ancestor":                     {released, first, ancestor, olderThanNewest},
		"an ancestor from a fast clock":   {released, committed(monday, 0), ancestor, olderThanNewest},
		"a descendant from a slow clock":  {released, committed(wednesday, 9), descendant, inOrder},
		"an earlier time":                 {released, first, unrelated, olderThanNewest},
		"a later time":                    {released, third, unrelated, inOrder},
		"an earlier time on a branch":     {released, first, diverged, lacksNewest},
		"a later time on a branch":        {released, third, diverged, lacksNewest},
		"a success on a branch":           {followed, third, diverged, replaced},
		"a success with a later time":     {followed, third, unrelated, replaced},
		"a success that is a descendant":  {followed, third, descendant, inOrder},
		"a success of an earlier record":  {byScript.deployed(second), third, diverged, replaced},
		"after a commit from the future":  {future, committed(wednesday, -1), unrelated, inOrder},
		"after a deployment without Git":  {released.deployed(checkout{}), first, ancestor, olderThanNewest},
		"a script's value without a time": {byScript, second, unrelated, unordered},
		"an ancestor of a script's value": {byScript, second, ancestor, olderThanNewest},
		"a value that is no commit":       {forged, first, unrelated, inOrder},
	} {
		s := standing{newest: c.newest(), toNewest: c.ancestry, toSuccess: c.ancestry, stable: "newest"}
		assert.Equal(t, c.want, c.orderOf(c.checkout, s), name)
	}
}

func TestTheLastSuccessPassesUntilALaterRevisionIsStable(t *testing.T) {
	first, second, third := committed(monday, 3), committed(tuesday, 2), committed(wednesday, 1)
	released := record{}.deployed(first)
	dirty := record{}.deployed(checkout{commit: monday, isDirty: true})
	withoutNote := record{}.with(map[string]string{keyCommit: monday, keyAppliedCommit: tuesday})
	for name, c := range map[string]struct {
		record
		stable string
		want   order
	}{
		"after a failure":                {released.started(second, "a"), "a", lacksNewest},
		"with uncommitted edits":         {dirty.started(second, "a"), "a", lacksNewest},
		"after two failures":             {released.started(second, "a").started(third, "a"), "a", lacksNewest},
		"after a promotion":              {released.started(second, "a"), "b", olderThanNewest},
		"after a promotion and a rerun":  {released.started(second, "a").started(second, "b"), "b", olderThanNewest},
		"after a promotion and a merge":  {released.started(second, "a").started(third, "b"), "b", olderThanNewest},
		"a record without the note":      {withoutNote, "b", olderThanNewest},
		"such a record after a merge":    {withoutNote.started(third, "b"), "b", olderThanNewest},
		"a service that has had no pods": {released.started(second, "none"), "none", lacksNewest},
	} {
		s := standing{newest: c.newest(), toNewest: ancestor, toSuccess: descendant, stable: c.stable}
		assert.Equal(t, c.want, c.orderOf(first, s), name)
	}
}

func TestAnAncestorOfTheLastSuccessIsRefusedAfterAFailedWayBack(t *testing.T) {
	r := record{}.deployed(committed(wednesday, 1)).started(committed(monday, 3), "a")
	s := standing{newest: r.newest(), toNewest: descendant, toSuccess: ancestor, stable: "a"}
	assert.Equal(t, olderThanSuccess, r.orderOf(committed(tuesday, 2), s))
}

func TestAnUnfinishedDeploymentRecordsItsRevisionButNoSuccess(t *testing.T) {
	c := committed(tuesday, 1)
	started := record{}.deployed(committed(monday, 2)).started(c, "a")
	r := started.with(started.entriesAtEnd(shop, c, ending{revision: "shop-b"}))
	assert.Equal(t, monday, r.lastSuccess())
	assert.Equal(t, tuesday, releases.Decode(r.data[releases.Key]).CommitOf("shop-b"))
	assert.False(t, r.releases().HasSucceeded(tuesday))
	assert.True(t, r.describesSameDeployment(started), "An approval that has begun earlier must record its success.")
}

func TestARepetitionDoesNotAdvanceTheTimeOfACommitFromTheFuture(t *testing.T) {
	c := committed(tuesday, -100)
	r := record{}.deployed(c)
	assert.Equal(t, noon, r.with(r.entriesAtStart(shop, c, "", noon.Add(time.Hour))).newest().time)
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
