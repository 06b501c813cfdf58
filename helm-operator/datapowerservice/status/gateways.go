package status

import (
	"fmt"
	"regexp"
	"slices"

	corev1 "k8s.io/api/core/v1"

	"github.com/datapower-operator/datapower-operator/api/datapower"
	"github.com/datapower-operator/datapower-operator/api/datapower/v1beta3"
	"github.com/datapower-operator/datapower-operator/internal/service/gatewaypod"
)

// firmwareOf groups the pods by the firmware that their gateways reported.
func firmwareOf(pods []corev1.Pod) []v1beta3.Firmware {
	groups := []v1beta3.Firmware{}
	for _, pod := range byOrdinal(pods) {
		var report gatewaypod.Report
		if !gatewaypod.Read(&pod, &report) || report.Firmware == nil {
			continue
		}
		at := slices.IndexFunc(groups, func(group v1beta3.Firmware) bool { return group.Info == *report.Firmware })
		if at < 0 {
			at, groups = len(groups), append(groups, v1beta3.Firmware{Info: *report.Firmware})
		}
		groups[at].Pods = append(groups[at].Pods, pod.Name)
	}
	return groups
}

// versionNumber matches the number of a version, without a gateway's prefix "IDG." and without a suffix such as "sr1".
var versionNumber = regexp.MustCompile(`\d{1,4}(\.\d{1,4}){3}`)

// reportedVersion returns the version that the gateway of a pod has reported, or "". If the numbers agree, the result
// is the version of the pod, which may have a suffix.
func reportedVersion(pod *corev1.Pod) string {
	var report gatewaypod.Report
	if !gatewaypod.Read(pod, &report) || report.Firmware == nil {
		return ""
	}
	reported, declared := versionNumber.FindString(report.Firmware.Version), pod.Labels[datapower.VersionLabel]
	if reported != "" && reported == versionNumber.FindString(declared) {
		return declared
	}
	return reported
}

// firmwareWarnings names the first gateway that reports another firmware than the version of its own pod.
func firmwareWarnings(in Input) []string {
	for _, pod := range byOrdinal(in.Pods) {
		reported, declared := reportedVersion(&pod), pod.Labels[datapower.VersionLabel]
		if reported != "" && declared != "" && reported != declared {
			return []string{fmt.Sprintf("the gateway in pod %q reports firmware %s instead of %s: "+
				"make spec.image and spec.version agree", pod.Name, reported, declared)}
		}
	}
	return nil
}
