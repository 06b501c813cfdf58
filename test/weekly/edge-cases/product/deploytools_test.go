// SPDX-License-Identifier: Apache-2.0

//go:build slow

package product_test

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"

	"github.com/datapower-operator/datapower-operator/test/lib/env"
)

func TestADefaultMonitorIsGivenUpToADeploymentToolWithItsSettings(t *testing.T) {
	t.Parallel()
	const marks = `{.metadata.ownerReferences}{.metadata.labels.helm\.sdk\.operatorframework\.io/owner-uid}` +
		`{.metadata.annotations.helm\.sh/resource-policy}`
	const settings = "{.metadata.uid} {.spec.monitorGatewayPeering} {.spec.lifecycleDebounceMs}"
	for name, test := range map[string]struct {
		annotation string
		hibernates bool
	}{
		"argo":        {annotation: "argocd.argoproj.io/tracking-id"},
		"helm":        {annotation: "meta.helm.sh/release-name"},
		"hibernating": {annotation: "argocd.argoproj.io/tracking-id", hibernates: true},
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			s := shared.In(t, "claimed-monitor-"+name)
			s.Apply(env.Service("gw", "peering: [{name: sessions, domain: default}]"))
			s.Becomes("dpm/gw", ".spec.monitorGatewayPeering", "true")
			s.Says("dp/gw", "Deployed", "True")
			uid := s.Field("dpm/gw", ".metadata.uid")
			if test.hibernates {
				s.Kubectl("annotate", "dp/gw", "datapower.ibm.com/hibernate=true")
				s.Gone("sts/gw")
			}

			monitor := strings.Replace(env.Monitor("gw", "lifecycleDebounceMs: 2000"),
				"metadata:\n", "metadata:\n  annotations: {"+test.annotation+": shop}\n", 1)
			s.Apply(monitor, "--server-side", "--field-manager=tool", "--force-conflicts")
			s.Becomes("dpm/gw", marks, "")
			s.Patch("dp/gw", `{"metadata":{"annotations":{"datapower.ibm.com/hibernate":null}},"spec":{"replicas":2}}`)
			s.Says("dp/gw", "Deployed", "True")
			assert.Equal(t, uid+" true 2000", s.Field("dpm/gw", marks+settings))
			assert.NotContains(t, s.Helm("", "get", "manifest", "gw"), "kind: DataPowerMonitor")

			s.Delete("dpm/gw")
			s.Changes("dpm/gw", ".metadata.uid", uid)
			assert.NotEqual(t, "2000", s.Field("dpm/gw", ".spec.lifecycleDebounceMs"))
			assert.NotEmpty(t, s.Field("dpm/gw", marks))
		})
	}
}

func TestAMissingPullSecretOfTheStableRevisionCausesAWarning(t *testing.T) {
	t.Parallel()
	s := shared.In(t, "pull-secret")
	s.Kubectl("create", "secret", "generic", "pull-old")
	s.Apply(env.Service("gw", "imagePullSecrets: [pull-old]", "resources: {requests: {ephemeral-storage: 1Gi}}"))
	s.Ready("gw")
	s.Says("dp/gw", "Warning", "False")
	assert.Equal(t, "1Gi ", s.Field("pod/gw-0", "{.spec.containers[0].resources.requests.ephemeral-storage} "+
		"{.spec.containers[0].resources.limits.ephemeral-storage}"))

	s.Delete("secret/pull-old")
	s.Says("dp/gw", "Warning", "True", `pull Secret "pull-old" not found`)
	s.Kubectl("create", "secret", "generic", "pull-old")
	s.Says("dp/gw", "Warning", "False")

	// The change renames the Secret, and never becomes stable. Then the old Secret is pruned.
	s.Patch("dp/gw", `{"spec":{"imagePullSecrets":["pull-new"],"nodeSelector":{"no":"where"}}}`)
	s.Becomes("pod/gw-0", ".spec.imagePullSecrets[*].name", "pull-new")
	s.Delete("secret/pull-old")
	s.Says("dp/gw", "Warning", "True", `pull Secret "pull-old" not found`)
}
