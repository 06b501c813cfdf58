// SPDX-License-Identifier: Apache-2.0

package commonmeta

import (
	"fmt"
	"maps"
	"regexp"
	"slices"
	"strings"

	"k8s.io/apimachinery/pkg/util/validation"
	"k8s.io/apimachinery/pkg/util/validation/field"

	"github.com/datapower-operator/datapower-operator/api/datapower/v1beta3"
)

// TrackingKeys has one regular expression on each line for the keys by which deployment tools track their objects.
// A test compares the list with _tracking.tpl of the chart.
const TrackingKeys = `applyset\.kubernetes\.io/.+
kubectl\.kubernetes\.io/last-applied-configuration
argocd\.argoproj\.io/(instance|tracking-id|installation-id)
(kustomize|helm)\.toolkit\.fluxcd\.io/(name|namespace|checksum)
(resourceset\.)?fluxcd\.controlplane\.io/(name|namespace)
fluxcd\.io/sync-(gc-mark|checksum)
meta\.helm\.sh/release-(name|namespace)
kapp\.k14s\.io/(app|association|identity|original|original-diff-md5)
config\.k8s\.io/owning-inventory
(configmanagement|configsync)\.gke\.io/.+
objectset\.rio\.cattle\.io/.+
olm\.(managed|owner|owner\.kind|owner\.namespace)
kluctl\.io/discriminator
qbec\.io/(application|environment|tag|component)
skaffold\.dev/run-id
tanka\.dev/environment`

// maxAnnotations bounds the keys and values of the annotations, in bytes. The rollout record holds several copies, and
// a DataPowerRollout needs most of Kubernetes' 256 KiB for the spec.
const maxAnnotations = 16 << 10

var (
	operatorKeys = regexp.MustCompile(`^(datapower\.ibm\.com|helm\.sdk\.operatorframework\.io)/`)
	trackingKeys = regexp.MustCompile("^(" + strings.ReplaceAll(TrackingKeys, "\n", "|") + ")$")
)

const (
	invalidKey = "must be a key such as team or example.com/team, with at most 63 letters, digits, '-', '_' or '.' " +
		"after the prefix"
	invalidLabel = "must have at most 63 letters, digits, '-', '_' or '.', and begin and end with a letter or digit"
	operatorKey  = "the keys with this prefix belong to the operator: choose another key"
	trackingKey  = "a deployment tool would take the objects for its own, and prune them: remove this key"
	helmKey      = "the annotations with this prefix are instructions for Helm: remove this key"
	helmOwner    = "the value helm marks a Secret as a Helm release: choose another value"
)

// Validate returns the errors of spec.commonMetadata, which may be nil. The errors contain keys, but no values.
func Validate(spec *v1beta3.CommonMetadata) field.ErrorList {
	if spec == nil {
		return nil
	}
	root := field.NewPath("spec", "commonMetadata")
	errs := slices.Concat(
		validateAll(root.Child("labels"), spec.Labels, labelProblem),
		validateAll(root.Child("annotations"), spec.Annotations, annotationProblem))
	size := 0
	for key, value := range spec.Annotations {
		size += len(key) + len(value)
	}
	if size > maxAnnotations {
		errs = append(errs, field.Invalid(root.Child("annotations"), field.OmitValueType{},
			fmt.Sprintf("must have at most %d bytes in total: shorten the values", maxAnnotations)))
	}
	return errs
}

func validateAll(
	path *field.Path, entries map[string]string, problemOf func(key, value string) string,
) (errs field.ErrorList) {
	for _, key := range slices.Sorted(maps.Keys(entries)) {
		if problem := problemOf(key, entries[key]); problem != "" {
			errs = append(errs, field.Invalid(path.Key(key), field.OmitValueType{}, problem))
		}
	}
	return errs
}

func keyProblem(key string) string {
	switch {
	case len(validation.IsQualifiedName(key)) > 0:
		return invalidKey
	case operatorKeys.MatchString(key):
		return operatorKey
	case trackingKeys.MatchString(key):
		return trackingKey
	}
	return ""
}

func labelProblem(key, value string) string {
	switch {
	case len(validation.IsValidLabelValue(value)) > 0:
		return invalidLabel
	case key == "owner" && value == "helm":
		return helmOwner
	}
	return keyProblem(key)
}

func annotationProblem(key, _ string) string {
	if strings.HasPrefix(key, "helm.sh/") {
		return helmKey
	}
	return keyProblem(key)
}
