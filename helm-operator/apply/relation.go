// SPDX-License-Identifier: Apache-2.0

package apply

import (
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/types"

	"github.com/datapower-operator/datapower-operator/api/datapower"
)

// Relation says whose an object is, from the view of one custom resource.
type Relation int

const (
	// Foreign objects were created by a user, or have another controller.
	Foreign Relation = iota
	// Copy is a user's object that has the labels of an object with another name, whatever its owner reference says.
	Copy
	// Orphan is an object of the operator without a controller. It was restored from a backup, orphaned by `kubectl
	// delete --cascade=orphan`, or kept on purpose. It belongs to the resource that uses its name.
	Orphan
	// Ours is an object that the resource controls.
	Ours
)

// RelationOf returns whose an object is. owner is the UID of the custom resource.
func RelationOf(object metav1.Object, owner types.UID) Relation {
	controller := metav1.GetControllerOfNoCopy(object)
	switch {
	case IsCopy(object):
		return Copy
	case controller != nil && controller.UID == owner:
		return Ours
	case controller == nil && IsRendered(object):
		return Orphan
	}
	return Foreign
}

// IsRendered reports whether the operator has created an object for any resource.
func IsRendered(object metav1.Object) bool {
	return labelOf(object, OwnerUIDLabel) != "" && !IsCopy(object)
}

// IsCopy reports whether an object is a [Copy] for every resource.
func IsCopy(object metav1.Object) bool {
	hash := labelOf(object, NameHashLabel)
	return hash != "" && hash != datapower.ShortHash(object.GetName())
}

// labelOf does not copy the labels of an unstructured object, because each service asks about all budgets.
func labelOf(object metav1.Object, key string) string {
	if u, isUnstructured := object.(*unstructured.Unstructured); isUnstructured {
		value, _, _ := unstructured.NestedString(u.Object, "metadata", "labels", key)
		return value
	}
	return object.GetLabels()[key]
}
