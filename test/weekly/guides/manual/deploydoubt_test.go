// SPDX-License-Identifier: Apache-2.0

//go:build slow

package manual_test

import (
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
)

const (
	harmfulEdit = `echo 'if (require("header-metadata").current.get("X-Order")) throw new Error("hush");' \
		>>shop/domains/shop/scripts/hello.js
		` + commitAll + "\n"
	// harmedClients waits until the errors of a soak count, and then sends twelve requests to the canary.
	harmedClients = `kubectl port-forward pod/shop-1 8080 & sleep 31
		for _ in $(seq 12); do curl --silent --retry 20 --retry-connrefused --output /dev/null localhost:8080 || exit
			[ $(curl --silent --output /dev/null --write-out '%{http_code}' -H 'X-Order: 1' localhost:8080) = 500 ]
		done
		`
	doubtNumbers = "canary 12 (12 faults), old gateway 0 (0)"
)

func TestAnApprovalFailsOnADoubtUntilAPersonOverridesIt(t *testing.T) {
	t.Parallel()
	for _, override := range []string{"promote", "accept"} {
		t.Run(override, func(t *testing.T) {
			t.Parallel()
			r := newReader(shared.In(t, "pipeline-doubt-"+override))
			r.run(withApprovals + harmfulEdit + untilApproval + harmedClients)

			refusal := r.run(approve + " 2>&1 || [ $? = 1 ]")
			t.Log(refusal)
			require.Contains(t, refusal, doubtNumbers)
			commands := advisedCommands(refusal)
			require.Len(t, commands, 2)
			assert.Regexp(t, `rollout abort shop .*--revision=2`, commands[0])

			r.Says("dp/shop", "Reconciling", "True AwaitingPromotion", doubtNumbers)
			r.Becomes("dp/shop", `.status.canary.checks[?(@.name=="errors")].message`, doubtNumbers)
			r.Becomes("dp/shop", `.metadata.annotations.datapower\.ibm\.com/promote-revision`, "")
			waiting := r.run("shop/deploy.sh 2>&1 && exit 1 || [ $? = 3 ]; kubectl datapower status shop")
			t.Log(waiting)
			assert.NotContains(t, waiting, "--promote")
			assert.NotContains(t, r.Kubectl("get", "dp,dpr,events", "--output=yaml"), "hush")

			if override == "accept" {
				commands[1] = "kubectl datapower rollout accept shop --yes"
			}
			t.Log(r.run(commands[1]))
			r.Becomes("dp/shop", ".status.rolloutState", "Stable")
			r.run(approve)
		})
	}
}
