// SPDX-License-Identifier: Apache-2.0

package guides

import (
	"maps"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	rbacv1 "k8s.io/api/rbac/v1"
	"sigs.k8s.io/yaml"
)

// describedPermissions has the words with which SECURITY.md describes each cluster-wide permission. A key has the verbs
// and the resource of a rule, and says whether the rule is limited to some names.
var describedPermissions = map[string]string{
	"create mutatingwebhookconfigurations":                           "create any mutating or validating webhook",
	"create validatingwebhookconfigurations":                         "create any mutating or validating webhook",
	"delete,list,update,watch named mutatingwebhookconfigurations":   "change or delete the operator's own",
	"delete,list,update,watch named validatingwebhookconfigurations": "change or delete the operator's own",

	"create clusterroles":                                "create any ClusterRole",
	"create clusterrolebindings":                         "create any ClusterRole and ClusterRoleBinding",
	"delete,list,update,watch named clusterroles":        "change or delete those named",
	"delete,list,update,watch named clusterrolebindings": "change or delete those named",

	"patch named customresourcedefinitions":        "patch the CRD of DataPowerServices",
	"patch named customresourcedefinitions/status": "patch the CRD of DataPowerServices and its status",
	"list datapowerservices":                       "list all DataPowerServices",
	"patch datapowerservices/status":               "patch their status",

	"delete,list,watch named deployments":     "delete the conversion webhook's Deployment",
	"delete,list,watch named services":        "Deployment, Service, ServiceAccount",
	"delete,list,watch named serviceaccounts": "Deployment, Service, ServiceAccount",
	"delete named secrets":                    "two Secrets, by name",

	"list,watch customresourcedefinitions": "list and watch CRDs",
	"list,watch apiservices":               "list and watch CRDs and APIServices",
	"list,watch named deployments":         "read the Deployments",
	"list,watch named serviceaccounts":     "ServiceAccounts and roles of operators",
	"get named clusterroles":               "ServiceAccounts and roles of operators",

	"create tokenreviews":         "create TokenReviews",
	"create subjectaccessreviews": "create TokenReviews and SubjectAccessReviews",
	"create,patch events":         "create and patch events",
}

// describedPermissionsOfOLM has the permissions that only the bundle grants.
var describedPermissionsOfOLM = map[string]string{
	"delete,list,update,watch mutatingwebhookconfigurations":   "configurations of other programs",
	"delete,list,update,watch validatingwebhookconfigurations": "configurations of other programs",
	"list clusterroles": "list all ClusterRoles",
}

func TestTheSecurityPageDescribesEachClusterWidePermission(t *testing.T) {
	const advice = "describe each cluster-wide permission in SECURITY.md, and then update this test"
	var role rbacv1.ClusterRole
	require.NoError(t, yaml.Unmarshal([]byte(read(t, filepath.Join(root, "config/rbac/role-cluster.yaml"))), &role))
	assert.ElementsMatch(t, slices.Collect(maps.Keys(describedPermissions)), permissionsOf(role.Rules), advice)

	all := maps.Clone(describedPermissions)
	maps.Copy(all, describedPermissionsOfOLM)
	assert.Subset(t, slices.Collect(maps.Keys(all)), permissionsOf(clusterRulesOfBundle(t)), advice)

	_, section, _ := strings.Cut(read(t, filepath.Join(root, "SECURITY.md")), "\n### Cluster-wide permissions\n")
	section, _, _ = strings.Cut(section, "\n## ")
	section = strings.ReplaceAll(section, "\n", " ")
	for permission, words := range all {
		assert.Contains(t, section, words, permission)
	}
}

func clusterRulesOfBundle(t *testing.T) (rules []rbacv1.PolicyRule) {
	t.Helper()
	var csv struct {
		Spec struct {
			Install struct {
				Spec struct {
					ClusterPermissions []struct{ Rules []rbacv1.PolicyRule }
				}
			}
		}
	}
	text := read(t, filepath.Join(root, "bundle/manifests/datapower-operator.clusterserviceversion.yaml"))
	require.NoError(t, yaml.Unmarshal([]byte(text), &csv))
	for _, account := range csv.Spec.Install.Spec.ClusterPermissions {
		rules = append(rules, account.Rules...)
	}
	require.NotEmpty(t, rules)
	return rules
}

// permissionsOf returns a key of describedPermissions for each resource of the rules.
func permissionsOf(rules []rbacv1.PolicyRule) (permissions []string) {
	for _, rule := range rules {
		prefix := strings.Join(rule.Verbs, ",") + " "
		if len(rule.ResourceNames) > 0 {
			prefix += "named "
		}
		for _, resource := range rule.Resources {
			permissions = append(permissions, prefix+resource)
		}
	}
	return permissions
}
