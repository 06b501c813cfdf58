// SPDX-License-Identifier: Apache-2.0

package rollout_test

import (
	"os"
	"path"
	"slices"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	rbacv1 "k8s.io/api/rbac/v1"
	"sigs.k8s.io/yaml"

	"github.com/datapower-operator/datapower-operator/test/env"
)

// staysWithinTheRole checks that the shipped role allows the operator's requests in the service's namespace since a
// mark. The operator of these tests has all permissions.
func (s *service) staysWithinTheRole(since int64) {
	s.Helper()
	text, err := os.ReadFile(env.File(s, "config", "rbac", "role.yaml"))
	require.NoError(s, err)
	var role rbacv1.ClusterRole
	require.NoError(s, yaml.Unmarshal(text, &role))
	for _, request := range s.Requests(operator, since) {
		object := request.ObjectRef
		allows := func(rule rbacv1.PolicyRule) bool {
			return slices.Contains(rule.APIGroups, object.APIGroup) && slices.Contains(rule.Verbs, request.Verb) &&
				slices.Contains(rule.Resources, path.Join(object.Resource, object.Subresource))
		}
		if object.Namespace == s.Namespace {
			assert.True(s, slices.ContainsFunc(role.Rules, allows), "config/rbac/role.yaml must allow %s", request)
		}
	}
}
