// SPDX-License-Identifier: Apache-2.0

package dryrun

import (
	"errors"
	"fmt"
	"maps"
	"slices"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/util/validation"

	"github.com/datapower-operator/datapower-operator/cmd/kubectl-datapower/internal/project/manifest"
)

// CheckLocally checks the keys and the size of a ConfigMap or Secret for which no dry run is possible.
func (a Applier) CheckLocally(file *unstructured.Unstructured, ofService Method) error {
	data, err := manifest.Data(file)
	if err != nil {
		return err
	}
	var problems []error
	size := 0
	for _, key := range slices.Sorted(maps.Keys(data)) {
		size += len(data[key])
		for _, reason := range validation.IsConfigMapKey(key) {
			problems = append(problems, fmt.Errorf("data[%s]: %s", key, reason))
		}
	}
	if size > corev1.MaxSecretSize {
		problems = append(problems, errors.New("the data is larger than 1 MiB: split the object"))
	} else if a.Flags.override(ofService).Strategy == ClientSide && exceedsAnnotation(file) {
		problems = append(problems, errors.New(useServerSide))
	}
	if len(problems) > 0 {
		return fmt.Errorf("%s %s: %w", file.GetKind(), file.GetName(), errors.Join(problems...))
	}
	return nil
}
