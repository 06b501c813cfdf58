// SPDX-License-Identifier: Apache-2.0

package assembly

import (
	"fmt"
	"slices"
	"unicode/utf8"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/util/sets"
	"k8s.io/utils/ptr"

	"github.com/datapower-operator/datapower-operator/api/datapower/v1beta3"
	"github.com/datapower-operator/datapower-operator/internal/gatewayconfig"
	"github.com/datapower-operator/datapower-operator/internal/service/revision"
)

// maxVariableBytes is Linux's MAX_ARG_STRLEN without "=" and the final zero.
const maxVariableBytes = 128<<10 - 2

// copiesOf returns the data that the kubelet reads for variables and volumes, by their origin. An absent optional key
// or object stays absent for the life of the revision.
func copiesOf(in gatewayconfig.Input) map[revision.Ref]map[string][]byte {
	copies := map[revision.Ref]map[string][]byte{}
	for ref, keys := range revision.CopiedKeys(in.Spec) {
		copies[ref] = keys.Of(objectsOf(in, ref.Kind)[ref.Name])
	}
	return copies
}

func objectsOf(in gatewayconfig.Input, kind string) gatewayconfig.Objects {
	if kind == revision.Secret {
		return in.Secrets
	}
	return in.ConfigMaps
}

// unusableVariables describes the variables with which a container could not start.
func unusableVariables(in gatewayconfig.Input) (problems []string) {
	check := func(list string, env []corev1.EnvVar) {
		for _, variable := range sourcedVariables(env) {
			if problem := variable.problem(in, list); problem != "" {
				problems = append(problems, problem)
			}
		}
	}
	check("spec.env", in.Spec.Env)
	for i, container := range in.Spec.ExtraInitContainers {
		check(fmt.Sprintf("spec.extraInitContainers[%d].env", i), container.Env)
	}
	return problems
}

// sourcedVariable is a variable that has the field valueFrom.
type sourcedVariable struct {
	Index int
	Name  string
	From  *corev1.EnvVarSource
}

// sourcedVariables returns the variables of a container that a revision depends on. If several entries have the same
// name, only the last entry applies.
func sourcedVariables(env []corev1.EnvVar) (sourced []sourcedVariable) {
	seen := sets.New[string]()
	for i, variable := range slices.Backward(env) {
		if variable.ValueFrom != nil && !seen.Has(variable.Name) {
			sourced = append(sourced, sourcedVariable{i, variable.Name, variable.ValueFrom})
		}
		seen.Insert(variable.Name)
	}
	return sourced
}

// problem returns "" for a usable variable. list is the path of the variable's list.
func (v sourcedVariable) problem(in gatewayconfig.Input, list string) string {
	var ref v1beta3.Reference
	switch s, c := v.From.SecretKeyRef, v.From.ConfigMapKeyRef; {
	case s != nil:
		ref = v1beta3.Reference{Kind: revision.Secret, Name: s.Name, Key: s.Key}
		ref.Optional = ptr.Deref(s.Optional, false)
	case c != nil:
		ref = v1beta3.Reference{Kind: revision.ConfigMap, Name: c.Name, Key: c.Key}
		ref.Optional = ptr.Deref(c.Optional, false)
	default:
		return ""
	}
	ref.Path = fmt.Sprintf("%s[%d].valueFrom", list, v.Index)
	switch value, found := objectsOf(in, ref.Kind)[ref.Name][ref.Key]; {
	case !found && !ref.Optional:
		return missingKey(ref)
	case !isText(value):
		return fmt.Sprintf("%s %q, key %q: a variable must be UTF-8 without zero bytes; convert the value (%s)",
			ref.Kind, ref.Name, ref.Key, ref.Path)
	case len(v.Name)+len(value) > maxVariableBytes:
		return fmt.Sprintf("%s %q, key %q: Linux starts no program with a variable of 128 KiB or more; "+
			"make it a file of dpApp.local, certs or extraVolumes (%s)", ref.Kind, ref.Name, ref.Key, ref.Path)
	}
	return ""
}

func isText(data []byte) bool { return utf8.Valid(data) && !slices.Contains(data, 0) }
