// SPDX-License-Identifier: Apache-2.0

//go:build slow

package histories_test

import (
	"maps"
	"slices"
	"strings"

	"github.com/stretchr/testify/require"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/yaml"

	"github.com/datapower-operator/datapower-operator/test/lib/env"
	"github.com/datapower-operator/datapower-operator/test/lib/histories"
)

// fieldAnnotation and the name of a field make a pod annotation. An example that replaces the pods sets it in the same
// edit, so a pod shows which examples it has.
const fieldAnnotation = "field.example.com/"

// changeField carries out the example of a field.
func (r *run) changeField(field string) {
	example, before := histories.Examples[field], r.There("dp/gw")
	if slices.Contains(changedFields(r.service().Spec.Annotations), field) {
		return
	}
	for _, object := range env.Objects(r, example.Needs) {
		object.SetNamespace(r.Namespace)
		require.NoError(r, client.IgnoreAlreadyExists(r.Kube.Create(r.Context(), object)))
	}
	var value, with any
	require.NoError(r, yaml.Unmarshal([]byte(example.With), &with), "the example of %s", field)
	require.NoError(r, yaml.Unmarshal([]byte(example.Value), &value), "the example of %s", field)
	service := before.DeepCopy()
	merge(service.Object["spec"], map[string]any{field: value})
	merge(service.Object["spec"], with)
	if !example.KeepsPods {
		merge(service.Object["spec"], map[string]any{"annotations": map[string]any{fieldAnnotation + field: "changed"}})
	}
	err := r.Kube.Patch(r.Context(), service, client.MergeFrom(before))
	if !example.Immutable || !apierrors.IsInvalid(err) {
		require.NoError(r, err, "the example of %s", field)
	}
}

// merge puts a value into another one, and returns the result. It changes maps in place, and appends new list entries.
func merge(into, value any) any {
	switch value := value.(type) {
	case map[string]any:
		fields, _ := into.(map[string]any)
		if fields == nil {
			return value
		}
		for name, field := range value {
			fields[name] = merge(fields[name], field)
		}
		return fields
	case []any:
		list, _ := into.([]any)
		for _, entry := range value {
			if !slices.ContainsFunc(list, func(present any) bool { return toJSON(present) == toJSON(entry) }) {
				list = append(list, entry)
			}
		}
		return list
	}
	return value
}

// changedFields returns the fields whose examples the annotations of a pod show.
func changedFields(annotations map[string]string) (fields []string) {
	for _, name := range slices.Sorted(maps.Keys(annotations)) {
		if field, found := strings.CutPrefix(name, fieldAnnotation); found {
			fields = append(fields, field)
		}
	}
	return fields
}

// pullSecretOf returns the pull Secret that a pod needs if it has the examples of some fields.
func pullSecretOf(fields []string) string {
	switch {
	case slices.Contains(fields, "imagePullSecrets"):
		return histories.SpecPullSecret
	case slices.Contains(fields, "serviceAccountName"):
		return histories.AccountPullSecret
	}
	return histories.DefaultPullSecret
}
