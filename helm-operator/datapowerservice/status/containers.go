package status

import (
	"cmp"
	"fmt"
	"regexp"
	"strings"

	corev1 "k8s.io/api/core/v1"

	"github.com/datapower-operator/datapower-operator/api/datapower"
	"github.com/datapower-operator/datapower-operator/api/datapower/v1beta3"
	"github.com/datapower-operator/datapower-operator/helm-operator/datapowerservice/claims"
	"github.com/datapower-operator/datapower-operator/internal/service/gatewaypod"
)

// waitingErrImagePull is the kubelet's reason just after it has failed to pull an image.
const waitingErrImagePull = "ErrImagePull"

// conditionReason matches valid condition reasons.
var conditionReason = regexp.MustCompile(`^[A-Za-z]([A-Za-z0-9_,:]*[A-Za-z0-9_])?$`)

// missingClaim matches the scheduler's message about a claim that does not exist.
var missingClaim = regexp.MustCompile(`persistentvolumeclaim "([^"]+)" not found`)

// container is the state of one container and its name in messages.
type container struct {
	corev1.ContainerStatus
	noun string
}

func containersOf(pod corev1.Pod) []container {
	var all []container
	for _, status := range pod.Status.InitContainerStatuses {
		all = append(all, container{status, "init container"})
	}
	for _, status := range pod.Status.ContainerStatuses {
		all = append(all, container{status, "container"})
	}
	return all
}

// startProblem describes what keeps a pod from starting.
func startProblem(o gatewaypod.Obstacle, service *v1beta3.DataPowerService) problem {
	if o.Container == nil {
		found := problem{reason: datapower.ReasonUnschedulable, waitUntil: o.FailsAt}
		found.cause = "a pod cannot be scheduled: " + strings.TrimSuffix(o.Message, ". not found")
		if strings.Contains(o.Message, "PersistentVolumeClaim") {
			found.remedy = "check the StorageClass of spec.storage, and see kubectl describe pvc"
		}
		claim := missingClaim.FindStringSubmatch(o.Message)
		if claim != nil && claims.TemplateOf(claim[1], service.Name) == "" { // Kubernetes creates the other claims.
			found.remedy = "create the claim, or correct its name in spec.extraVolumes"
		}
		return found
	}
	c := container{*o.Container, "container"}
	if o.IsInit {
		c.noun = "init container"
	}
	switch o.Reason {
	case datapower.ReasonCrashLoopBackOff:
		return c.crashing(service)
	case waitingErrImagePull, datapower.ReasonImagePullBackOff:
		return c.unpullable(o.Message)
	}
	return c.problem(o.Reason, o.Message)
}

// restartingProblems reports containers that exited before and are not ready yet.
func restartingProblems(pod corev1.Pod, service *v1beta3.DataPowerService) []problem {
	var problems []problem
	for _, c := range containersOf(pod) {
		trying := c.State.Running != nil || c.State.Terminated != nil
		if trying && !c.Ready && c.RestartCount > 0 && c.LastTerminationState.Terminated != nil {
			problems = append(problems, c.crashing(service))
		}
	}
	return problems
}

// describePod is the remedy for a problem that has no better one.
const describePod = "see kubectl describe pod"

// remedies has the remedy for each of the kubelet's reasons.
var remedies = map[string]string{
	datapower.ReasonImagePullBackOff: "check the image's name and spec.imagePullSecrets",
	"InvalidImageName":               "correct the image's name",
	"OOMKilled":                      "raise the memory limit",
}

func (c container) problem(reason, message string) problem {
	found := problem{
		reason: reason, cause: strings.TrimSuffix(reason+": "+message, ": "),
		place: fmt.Sprintf("%s %q", c.noun, c.Name), remedy: cmp.Or(remedies[reason], describePod),
	}
	if !conditionReason.MatchString(reason) {
		found.reason = datapower.ReasonContainerWaiting
	}
	return found
}

// crashing does not repeat the kubelet's message, because the growing back-off time in it would change the condition
// with every attempt.
func (c container) crashing(service *v1beta3.DataPowerService) problem {
	message := ""
	remedy := "see " + c.previousLogCommand(service)
	if ended := c.lastExit(); ended != nil {
		message = exitOf(ended)
		remedy = cmp.Or(remedies[ended.Reason], remedy)
	}
	found := c.problem(datapower.ReasonCrashLoopBackOff, message)
	found.remedy = remedy
	return found
}

// previousLogCommand returns the command that reads what the container has logged before its last exit.
func (c container) previousLogCommand(service *v1beta3.DataPowerService) string {
	flags := "--previous"
	if c.Name != datapower.ContainerName {
		flags += " --container " + c.Name
	}
	return fmt.Sprintf("kubectl datapower logs %s %s -n %s", flags, service.Name, service.Namespace)
}

func (c container) lastExit() *corev1.ContainerStateTerminated {
	return cmp.Or(c.State.Terminated, c.LastTerminationState.Terminated)
}

// exitOf describes how a container exited. The start script leaves its error as the termination message.
func exitOf(ended *corev1.ContainerStateTerminated) string {
	message := fmt.Sprintf("last exit code %d", ended.ExitCode)
	if ended.Reason != "" {
		message += fmt.Sprintf(" (%s)", ended.Reason)
	}
	return strings.TrimSuffix(message+": "+strings.TrimSpace(ended.Message), ": ")
}

// unpullable returns the same text for the two states between which the kubelet alternates: the failed attempt
// (ErrImagePull: cause) and the wait for the next one (ImagePullBackOff: Back-off pulling image "x": ErrImagePull:
// cause).
func (c container) unpullable(message string) problem {
	if _, cause, found := strings.Cut(message, waitingErrImagePull+": "); found {
		message = cause
	}
	found := c.problem(datapower.ReasonImagePullBackOff, "")
	found.cause = fmt.Sprintf("cannot pull image %q: %s", c.Image, message)
	return found
}
