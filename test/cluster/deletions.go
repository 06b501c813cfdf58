// SPDX-License-Identifier: Apache-2.0

package cluster

import (
	"context"
	"fmt"

	admissionv1 "k8s.io/api/admissionregistration/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
)

// restrictNodeDeletions lets the simulated nodes delete only terminating pods. Unlike a kubelet, kwok deletes a pod by
// name and without its UID, sometimes twice. The second request could delete the StatefulSet's next pod of that name.
func (c *Cluster) restrictNodeDeletions(ctx context.Context) error {
	meta := metav1.ObjectMeta{Name: "simulated-nodes"}
	deletions := admissionv1.RuleWithOperations{
		Operations: []admissionv1.OperationType{admissionv1.Delete},
		Rule:       admissionv1.Rule{APIGroups: []string{""}, APIVersions: []string{"v1"}, Resources: []string{"pods"}},
	}
	policy := &admissionv1.ValidatingAdmissionPolicy{ObjectMeta: meta, Spec: admissionv1.ValidatingAdmissionPolicySpec{
		MatchConstraints: &admissionv1.MatchResources{
			ResourceRules: []admissionv1.NamedRuleWithOperations{{RuleWithOperations: deletions}},
		},
		Validations: []admissionv1.Validation{{
			Expression: "has(oldObject.metadata.deletionTimestamp) || request.userInfo.username != '" + kwok + "'",
			Message:    "a simulated node may delete only a terminating pod",
		}},
	}}
	binding := &admissionv1.ValidatingAdmissionPolicyBinding{
		ObjectMeta: meta,
		Spec: admissionv1.ValidatingAdmissionPolicyBindingSpec{
			PolicyName: meta.Name, ValidationActions: []admissionv1.ValidationAction{admissionv1.Deny},
		},
	}
	admission, options := c.client.AdmissionregistrationV1(), metav1.CreateOptions{}
	if _, err := admission.ValidatingAdmissionPolicies().Create(ctx, policy, options); err != nil {
		return fmt.Errorf("create the admission policy of the simulated nodes: %w", err)
	}
	if _, err := admission.ValidatingAdmissionPolicyBindings().Create(ctx, binding, options); err != nil {
		return fmt.Errorf("bind the admission policy of the simulated nodes: %w", err)
	}
	return nil
}
