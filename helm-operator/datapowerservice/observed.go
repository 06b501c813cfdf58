// SPDX-License-Identifier: Apache-2.0

package datapowerservice

import (
	"context"
	"strings"

	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"

	"github.com/datapower-operator/datapower-operator/api/datapower"
	"github.com/datapower-operator/datapower-operator/api/datapower/v1beta3"
	"github.com/datapower-operator/datapower-operator/helm-operator/datapowerservice/assembly"
	"github.com/datapower-operator/datapower-operator/helm-operator/kind"
	"github.com/datapower-operator/datapower-operator/internal/service/observed"
	"github.com/datapower-operator/datapower-operator/internal/service/operating"
)

// observedVersionsField is the name of [v1beta3.DataPowerServiceStatus.ObservedVersions] in JSON.
const observedVersionsField = "observedVersions"

// readVersions returns the versions of the inputs for the status. It runs before the content is read, so the status
// never names a version that is newer than the deployed content. It sends no request of its own.
func (r *operatorRun) readVersions(ctx context.Context) (observed.Versions, error) {
	versions := observed.Versions{}
	refs := v1beta3.References(r.service)
	for _, ref := range refs[:min(len(refs), observed.MaxInputs)] {
		input := observed.Input{Kind: ref.Kind, Name: ref.Name}
		version, err := input.Version(ctx, r.kind.cached, r.service.Namespace)
		if err != nil {
			return nil, err
		}
		versions[input.Key()] = version
	}
	generated := v1beta3.GeneratedSecrets(r.service)
	for _, secret := range generated[:min(len(generated), observed.MaxInputs-len(versions))] {
		input := observed.Input{Kind: v1beta3.KindSecret, Name: secret.Name}
		version, err := r.versionOfGenerated(ctx, input)
		if err != nil {
			return nil, err
		}
		versions[input.Key()] = version
	}
	versions.SetAnnotations(r.service.Annotations, operating.Keys...)
	return versions, nil
}

// versionOfGenerated also knows a Secret that this reconcile has created, and that the cache still lacks.
func (r *operatorRun) versionOfGenerated(ctx context.Context, secret observed.Input) (string, error) {
	version, err := secret.Version(ctx, r.kind.cached, r.service.Namespace)
	if err != nil || version != "" {
		return version, err
	}
	content, err := r.cluster.Content(ctx, assembly.Reference(secret.Kind, secret.Name), r.service.Namespace)
	if content == nil {
		return "", err
	}
	_, version, _ = strings.Cut(content.Version, "/") // The UID precedes the resourceVersion.
	return version, nil
}

// Report adds the versions of the inputs if this reconcile has applied the inputs. Otherwise the status keeps its
// earlier versions.
func (r *operatorRun) Report(ctx context.Context, objects kind.View) (kind.Report, error) {
	report, err := r.kind.reporter.Report(ctx, r.cr, objects)
	if err != nil || report.Fields == nil {
		return report, err
	}
	versions := r.appliedVersions
	if versions == nil {
		versions = earlierVersions(r.cr)
	}
	if versions == nil {
		return report, nil
	}
	return report, unstructured.SetNestedStringMap(report.Fields, versions, observedVersionsField)
}

// earlierVersions returns the versions in the status, or nil. A pause takes effect although nothing is applied.
func earlierVersions(cr *unstructured.Unstructured) observed.Versions {
	stored, _, _ := unstructured.NestedStringMap(cr.Object, "status", observedVersionsField)
	versions := observed.Versions(stored)
	if versions != nil && operating.Of(cr.GetAnnotations()).Pause.Active() {
		versions.SetAnnotations(cr.GetAnnotations(), datapower.PauseAnnotation)
	}
	return versions
}
