// SPDX-License-Identifier: Apache-2.0

package forecast

import (
	"cmp"
	"encoding/json"
	"fmt"
	"maps"
	"regexp"
	"slices"
	"strings"

	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/api/equality"

	"github.com/datapower-operator/datapower-operator/api/datapower"
)

// livenessOverride is the annotation without which IBM's operator overwrites spec.livenessProbe (IBM DataPower Operator
// 1.11, "livenessProbe").
const livenessOverride = datapower.Group + "/liveness-override"

// meteringKey matches the annotations that IBM's License Service reads.
var meteringKey = regexp.MustCompile(`^(product|cloudpak)`)

// isForeign reports whether another operator has created the StatefulSet.
func (f Facts) isForeign() bool {
	set := f.Staged.Set
	return set != nil && set.Spec.Selector != nil && set.Spec.Selector.MatchLabels[datapower.ServiceLabel] == ""
}

// lossesOfMove compares the StatefulSet of another operator with the rendered one.
func (f Facts) lossesOfMove() (notes []string) {
	old, rendered := f.Staged.Set, appsv1.StatefulSet{}
	template, err := f.Staged.Record.Desired.PodTemplate()
	if err = cmp.Or(err, json.Unmarshal(f.Staged.Record.StatefulSet, &rendered)); err != nil {
		return []string{"the StatefulSets were not compared: " + err.Error()}
	}
	for _, claim := range old.Spec.VolumeClaimTemplates {
		hasName := func(other corev1.PersistentVolumeClaim) bool { return other.Name == claim.Name }
		if !slices.ContainsFunc(rendered.Spec.VolumeClaimTemplates, hasName) {
			notes = append(notes, fmt.Sprintf("the new pods would not find the PVCs %s-%s-*", claim.Name, old.Name))
		}
	}
	lost := slices.DeleteFunc(slices.Sorted(maps.Keys(old.Spec.Template.Annotations)), func(key string) bool {
		return !meteringKey.MatchString(key) || template.Annotations[key] != ""
	})
	if len(lost) > 0 {
		notes = append(notes, "the new pods would lose the metering annotations "+strings.Join(lost, ", "))
	}
	probe := f.Service.Spec.LivenessProbe
	hasProbe := func(c corev1.Container) bool { return equality.Semantic.DeepDerivative(probe, c.LivenessProbe) }
	wasOverwritten := probe != nil && f.Service.Annotations[livenessOverride] != "true"
	if wasOverwritten && !slices.ContainsFunc(old.Spec.Template.Spec.Containers, hasProbe) {
		notes = append(notes, "spec.livenessProbe would newly take effect")
	}
	return notes
}
