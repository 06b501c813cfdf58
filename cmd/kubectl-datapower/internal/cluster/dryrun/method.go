// SPDX-License-Identifier: Apache-2.0

package dryrun

import (
	"cmp"
	"encoding/json"
	"slices"

	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/utils/ptr"

	"github.com/datapower-operator/datapower-operator/api/datapower"
)

// Strategy says how a tool finds the fields that a file no longer has.
type Strategy int

// The strategies.
const (
	// ClientSide compares the file with kubectl's annotation last-applied-configuration.
	ClientSide Strategy = iota
	// ServerSide leaves the comparison to the API server.
	ServerSide
	// OwnedFields compares the file with the fields of the field manager. It stands for tools such as Helm 3, which
	// keep the previous file elsewhere.
	OwnedFields
)

// These are the default field managers of kubectl apply.
const clientSideManager, serverSideManager = "kubectl-client-side-apply", "kubectl"

// operatorManagers apply parts of a default monitor, but never a user's file.
var operatorManagers = []string{datapower.HelmFieldManager, "datapower-parked-settings"}

// Method is how a file is applied. The zero value is a plain kubectl apply.
type Method struct {
	Strategy Strategy
	// Manager is the field manager. It is empty for kubectl's default.
	Manager string
}

// FieldManager returns the name with which the tool writes.
func (m Method) FieldManager() string {
	if m.Strategy == ServerSide {
		return cmp.Or(m.Manager, serverSideManager)
	}
	return cmp.Or(m.Manager, clientSideManager)
}

// Flags are those of kubectl apply. They override the method that an object shows.
type Flags struct {
	// ServerSide is nil unless the user has set the flag.
	ServerSide   *bool
	FieldManager string
}

func (f Flags) override(found Method) Method {
	switch {
	case f.ServerSide == nil:
		return Method{found.Strategy, cmp.Or(f.FieldManager, found.Manager)}
	case *f.ServerSide:
		return Method{ServerSide, f.FieldManager}
	}
	return Method{ClientSide, f.FieldManager}
}

// MethodOf returns how an object was deployed. live is nil for a new object. An input that shows no method gets the
// method ofService, which is nil for the service itself.
func MethodOf(live *unstructured.Unstructured, ofService *Method) Method {
	if live == nil {
		return ptr.Deref(ofService, Method{})
	}
	applier := deployerOf(live, metav1.ManagedFieldsOperationApply)
	updater := deployerOf(live, metav1.ManagedFieldsOperationUpdate)
	switch {
	case applier != "" && !hasReturnedToClientSide(live, applier):
		return Method{ServerSide, applier}
	case live.GetAnnotations()[corev1.LastAppliedConfigAnnotation] != "":
		return Method{ClientSide, annotationManager(live)}
	case ofService != nil:
		return *ofService
	}
	return Method{OwnedFields, updater}
}

// NeedsServerSide reports whether only a server-side apply can remove the fields that kubectl has set. A plain apply
// needs the annotation last-applied-configuration for that. live may be nil.
func NeedsServerSide(live *unstructured.Unstructured) bool {
	isByKubectl := MethodOf(live, nil) == Method{ServerSide, serverSideManager}
	return isByKubectl && live.GetAnnotations()[corev1.LastAppliedConfigAnnotation] == ""
}

// hasReturnedToClientSide reports whether a plain kubectl apply has followed kubectl's last server-side apply. The
// server-side manager then still owns each field whose value has not changed since.
func hasReturnedToClientSide(live *unstructured.Unstructured, applier string) bool {
	written := map[string]*metav1.Time{}
	for _, entry := range live.GetManagedFields() {
		if entry.Subresource == "" {
			written[entry.Manager] = entry.Time
		}
	}
	return applier == serverSideManager && written[applier].Before(written[annotationManager(live)])
}

// deployerOf returns the field manager that has last written the content of an object with an operation, or "".
func deployerOf(live *unstructured.Unstructured, operation metav1.ManagedFieldsOperationType) string {
	content := [][]string{{"f:spec"}, {"f:data"}, {"f:binaryData"}, {"f:stringData"}}
	if live.GetKind() == "DataPowerService" {
		// Every file has this field. A manager without it, such as an autoscaler, sets only single fields.
		content = [][]string{{"f:spec", "f:license", "f:accept"}}
	}
	entries := slices.DeleteFunc(live.GetManagedFields(), func(entry metav1.ManagedFieldsEntry) bool {
		hasContent := slices.ContainsFunc(content, func(path []string) bool { return owns(entry, path...) })
		return entry.Operation != operation || !hasContent || slices.Contains(operatorManagers, entry.Manager)
	})
	if len(entries) == 0 {
		return ""
	}
	return slices.MaxFunc(entries, func(a, b metav1.ManagedFieldsEntry) int {
		// An entry has no time if its manager has taken over the object without changing a value.
		now := metav1.Now()
		return ptr.Deref(a.Time, now).Compare(ptr.Deref(b.Time, now).Time)
	}).Manager
}

// annotationManager returns the field manager of the last client-side apply, or "".
func annotationManager(live *unstructured.Unstructured) string {
	for _, entry := range live.GetManagedFields() {
		hasAnnotation := owns(entry, "f:metadata", "f:annotations", "f:"+corev1.LastAppliedConfigAnnotation)
		if hasAnnotation && entry.Operation == metav1.ManagedFieldsOperationUpdate {
			return entry.Manager
		}
	}
	return ""
}

func owns(entry metav1.ManagedFieldsEntry, path ...string) bool {
	_, found, _ := unstructured.NestedFieldNoCopy(fieldsOf(entry), path...)
	return found
}

// fieldsOf returns the tree of an entry's fields, in which the name of each field has the prefix "f:".
func fieldsOf(entry metav1.ManagedFieldsEntry) (fields map[string]any) {
	if entry.FieldsV1 != nil && entry.Subresource == "" {
		_ = json.Unmarshal(entry.FieldsV1.GetRawBytes(), &fields) // The API server stores only valid entries.
	}
	return fields
}
