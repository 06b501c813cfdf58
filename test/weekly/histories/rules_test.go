// SPDX-License-Identifier: Apache-2.0

//go:build slow

package histories_test

import (
	"slices"
	"strings"

	"github.com/stretchr/testify/require"
	corev1 "k8s.io/api/core/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/datapower-operator/datapower-operator/api/datapower/v1beta3"
	"github.com/datapower-operator/datapower-operator/internal/rollout/rolloutrecord"
	"github.com/datapower-operator/datapower-operator/internal/rollout/rolloutstate"
	"github.com/datapower-operator/datapower-operator/internal/service/operating"
	"github.com/datapower-operator/datapower-operator/internal/service/revision"
)

// rulesOf returns the ignore-drift rules of a service.
func rulesOf(service *v1beta3.DataPowerService) []string {
	isComma := func(r rune) bool { return r == ',' }
	return strings.FieldsFunc(service.Annotations[operating.IgnoreDriftAnnotation], isComma)
}

func isPodRule(rule string) bool { return rule != replicasRule }

func (r *run) setRules(rules []string) {
	r.annotate(operating.IgnoreDriftAnnotation, strings.Join(rules, ","))
}

func (r *run) addRule(rule string) { r.setRules(append(rulesOf(r.service()), rule)) }

func (r *run) removePodRules() { r.setRules(slices.DeleteFunc(rulesOf(r.service()), isPodRule)) }

// podsWithOtherFiles returns the pods of a Stable service whose volumes differ from those of the recorded revision.
func (r *run) podsWithOtherFiles() (names []string) {
	service := r.service()
	if service.Status.RolloutState != string(rolloutstate.Stable) || r.history.Shape.Manual() {
		return nil
	}
	record, err := rolloutrecord.ReadRecord(r.Context(), r.Kube, client.ObjectKeyFromObject(service), "")
	require.NoError(r, client.IgnoreNotFound(err))
	if record.Stable == nil {
		return nil
	}
	template, err := record.Stable.PodTemplate()
	require.NoError(r, err)
	for _, pod := range r.pods.running {
		if !slices.Equal(mountedObjects(pod.Spec), mountedObjects(template.Spec)) {
			names = append(names, pod.Name)
		}
	}
	slices.Sort(names)
	return names
}

// mountedObjects returns the objects from which the gateway of a pod starts.
func mountedObjects(pod corev1.PodSpec) []revision.Ref {
	isOther := func(volume corev1.Volume) bool { return volume.Name != revision.Volume }
	return revision.NamedBy(nil, &corev1.PodSpec{Volumes: slices.DeleteFunc(slices.Clone(pod.Volumes), isOther)})
}
