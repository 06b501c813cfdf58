// SPDX-License-Identifier: Apache-2.0

package claims

import (
	"cmp"
	"encoding/json"
	"fmt"
	"slices"
	"strconv"
	"strings"

	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/util/validation"

	"github.com/datapower-operator/datapower-operator/api/datapower"
	"github.com/datapower-operator/datapower-operator/api/datapower/v1beta3"
	"github.com/datapower-operator/datapower-operator/helm-operator/kind"
	"github.com/datapower-operator/datapower-operator/internal/rollout/rolloutrecord"
	"github.com/datapower-operator/datapower-operator/internal/service/gatewaypod"
)

// Names has the claim templates that do not have their default names, by their paths in spec.storage. Such a name
// comes from another operator. It must stay, because the names of the PVCs follow from it.
type Names map[string]string

// Of returns the name of the claim template for a path.
func (n Names) Of(path string) string { return cmp.Or(n[path], datapower.VolumeName(path)) }

// Lister returns the PVCs of a namespace.
type Lister func() ([]metav1.PartialObjectMetadata, error)

// NamesOf names the claim template of each path: as the recorded StatefulSet does, else as a PVC with the path's
// [datapower.StorageLabel] does, and else by default. It calls list only if the record lacks a path. If marked PVCs
// contradict each other, it returns a *kind.BlockedError together with the names.
func NamesOf(service string, paths []string, record rolloutrecord.Record, list Lister) (Names, error) {
	if len(paths) == 0 {
		return nil, nil
	}
	recorded := recordedNames(record)
	var claims []metav1.PartialObjectMetadata
	var err error
	if slices.ContainsFunc(paths, func(path string) bool { return recorded[path] == "" }) {
		claims, err = list()
	}
	names := Names{}
	for _, path := range paths {
		name := recorded[path]
		if name == "" {
			var contradiction error
			name, contradiction = markedName(service, path, claims)
			err = cmp.Or(err, contradiction)
		}
		if name != "" && name != datapower.VolumeName(path) {
			names[path] = name
		}
	}
	return names, err
}

// PersistentPaths returns the paths of the persistent entries of a spec.
func PersistentPaths(spec *v1beta3.DataPowerServiceSpec) (paths []string) {
	for _, storage := range spec.Storage {
		if storage.Type == v1beta3.StorageTypePersistent {
			paths = append(paths, storage.Path)
		}
	}
	return paths
}

// recordedNames returns the claim templates of the recorded StatefulSet, by the paths at which the gateway mounts them.
func recordedNames(record rolloutrecord.Record) map[string]string {
	var set appsv1.StatefulSet
	pod, err := record.Desired.PodTemplate()
	if err != nil || json.Unmarshal(record.StatefulSet, &set) != nil {
		return nil // Nothing has been recorded yet.
	}
	names := map[string]string{}
	for _, mount := range gatewaypod.ContainerSpec(pod.Spec).VolumeMounts {
		isMounted := func(claim corev1.PersistentVolumeClaim) bool { return claim.Name == mount.Name }
		if slices.ContainsFunc(set.Spec.VolumeClaimTemplates, isMounted) && isVolumeName(mount.Name) {
			names[mount.MountPath] = mount.Name
		}
	}
	return names
}

// markedName returns the template of the PVCs that are marked for a path, or "".
func markedName(service, path string, claims []metav1.PartialObjectMetadata) (name string, _ error) {
	mark := datapower.StorageMark(service, path)
	for _, claim := range claims {
		template := TemplateOf(claim.Name, service)
		if claim.Labels[datapower.StorageLabel] != mark || !isVolumeName(template) {
			continue
		}
		if name != "" && name != template {
			const contradiction = "the PVCs %[1]s-%[2]s-* and %[3]s-%[2]s-* are both marked for the path %[4]q. " +
				"For each PVC that does not have the service's data, run: kubectl label -n %[5]s pvc/NAME %[6]s-"
			message := fmt.Sprintf(contradiction, min(name, template), service, max(name, template), path,
				claim.Namespace, datapower.StorageLabel)
			return name, &kind.BlockedError{Reason: datapower.ReasonReferenceUnusable, Message: message, Waits: true}
		}
		name = template
	}
	return name, nil
}

// isVolumeName checks a name, because tenants can write PVCs and the record.
func isVolumeName(name string) bool { return len(validation.IsDNS1123Label(name)) == 0 }

// TemplateOf returns the template of a claim whose name is <template>-<service>-<ordinal>, and "" for other names.
// Kubernetes also finds claims by name.
func TemplateOf(claim, service string) string {
	rest, ordinal, _ := strings.CutLast(claim, "-")
	n, err := strconv.ParseUint(ordinal, 10, 31)
	template, isOfService := strings.CutSuffix(rest, "-"+service)
	if err != nil || strconv.FormatUint(n, 10) != ordinal || !isOfService {
		return ""
	}
	return template
}

// markedService returns the service that the [datapower.StorageLabel] of a claim names, or "".
func markedService(claim metav1.Object) string {
	service, _, _ := strings.Cut(claim.GetLabels()[datapower.StorageLabel], ".")
	return service
}
