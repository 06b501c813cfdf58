// SPDX-License-Identifier: Apache-2.0

//go:build slow

package rollout_test

import (
	"fmt"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"

	"github.com/datapower-operator/datapower-operator/test/lib/env"
	"github.com/datapower-operator/datapower-operator/test/lib/rollouttest"
)

func TestAnErrorThatHoldsUpARolloutIsInTheStatusUntilItEnds(t *testing.T) {
	t.Parallel()
	for resource, operation := range map[string]string{"pods": "DELETE", "datapowerrollouts": "CREATE"} {
		t.Run(resource, func(t *testing.T) {
			s := shared.Start(t, "frozen-"+resource, rollouttest.QuickGate, "replicas: 2")
			s.Becomes("dpr/"+s.Field("statefulset/gw", rollouttest.UpdateRevision), ".status.workComplete", "true")
			s.Apply(fmt.Sprintf(rollouttest.DenyOperator, s.Namespace, operation, resource))
			awaitFrozen(s, resource)
			next := s.Change("dp/gw", rollouttest.NewEnv)
			failing := []string{"dpm/gw", "dp/gw"}
			if resource == "pods" {
				failing = append(failing, "dpr/"+next)
			}
			for _, object := range failing {
				s.Says(object, "Stalled", "True ClusterError", "the site is frozen")
			}
			assert.Contains(t, s.Plugin("status gw", 1), "the site is frozen")

			s.Kubectl("delete", "validatingadmissionpolicybinding", s.Namespace)
			s.Runs(next)
			for _, object := range failing {
				s.Becomes(object, `{.status.conditions[?(@.reason=="ClusterError")].type}`, "")
			}
			s.Plugin("status gw --timeout 1m", 0)
		})
	}
}

// awaitFrozen waits until the API server has loaded [rollouttest.DenyOperator] for pods or for DataPowerRollouts.
func awaitFrozen(s *rollouttest.Service, resource string) {
	s.Helper()
	probe, input := []string{"delete", "pod/gw-0"}, ""
	if resource != "pods" {
		probe, input = []string{"create", "--filename=-"}, s.Kubectl("get", "dpr/"+s.Desired(), "--output=yaml")
	}
	probe = append(probe, "--dry-run=server", "--as="+env.Operator, "--as-group=system:masters")
	s.Eventually("the policy is in force", func() bool {
		_, err := s.TryKubectl(input, probe...)
		return err != nil && strings.Contains(err.Error(), "the site is frozen")
	})
}
