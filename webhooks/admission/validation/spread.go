// SPDX-License-Identifier: Apache-2.0

package validation

import (
	"slices"

	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	metavalidation "k8s.io/apimachinery/pkg/apis/meta/v1/validation"
	"k8s.io/apimachinery/pkg/util/validation/field"
)

// spreadConstraints validates the requirements of Kubernetes for a pod template and for a new pod.
func (f *findings) spreadConstraints(constraints []corev1.TopologySpreadConstraint, path *field.Path) {
	for i, c := range constraints {
		at := path.Index(i)
		atLeast(f, at.Child("maxSkew"), &c.MaxSkew, 1)
		if c.TopologyKey == "" {
			f.required(at.Child("topologyKey"), "set a node label, for example topology.kubernetes.io/zone")
		}
		f.qualifiedName(at.Child("topologyKey"), c.TopologyKey)
		if c.WhenUnsatisfiable != corev1.DoNotSchedule && c.WhenUnsatisfiable != corev1.ScheduleAnyway {
			f.invalid(at.Child("whenUnsatisfiable"), "must be DoNotSchedule or ScheduleAnyway")
		}
		isSame := func(other corev1.TopologySpreadConstraint) bool {
			return other.TopologyKey == c.TopologyKey && other.WhenUnsatisfiable == c.WhenUnsatisfiable
		}
		if slices.ContainsFunc(constraints[:i], isSame) {
			f.invalid(at, "must differ from the other constraints in topologyKey or whenUnsatisfiable")
		}
		atLeast(f, at.Child("minDomains"), c.MinDomains, 1)
		if c.MinDomains != nil && c.WhenUnsatisfiable != corev1.DoNotSchedule {
			f.forbidden(at.Child("minDomains"), "needs whenUnsatisfiable: DoNotSchedule")
		}
		f.inclusionPolicy(at.Child("nodeAffinityPolicy"), c.NodeAffinityPolicy)
		f.inclusionPolicy(at.Child("nodeTaintsPolicy"), c.NodeTaintsPolicy)
		f.labelSelector(at.Child("labelSelector"), c.LabelSelector)
		f.matchLabelKeys(at.Child("matchLabelKeys"), c.MatchLabelKeys, orEmpty(c.LabelSelector))
	}
}

func (f *findings) inclusionPolicy(path *field.Path, policy *corev1.NodeInclusionPolicy) {
	if policy != nil && *policy != corev1.NodeInclusionPolicyHonor && *policy != corev1.NodeInclusionPolicyIgnore {
		f.invalid(path, "must be Honor or Ignore")
	}
}

// labelSelector adds the errors of Kubernetes' own validation, without their values.
func (f *findings) labelSelector(path *field.Path, selector *metav1.LabelSelector) {
	options := metavalidation.LabelSelectorValidationOptions{}
	for _, err := range metavalidation.ValidateLabelSelector(selector, options, path) {
		err.BadValue = omitted
		f.errors = append(f.errors, err)
	}
}

// matchLabelKeys refuses a key that is used twice. Since Kubernetes 1.34, the API server accepts such a pod template,
// and then refuses its pods.
func (f *findings) matchLabelKeys(path *field.Path, keys []string, selector metav1.LabelSelector) {
	for i, key := range keys {
		if key == "" {
			f.required(path.Index(i), "name a label of the pods, for example controller-revision-hash")
		}
		f.qualifiedName(path.Index(i), key)
		_, isMatched := selector.MatchLabels[key]
		hasKey := func(r metav1.LabelSelectorRequirement) bool { return r.Key == key }
		if isMatched || slices.ContainsFunc(selector.MatchExpressions, hasKey) || slices.Contains(keys[:i], key) {
			f.invalid(path.Index(i), "must occur only once in labelSelector and matchLabelKeys together")
		}
	}
}
