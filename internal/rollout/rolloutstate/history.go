package rolloutstate

import (
	"cmp"
	"slices"
	"strconv"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/datapower-operator/datapower-operator/api/datapower"
	"github.com/datapower-operator/datapower-operator/api/datapower/v1beta1"
)

// Number returns the position of a rollout in the history of its service. It is 0 if the annotation is not a number.
func Number(rollout *v1beta1.DataPowerRollout) int64 {
	number, _ := strconv.ParseInt(rollout.Annotations[datapower.RevisionAnnotation], 10, 64)
	return number
}

// History returns the rollouts that a service controls, the newest first. It does not change its argument.
func History(service metav1.Object, all []v1beta1.DataPowerRollout) []v1beta1.DataPowerRollout {
	var owned []v1beta1.DataPowerRollout
	for i := range all {
		if metav1.IsControlledBy(&all[i], service) {
			owned = append(owned, all[i])
		}
	}
	slices.SortFunc(owned, NewestFirst)
	return owned
}

// NewestFirst compares two rollouts for sorting.
func NewestFirst(a, b v1beta1.DataPowerRollout) int {
	return cmp.Or(cmp.Compare(Number(&b), Number(&a)), cmp.Compare(a.Name, b.Name))
}
