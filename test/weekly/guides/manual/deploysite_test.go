// SPDX-License-Identifier: Apache-2.0

//go:build slow

package manual_test

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"

	"github.com/datapower-operator/datapower-operator/internal/config"
)

func TestThePipelineLintsWithTheChartValuesOfTheSite(t *testing.T) {
	t.Parallel()
	r := newReader(shared.In(t, "pipeline-site"))
	r.run(withoutGateways + "sed -i 's/^  version: .*/  version: approved/' shop/datapowerservice.yaml")
	assert.Regexp(t, "Error: the files did not pass$", r.refusal("shop/deploy.sh"))

	// The running operator lacks these values, so the command gets only as far as the webhook.
	r.Kubectl("create", "configmap", config.AcceptedValuesConfigMap,
		"--from-literal="+config.ServiceValuesKey+"=catalogue: {channels: {approved: {version: 10.6.0.11}}}")
	deploy := "shop/deploy.sh --operator-namespace " + r.Namespace
	assert.Contains(t, r.refusal(deploy), "Errors: 0, warnings: 0.\n[2/6] plan")
	assert.Contains(t, r.refusal(deploy+" --as=tenant"), "bind the Role datapower-operator-values-reader")
}

func TestADeploymentAndAnApprovalEndAtOnceWithoutGateways(t *testing.T) {
	t.Parallel()
	r := newReader(shared.In(t, "pipeline-stopped"))
	r.run(withApprovals)
	succeeds := func(command string) {
		assert.Contains(t, r.run(command+" --timeout=3m 2>&1"), "Not checked: no gateway has run this change.")
	}
	isRecorded := func() bool {
		return r.Field(shopRecord, ".data.commit") == strings.TrimSpace(r.run("git rev-parse HEAD"))
	}
	scripts := "configmap/" + r.Field("dp/shop", ".spec.domains[1].dpApp.local[0]")

	t.Log("The service is stopped while a change waits for its approval.")
	r.run(commitOn(1) + untilApproval + "kubectl annotate dp shop datapower.ibm.com/stop=true")
	succeeds(approve)
	assert.True(t, isRecorded())
	assert.Nil(t, r.Get(scripts))

	succeeds(commitOn(2) + "shop/deploy.sh")
	succeeds("sed -i 's/^  replicas: 1/  replicas: 0/' shop/datapowerservice.yaml\n" + commitOn(3) + "shop/deploy.sh")
	r.run("kubectl annotate dp shop datapower.ibm.com/stop-")
	succeeds(commitOn(4) + "shop/deploy.sh")
	assert.True(t, isRecorded())
	succeeds("kubectl datapower rollout status shop")

	t.Log("The change still needs its approval at the next start.")
	r.run("sed -i 's/^  replicas: 0/  replicas: 1/' shop/datapowerservice.yaml\n" + commitAll + "\n" + untilApproval)
}
