// SPDX-License-Identifier: Apache-2.0

//go:build slow

package manual_test

import (
	"fmt"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
)

// commitOn returns commands that edit the script, and commit the edit on a day in March 2026 under the tag dayN.
func commitOn(day int) string {
	return fmt.Sprintf("%sexport GIT_COMMITTER_DATE=2026-03-%02dT09:00:00Z\n%s\ngit tag day%[2]d\n",
		editScript, day, commitAll)
}

func TestAnOlderCommitDoesNotReplaceANewerRelease(t *testing.T) {
	t.Parallel()
	r := newReader(shared.In(t, "pipeline-order"))
	r.run("mkdir full; cd full\n" + withoutGateways + "git init -q\n" + commitOn(1) + commitOn(3) + "shop/deploy.sh")
	generation := func() string { return r.Field("dp/shop", ".metadata.generation") }
	before := generation()
	newer := strings.TrimSpace(r.run("git -C full rev-parse day3"))

	r.run(`git clone -q --depth 1 --branch day1 "file://$PWD/full" shallow; git -C full checkout -q day1`)
	for _, clone := range []string{"full", "shallow"} {
		assert.Contains(t, r.refusal(clone+"/shop/deploy.sh"), "is older than the commit "+newer)
	}
	r.run("echo '// Not committed.' >>shallow/shop/domains/shop/scripts/hello.js")
	assert.Contains(t, r.refusal("shallow/shop/deploy.sh"), "is older")
	assert.Contains(t, r.refusal("ALLOW_OLDER=yes full/shop/deploy.sh"), "set it to true or false")
	assert.Contains(t, r.refusal("GIT_TEST_ASSUME_DIFFERENT_OWNER=1 full/shop/deploy.sh"), "safe.directory")
	assert.Equal(t, before, generation())

	t.Log("The printed command goes back.")
	commands := advisedCommands(r.refusal("kubectl datapower deploy full/shop"))
	require.Len(t, commands, 1)
	r.run(commands[0])
	assert.NotEqual(t, before, generation())

	t.Log("A descendant from a slow clock passes, and so does an older commit that changes no object.")
	r.run("cd full; git checkout -q day3; shop/deploy.sh\n" + commitOn(2) + "shop/deploy.sh")
	r.run("cd full; touch notes.txt; git add .; " + commit + "; git tag notes; shop/deploy.sh")
	recorded := r.Field(shopRecord, ".data")
	r.run("cd full; git checkout -q day2; shop/deploy.sh")
	assert.Equal(t, recorded, r.Field(shopRecord, ".data"))

	t.Log("A commit counts from its apply, but the last successful commit still passes.")
	r.run("cd full; git checkout -q notes\n" + commitOn(4) + "shop/deploy.sh\n" + commitOn(5) + commitOn(6))
	_, err := r.deployWith("cd full; "+deployShop, killAt(stepWait))
	require.Error(t, err)
	assert.Contains(t, r.run("cd full; git checkout -q day5; ! shop/deploy.sh 2>&1"), "is older")
	r.run("cd full; git checkout -q day4; shop/deploy.sh")
}

func TestAServiceTakesOnlyItsOwnRepository(t *testing.T) {
	t.Parallel()
	r := newReader(shared.In(t, "pipeline-repository"))
	r.run("mkdir first; cd first\n" + withoutGateways + "cp -r . ../second; git init -q\n" + commitOn(5) +
		"git remote add origin https://job:hush@git.example/team/first.git; shop/deploy.sh\n" +
		"cd ../second; git init -q\n" + commitOn(1) + "git remote add origin git@git.example:team/second.git")
	assert.NotContains(t, r.Field(shopRecord, ".data"), "hush")

	t.Log("A shallow clone of a later commit has only the origin, and a moved repository only the first commit.")
	r.run("cd first\n" + commitOn(6) + `git clone -q --depth 1 "file://$PWD" ../shallow; cd ../shallow
		git remote set-url origin ssh://git@mirror.example:2222/Team/first` + "\n" + commitOn(7) + "shop/deploy.sh")
	r.run("cd first; git remote set-url origin https://git.example/moved/first\n" + commitOn(8) + "shop/deploy.sh")
	assert.Equal(t, "team/first", r.Field(shopRecord, ".data.origin"))

	refusal := r.refusal("second/shop/deploy.sh")
	assert.Contains(t, refusal, "takes the repository team/first, not the repository team/second")
	commands := advisedCommands(refusal)
	require.Len(t, commands, 1)
	r.run(commands[0])
	assert.Contains(t, r.refusal("first/shop/deploy.sh"),
		"takes the repository team/second, not the repository moved/first")
	r.run("second/shop/deploy.sh")
}

func TestASuccessDoesNotTakeBackWhatWasRecordedDuringItsRollout(t *testing.T) {
	t.Parallel()
	r := newReader(shared.In(t, "pipeline-overtaken"))
	r.run(withoutGateways + withOtherKinds + "git init -q\n" + commitOn(1))
	const deployProd = deployShop + " overlays/prod"
	printed, err := r.deployWith(deployProd, at(stepWait, func() { // A Secret does not raise the generation.
		r.run("sed -i s/hush-hush/more-hush/ overlays/prod/kustomization.yaml; " + commitAll + "; " + deployProd)
	}))
	require.Error(t, err)
	assert.Contains(t, printed, "another change has replaced")
	assert.Equal(t, strings.TrimSpace(r.run("git rev-parse HEAD")), r.Field(shopRecord, ".data.commit"))

	r.mustDeployWith(deployProd, at(stepWait, func() {
		r.Patch(shopRecord, `{"data": {"script": "other/deploy.sh", "commit": null}}`)
	}))
	assert.Equal(t, "other/deploy.sh", r.Field(shopRecord, "{.data.script}{.data.commit}"))
}

func TestBranchesAreOrderedByAncestryAndSuccessAndByTheClockOnlyInAShallowClone(t *testing.T) {
	t.Parallel()
	r := newReader(shared.In(t, "pipeline-branches"))
	r.run("mkdir full; cd full\n" + withoutGateways + "git init -q\n" + commitOn(1) + commitOn(5) + "shop/deploy.sh")
	deployed := strings.TrimSpace(r.run("git -C full rev-parse day5"))
	r.run("cd full; git checkout -q day1; echo '# A hotfix.' >>shop/domains/shop/shop.cfg\n" + commitOn(3))

	t.Log("A reused shallow clone has both commits, but not their ancestry.")
	r.run(`git clone -q --depth 1 --branch day5 "file://$PWD/full" shallow
		cd shallow; git fetch -q --depth 1 origin day3; git checkout -q FETCH_HEAD`)
	assert.Contains(t, r.refusal("shallow/shop/deploy.sh"), "is older than the commit "+deployed)

	assert.Contains(t, r.run("full/shop/deploy.sh"), "This commit lacks the deployed commit "+deployed)
	assert.Contains(t, r.run("cd full; git checkout -q day5; ! shop/deploy.sh 2>&1"), "was deployed before")
}
