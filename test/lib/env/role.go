// SPDX-License-Identifier: Apache-2.0

package env

import (
	"bufio"
	"bytes"
	"encoding/json"
	"os"
	"slices"
	"strings"

	"github.com/stretchr/testify/require"
	authorizationv1 "k8s.io/api/authorization/v1"
	rbacv1 "k8s.io/api/rbac/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/runtime"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/datapower-operator/datapower-operator/api/datapower"
)

// Operator is the default user of the operator's programs.
const Operator = "operator"

// operatorGroupPrefix is followed by the operator's namespace in the name of the group that has the shipped roles.
const operatorGroupPrefix = "operators-in-"

// namespace returns the namespace in which the program believes that it is installed.
func (c Command) namespace() string {
	for _, variable := range slices.Backward(c.Env) {
		if namespace, found := strings.CutPrefix(variable, "POD_NAMESPACE="); found {
			return namespace
		}
	}
	return datapower.DefaultOperatorNamespace
}

// operatorGroup returns a group that has the roles of config/rbac for an operator in a namespace.
func (e *Env) operatorGroup(namespace string) string {
	e.Helper()
	group := operatorGroupPrefix + namespace
	if _, done := e.groups.Load(group); done {
		return group
	}
	e.At(namespace).createNamespace()
	for _, file := range []string{"role-own.yaml", "role-cluster.yaml", "role.yaml"} {
		text, err := os.ReadFile(File(e, "config", "rbac", file))
		require.NoError(e, err)
		e.Grant(rbacv1.Subject{Kind: rbacv1.GroupKind, Name: group},
			strings.ReplaceAll(string(text), datapower.DefaultOperatorNamespace, namespace))
	}
	e.groups.Store(group, nil)
	return group
}

// Grant gives a user or a group the Role or ClusterRole of a manifest, and waits until the API server applies the role.
func (e *Env) Grant(subject rbacv1.Subject, manifest string) {
	e.Helper()
	role := Objects(e, manifest)[0]
	role.SetName(subject.Name + "." + role.GetName()) // Some tests create roles with the shipped names.
	metadata := metav1.ObjectMeta{Name: role.GetName(), Namespace: role.GetNamespace()}
	reference, subjects := rbacv1.RoleRef{Kind: role.GetKind(), Name: role.GetName()}, []rbacv1.Subject{subject}
	var binding client.Object = &rbacv1.ClusterRoleBinding{ObjectMeta: metadata, RoleRef: reference, Subjects: subjects}
	if role.GetKind() == "Role" {
		binding = &rbacv1.RoleBinding{ObjectMeta: metadata, RoleRef: reference, Subjects: subjects}
	}
	for _, object := range []client.Object{role, binding} {
		require.NoError(e, client.IgnoreAlreadyExists(e.Kube.Create(e.Context(), object)))
	}

	var typed rbacv1.Role
	require.NoError(e, runtime.DefaultUnstructuredConverter.FromUnstructured(role.Object, &typed))
	rule := typed.Rules[0]
	e.Eventually(subject.Name+" has its role", func() bool {
		review := &authorizationv1.SubjectAccessReview{Spec: authorizationv1.SubjectAccessReviewSpec{
			User: subject.Name, Groups: []string{subject.Name},
			ResourceAttributes: &authorizationv1.ResourceAttributes{
				Namespace: typed.Namespace, Group: rule.APIGroups[0], Resource: rule.Resources[0], Verb: rule.Verbs[0],
			},
		}}
		require.NoError(e, e.Kube.Create(e.Context(), review))
		return review.Status.Allowed
	})
}

// deniedRequests returns the requests in the audit log that the shipped roles did not allow. Unlike a program's log,
// the audit log also has the denials that the program tolerates in silence.
func (e *Env) deniedRequests() []string {
	e.Helper()
	log, err := os.Open(e.Cluster.AuditLogPath())
	require.NoError(e, err)
	defer log.Close()
	var denied []string
	lines := bufio.NewScanner(log)
	lines.Buffer(nil, 16<<20)
	for lines.Scan() {
		line := lines.Bytes()
		isDenied := bytes.Contains(line, []byte(`"authorization.k8s.io/decision":"forbid"`))
		var request Request
		if isDenied && bytes.Contains(line, []byte(operatorGroupPrefix)) && json.Unmarshal(line, &request) == nil {
			denied = append(denied, request.String())
		}
	}
	require.NoError(e, lines.Err())
	slices.Sort(denied)
	return slices.Compact(denied)
}
