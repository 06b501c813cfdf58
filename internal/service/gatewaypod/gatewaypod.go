// Package gatewaypod reads the pod of a gateway: whether it is ready, which run of the container it has, and what the
// gateway reported about itself. The sidecar asks the gateway and annotates the pod. The helm-operator reads the annotation
// for the status of the service.
package gatewaypod

import (
	"encoding/json"
	"fmt"
	"regexp"
	"slices"
	"strings"
	"time"

	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"

	"github.com/datapower-operator/datapower-operator/api/datapower"
	"github.com/datapower-operator/datapower-operator/api/datapower/v1beta3"
	"github.com/datapower-operator/datapower-operator/internal/service/revision"
)

// maxAnnotation is the size of the largest annotation that is read, in bytes. The sidecar never writes half as much.
const maxAnnotation = 64 << 10

// Report is what a gateway said about itself. It is a part of the annotation [datapower.GatewayAnnotation] and holds for one
// run of the container.
type Report struct {
	// Container identifies the run of the container.
	Container string `json:"container"`
	// Asked identifies the settings with which the gateway was asked last. It is empty until then.
	Asked string `json:"asked,omitempty"`
	// Firmware is nil when the gateway did not say it.
	Firmware *v1beta3.FirmwareInfo `json:"firmware,omitempty"`
	// CryptoMode is the mode in effect. It is empty when the gateway did not say it.
	CryptoMode string `json:"cryptoMode,omitempty"`
}

func (r *Report) report() *Report { return r }

// Read decodes the annotation of a pod into a Report, or into a struct that embeds one. It returns false when the annotation
// is missing, damaged, or about a former run of the container.
func Read(pod *corev1.Pod, into interface{ report() *Report }) bool {
	text := pod.Annotations[datapower.GatewayAnnotation]
	if len(text) > maxAnnotation || json.Unmarshal([]byte(text), into) != nil {
		return false
	}
	into.report().Clean()
	return into.report().Container == Run(pod)
}

// plain matches the texts that gateways use for their firmware.
var plain = regexp.MustCompile(`^[ -~]{0,100}$`)

// Clean removes a firmware or crypto mode that no gateway has. Users can write the annotation, and a gateway may be another
// program.
func (r *Report) Clean() {
	if f := r.Firmware; f != nil && (f.Version == "" || !plain.MatchString(f.Version) || !plain.MatchString(f.Build) || !plain.MatchString(f.BuildDate)) {
		r.Firmware = nil
	}
	r.CryptoMode = CryptoMode(r.CryptoMode)
}

// cryptoMode matches the names of crypto modes.
var cryptoMode = regexp.MustCompile(`^(permissive|fips-140-[0-9]-l[0-9])$`)

// CryptoMode returns the crypto mode that the texts name. It returns "" when they name none, or several.
func CryptoMode(texts ...string) string {
	found := ""
	for _, text := range texts {
		switch mode := strings.ToLower(text); {
		case !cryptoMode.MatchString(mode) || mode == found:
		case found != "":
			return ""
		default:
			found = mode
		}
	}
	return found
}

// Ready returns whether a pod is ready, and since when.
func Ready(pod *corev1.Pod) (ready bool, since time.Time) {
	condition := Condition(pod, corev1.PodReady)
	return condition.Status == corev1.ConditionTrue, condition.LastTransitionTime.Time
}

// Lost reports whether the pod's node gives no news. Kubernetes then changes only the condition Ready.
func Lost(pod *corev1.Pod) bool {
	ready := Condition(pod, corev1.PodReady)
	isGated := ready.Reason == "ReadinessGatesNotReady" // This is the kubelet's own report.
	return ready.Status != corev1.ConditionTrue && !isGated && ContainersReady(pod)
}

// Revision returns the name of the revision that a pod was created from.
func Revision(pod *corev1.Pod) string { return pod.Labels[appsv1.ControllerRevisionHashLabelKey] }

// ContainerSpec returns the gateway's container. It is empty for a pod without one.
func ContainerSpec(pod corev1.PodSpec) corev1.Container {
	isGateway := func(container corev1.Container) bool { return container.Name == datapower.ContainerName }
	at := slices.IndexFunc(pod.Containers, isGateway)
	if at < 0 {
		return corev1.Container{}
	}
	return pod.Containers[at]
}

// Container returns the status of the gateway's container. It is empty before the node reports one.
func Container(pod *corev1.Pod) corev1.ContainerStatus {
	at := slices.IndexFunc(pod.Status.ContainerStatuses, func(s corev1.ContainerStatus) bool { return s.Name == datapower.ContainerName })
	if at < 0 {
		return corev1.ContainerStatus{}
	}
	return pod.Status.ContainerStatuses[at]
}

// Run identifies the run of the gateway's container. Simulated nodes report no container ID. There it is the number of
// restarts.
func Run(pod *corev1.Pod) string {
	container := Container(pod)
	if container.ContainerID != "" {
		return container.ContainerID
	}
	return fmt.Sprintf("%s/%d", pod.UID, container.RestartCount)
}

// Annotations returns the annotations that describe a gateway, its peerings and its login. Caches keep no others.
func Annotations(pod *corev1.Pod) map[string]string {
	var kept map[string]string
	for _, key := range []string{
		datapower.GatewayAnnotation, revision.LoginAnnotation, revision.GeneratedAnnotation,
		datapower.PeeringStartAnnotation, revision.PeeringsAnnotation,
	} {
		if text, found := pod.Annotations[key]; found && len(text) <= maxAnnotation {
			if kept == nil {
				kept = map[string]string{}
			}
			kept[key] = text
		}
	}
	return kept
}
