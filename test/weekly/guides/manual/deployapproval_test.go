// SPDX-License-Identifier: Apache-2.0

//go:build slow

package manual_test

import (
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
)

const (
	// withApprovals deploys the project shop from Git. Each later edit needs an approval.
	withApprovals = `kubectl datapower init shop --accept-license L-PYHE-KX6R8F; shop/create-secrets.sh; git init -q
		sed -i '/^  rolloutGate:/a\    autoPromote: false' shop/datapowerservice.yaml
		` + commitAll + "; shop/deploy.sh\n"
	untilApproval = "shop/deploy.sh && exit 1 || [ $? = 3 ]\n"
	approve       = "shop/deploy.sh --promote"
)

func TestAnApprovalTakesNeitherALaterEditNorACommitThatWasNotApplied(t *testing.T) {
	t.Parallel()
	r := newReader(shared.In(t, "pipeline-approval"))
	r.run(withApprovals + commitOn(1) + untilApproval)

	r.run("echo 'secretGenerator: [{name: other, literals: [a=b]}]' >>shop/kustomization.yaml\n" + commitAll)
	assert.Regexp(t, `nothing is promoted, because Secret other-\w+ differs`, r.refusal(approve))

	r.run("git checkout -q day1")
	r.Kubectl("patch", "dp/shop", "--type=merge", `--patch={"spec": {"env": [{"name": "BY_HAND", "value": "all"}]}}`)
	refusal := r.refusal(approve)
	assert.Contains(t, refusal, "not removed: spec.env")
	r.Becomes("dp/shop", ".status.rolloutState", "Soaking")

	commands := advisedCommands(refusal)
	require.Len(t, commands, 2)
	r.run(commands[1] + " || [ $? = 3 ]\n" + approve)
	assert.Equal(t, "Stable", r.Field("dp/shop", ".status.rolloutState"))
}

func TestARevertThatRemovesADefaultIsAReturn(t *testing.T) {
	t.Parallel()
	r := newReader(shared.In(t, "pipeline-revert"))
	r.run(withApprovals + `sed -i 's/^spec:$/&\n  debug: true\n  imagePullPolicy: Always/' shop/datapowerservice.yaml
		` + commitOn(1) + untilApproval + approve)
	r.Patch("secret/shop-user-admin", `{"stringData": {"password": "renewed-in-between"}}`)
	r.run("kubectl datapower rollout status shop --timeout=5m")

	const revert = "git revert --no-commit HEAD; " + commit + "\n"
	r.run(revert + "shop/deploy.sh")
	assert.Regexp(t, "^return", r.Field("dp/shop", ".status.change.cause"))
	r.run(revert + untilApproval)
}
