//lint:file-ignore SA1019 it is about fields that are deprecated

package status

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/api/meta"
	"k8s.io/apimachinery/pkg/util/sets"
	"k8s.io/utils/ptr"

	"github.com/datapower-operator/datapower-operator/api/datapower"
	"github.com/datapower-operator/datapower-operator/api/datapower/v1beta3"
	"github.com/datapower-operator/datapower-operator/internal/config"
	"github.com/datapower-operator/datapower-operator/internal/gatewayconfig"
	"github.com/datapower-operator/datapower-operator/internal/rollout/rolloutstate"
	"github.com/datapower-operator/datapower-operator/internal/service/gatewaypod"
	"github.com/datapower-operator/datapower-operator/internal/service/operating"
)

// objectWarnings repeats what the sidecar has found out about the objects of the gateways.
func objectWarnings(in Input) (found problems) {
	for _, pod := range byOrdinal(in.Pods) {
		objects := gatewaypod.Condition(&pod, datapower.PodConditionObjectsUp)
		if c := gatewaypod.Condition(&pod, datapower.PodConditionObjectsHealthy); c.Status == corev1.ConditionFalse {
			objects = c
		}
		p := problem{severity: severityWarning, cause: objects.Message, place: fmt.Sprintf("Pod %q", pod.Name)}
		switch objection := gateObjection(&pod); {
		case objection != "":
			p.kind, p.cause, p.place = datapower.WarningGateClosed, objection, p.place+" gets no traffic"
			p.mayPass, p.waitUntil = true, objectionTime(in, &pod)
		case objects.Status == corev1.ConditionFalse:
			p.kind = datapower.WarningObjectsDown
		case objects.Status == corev1.ConditionUnknown:
			p.kind = datapower.WarningObjectsNotChecked
		}
		isKnown := slices.ContainsFunc(found, func(q problem) bool { return q.kind == p.kind && q.cause == p.cause })
		if p.kind != "" && pod.DeletionTimestamp == nil && !isKnown {
			found = append(found, p)
		}
	}
	return found
}

// advisories names the known critical vulnerabilities of the firmware that the gateways report. Without a report, the
// version in use counts.
func advisories(in Input) (warnings []string) {
	versions := sets.New[string]()
	for i := range in.Pods {
		if reported := reportedVersion(&in.Pods[i]); reported != "" {
			versions.Insert(reported)
		}
	}
	if len(versions) == 0 {
		versions.Insert(cmp.Or(reconciledVersion(in), in.Service.Spec.Version))
	}
	for _, version := range sets.List(versions) {
		for _, advisory := range in.Catalogue.Advisories(version) {
			warnings = append(warnings, "version "+advisory)
		}
	}
	return warnings
}

// peeringWarnings reports peerings with the default password. The webhook refuses only new ones.
func peeringWarnings(in Input) []string {
	version := cmp.Or(reconciledVersion(in), in.Service.Spec.Version)
	if len(in.Service.Spec.Peering) == 0 || !gatewayconfig.LacksPeeringPassword(version) {
		return nil
	}
	return []string{"spec.peering has the default password, because version " + version +
		" cannot set the password of a peering: update the version"}
}

// foreignDefinitions reports definitions that the installation of another operator has replaced.
func foreignDefinitions(in Input) []string {
	if len(in.ForeignDefinitions) == 0 {
		return nil
	}
	return []string{fmt.Sprintf("another operator's CustomResourceDefinitions replaced those of this one (%s), and "+
		"the API server drops the fields that they lack. "+
		"Run 'kubectl apply --server-side --force-conflicts -k config/crd' in this operator's repository. "+
		"Then apply your manifests again",
		strings.Join(in.ForeignDefinitions, ", "))}
}

// missingKinds repeats the objects that the helm-operator omitted because the API server does not serve their kinds.
func missingKinds(in Input) []string {
	deployed := meta.FindStatusCondition(in.Service.Status.Conditions, datapower.ConditionDeployed)
	if deployed == nil || deployed.Reason != datapower.ReasonKindNotServed {
		return nil
	}
	return []string{deployed.Message}
}

// Texts about a service that the user has switched off.
const (
	stoppedText    = "the service is stopped by annotation " + datapower.StopAnnotation
	stoppingText   = "annotation " + datapower.StopAnnotation + " is set, but the gateways have not stopped yet"
	hibernatesText = "the service hibernates by annotation " + datapower.HibernateAnnotation
)

// isStopped reports whether the user has stopped the service, and no pod runs or is about to.
func isStopped(in Input) bool {
	set := in.StatefulSet
	hasPods := len(in.Pods)+len(in.Orphans) > 0 || (set != nil && desiredReplicas(set)+set.Status.Replicas > 0)
	return operating.Of(in.Service.Annotations).Stop && !hasPods && in.Foreign.Serving == 0
}

// controlWarnings lists annotations that stop the service from matching its spec. The messages about a pause are those
// of IBM's operator.
func controlWarnings(in Input) (warnings problems) {
	asked := operating.Of(in.Service.Annotations)
	switch pause := asked.Pause; {
	case pause.Expiration != "":
		warnings = warn(datapower.WarningReconciliationPaused, "Reconciliation is paused until "+pause.Expiration)
	case pause.Indefinite:
		warnings = warn(datapower.WarningReconciliationPaused, "Reconciliation is paused indefinitely")
	}
	if withholdsEdit(in) {
		warnings = append(warn(datapower.WarningGateClosed, withheldEditText), warnings...)
	}
	if isStopped(in) {
		warnings = append(warnings, warn(datapower.WarningStopped, stoppedText)...)
	} else if asked.Stop {
		warnings = append(warnings, warn(datapower.WarningStopped, stoppingText)...)
	}
	if leftAtZero(in) {
		warnings = append(warnings, warn(datapower.WarningScaledToZero, "the autoscaler does not start a service "+
			"that has 0 replicas: run kubectl scale statefulset "+in.Service.Name+" --replicas=1")...)
	}
	if asked.Hibernate {
		warnings = append(warnings, warn(datapower.WarningHibernated, hibernatesText)...)
	}
	return warnings
}

const withheldEditText = "pods of the edited StatefulSet get no traffic, because its template may contain an " +
	"unverified change: remove annotation " + datapower.PauseAnnotation + ", and finish or revert that change first"

// withholdsEdit reports whether the user has edited the StatefulSet during a pause, and the gate admits no such pod.
func withholdsEdit(in Input) bool {
	if in.StatefulSet == nil || !operating.Of(in.Service.Annotations).Pause.Active() {
		return false
	}
	plan := planOf(in)
	isWithheld := func(pod corev1.Pod) bool {
		return gatewaypod.GateClosed(&pod) && plan.Withholds(gatewaypod.Revision(&pod))
	}
	isEdited := plan.Policy.Gate != nil && plan.Withholds(in.StatefulSet.Status.UpdateRevision)
	return isEdited || slices.ContainsFunc(in.Pods, isWithheld)
}

// pauseWarnings reports an annotation pause-rollout that holds no change.
func pauseWarnings(in Input, halts problems) problems {
	const annotation = "annotation " + datapower.PauseRolloutAnnotation
	asked := operating.Of(in.Service.Annotations)
	switch {
	case len(halts) > 0 || in.StatefulSet == nil:
		return nil
	case slices.Contains(asked.Misspelled, datapower.PauseRolloutAnnotation):
		return warn(datapower.WarningConfiguration, annotation+` has no effect: only the value "true" pauses a rollout`)
	case !asked.PauseRollout:
		return nil
	case rolloutstate.PauseRequested(in.Service):
		return warn(datapower.WarningRolloutPaused, "the next change reaches no gateway, because of "+annotation)
	}
	return warn(datapower.WarningConfiguration,
		annotation+" has no effect: Kubernetes updates the pods, because spec.updateStrategy.mode is manual")
}

// leftAtZero reports whether an autoscaled StatefulSet was scaled to 0, which turns its autoscaler off.
// https://kubernetes.io/docs/tasks/run-application/horizontal-pod-autoscale/#implicit-maintenance-mode-deactivation
func leftAtZero(in Input) bool {
	a := in.Service.Spec.PodAutoScaling
	return a != nil && a.Method == "HPA" && in.StatefulSet != nil && desiredReplicas(in.StatefulSet) == 0 &&
		!operating.Of(in.Service.Annotations).Stop
}

// ignoredFields lists fields that are set but have no effect.
func ignoredFields(in Input) []string {
	var warnings []string
	spec := in.Service.Spec
	if spec.ODTracing != nil {
		warnings = append(warnings, "spec.odTracing is deprecated and ignored")
	}
	if spec.RolloutGate != nil && rolloutstate.Manual(in.Service) {
		warnings = append(warnings, "spec.rolloutGate stops no change while spec.updateStrategy.mode is manual")
	}
	if spec.JaegerTracing != nil {
		warnings = append(warnings, "spec.jaegerTracing is deprecated and ignored")
	}
	if ptr.Deref(spec.ReadOnlyRootFilesystem, false) {
		warnings = append(warnings, "spec.readOnlyRootFilesystem is ignored, the root file system is writable")
	}
	if spec.CreateServiceBinding == "always" {
		// The other values match what this operator does.
		warnings = append(warnings, `spec.createServiceBinding "always" is ignored, this operator makes no DataPowerServiceBinding`)
	}
	replicas := ptr.Deref(spec.Replicas, v1beta3.DefaultReplicas)
	if a := spec.PodAutoScaling; a != nil && a.Method == "HPA" && replicas > 1 {
		warnings = append(warnings, "spec.replicas has no effect while spec.podAutoScaling.method is HPA")
	}
	if a := spec.PodAutoScaling; a != nil && a.Method == "VPA" && a.VPA != nil && a.VPA.ScalesNothing() {
		warnings = append(warnings, "spec.podAutoScaling.vpa scales nothing without maxAllowedCPU or maxAllowedMemory")
	}
	for i, storage := range spec.Storage {
		// Every volume has the mode Filesystem.
		if storage.VolumeMode != "" && storage.VolumeMode != string(corev1.PersistentVolumeFilesystem) {
			warnings = append(warnings,
				fmt.Sprintf("spec.storage[%d].volumeMode %q is ignored, the mode is always Filesystem", i, storage.VolumeMode))
		}
	}
	return warnings
}

func versionWarnings(in Input) []string {
	version := in.Service.Spec.Version
	_, known := in.Catalogue.Resolve(version)
	if known || !config.ExactVersion.MatchString(version) {
		return nil
	}
	return []string{fmt.Sprintf("spec.version %q is not in the catalogue", version)}
}

// licenseWarnings reports only what the catalogue proves. A version without licences or a licence without uses proves
// nothing.
func licenseWarnings(in Input) []string {
	spec := in.Service.Spec
	id, use := spec.License.License, string(spec.License.Use)
	if id == "" {
		return nil
	}
	license, known := in.Catalogue.License(id)
	if !known {
		return []string{fmt.Sprintf("spec.license.license %q is not in the catalogue", id)}
	}
	var warnings []string
	if len(license.Uses) > 0 && !license.Covers(use) {
		warnings = append(warnings, fmt.Sprintf("spec.license.license %q is not for spec.license.use %q", id, use))
	}
	ids := in.Catalogue.LicensesOf(spec.Version)
	if len(ids) == 0 || slices.Contains(ids, id) || heldBack(in) != "" {
		return warnings
	}
	return append(warnings, fmt.Sprintf("spec.license.license %q is not for spec.version %q", id, spec.Version))
}

// heldBack says why the gateways keep their version, "" when they do not.
func heldBack(in Input) string {
	spec := in.Service.Spec
	if !in.Catalogue.KeepsVersion(reconciledVersion(in), &spec, in.Record.HasFirmware) {
		return ""
	}
	asked, _ := in.Catalogue.Resolve(spec.Version)
	ids := in.Catalogue.LicensesFor(asked, string(spec.License.Use))
	if len(ids) == 0 {
		ids = in.Catalogue.LicensesOf(spec.Version)
	}
	return fmt.Sprintf("version %s is held back until spec.license.license names its licence, %s "+
		"(the field needs v1beta3)", asked, strings.Join(ids, " or "))
}
