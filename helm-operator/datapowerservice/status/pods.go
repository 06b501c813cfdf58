package status

import (
	"cmp"
	"slices"
	"strings"
	"time"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/util/sets"

	"github.com/datapower-operator/datapower-operator/api/datapower"
	"github.com/datapower-operator/datapower-operator/internal/rollout/rolloutstate"
	"github.com/datapower-operator/datapower-operator/internal/service/gatewaypod"
	"github.com/datapower-operator/datapower-operator/internal/service/operating"
	"github.com/datapower-operator/datapower-operator/internal/util/text"
)

// byOrdinal sorts the pods by ordinal.
func byOrdinal(pods []corev1.Pod) []corev1.Pod {
	sorted := slices.Clone(pods)
	slices.SortFunc(sorted, func(a, b corev1.Pod) int {
		return cmp.Or(cmp.Compare(gatewaypod.Ordinal(a.Name), gatewaypod.Ordinal(b.Name)), cmp.Compare(a.Name, b.Name))
	})
	return sorted
}

// podProblems reports pods that cannot be scheduled, do not start or do not terminate. It merges the same problem of
// several pods into one. others is the number of other problems.
func podProblems(in Input, r rollout, others int) problems {
	live := slices.DeleteFunc(byOrdinal(in.Pods), func(pod corev1.Pod) bool { return pod.DeletionTimestamp != nil })
	var found podFindings
	for _, pod := range live {
		for _, obstacle := range gatewaypod.Problems(&pod) {
			p := startProblem(obstacle, in.Service)
			if planOf(in).LacksRoomFor(rolloutstate.PodOf(&pod)) {
				p.remedy = rolloutstate.WithoutExtraPod
			}
			found.add(pod.Name, p)
		}
		found.add(pod.Name, restoreProblems(&pod, in.Now)...)
	}
	if found.has(datapower.ReasonCrashLoopBackOff) || (len(found.order)+others == 0 && wasCrashing(in)) {
		for _, pod := range live {
			found.add(pod.Name, restartingProblems(pod, in.Service)...)
		}
	}
	for _, pod := range byOrdinal(in.Pods) {
		isReported := found.has(datapower.ReasonCrashLoopBackOff) && len(restartingProblems(pod, in.Service)) > 0
		if pod.DeletionTimestamp != nil || !isReported {
			found.add(pod.Name, stuckProblems(&pod, in, r)...)
		}
	}
	return found.problems(outdatedPods(in))
}

// wasCrashing reports whether the service's last Error was a crash loop. A container in a crash loop waits only between
// its attempts. During an attempt the previous state counts, so that the condition does not flap.
func wasCrashing(in Input) bool {
	before := meta.FindStatusCondition(in.Service.Status.Conditions, datapower.ConditionError)
	return before != nil && before.Status == metav1.ConditionTrue && before.Reason == datapower.ReasonCrashLoopBackOff
}

// podFindings collects problems and the pods that have them, in the order in which the problems were found.
type podFindings struct {
	order problems // without waitUntil
	pods  map[problem][]string
	until map[problem]time.Time
}

func (f *podFindings) add(pod string, problems ...problem) {
	if f.pods == nil {
		f.pods, f.until = map[problem][]string{}, map[problem]time.Time{}
	}
	for _, p := range problems {
		until := p.waitUntil
		p.waitUntil = time.Time{}
		if until.After(f.until[p]) {
			f.until[p] = until
		}
		if _, known := f.pods[p]; !known {
			f.order = append(f.order, p)
		}
		f.pods[p] = append(f.pods[p], pod)
	}
}

func (f *podFindings) has(reason string) bool {
	return slices.ContainsFunc(f.order, func(p problem) bool { return p.reason == reason })
}

// problems returns the findings with the names of their pods. outdated has the names of the outdated pods.
func (f *podFindings) problems(outdated sets.Set[string]) problems {
	var found problems
	for _, p := range f.order {
		pods, noun := f.pods[p], "pod "
		if len(pods) > 1 {
			noun = "pods "
		}
		p.waitUntil, p.outdated = f.until[p], outdated.HasAll(pods...)
		p.place = strings.TrimPrefix(p.place+" of ", " of ") + noun + text.Cut(quoted(pods), maxPlaceBytes)
		found = append(found, p)
	}
	return found
}

// outdatedPods returns the names of the pods that a rollout has yet to delete. All pods may be outdated until
// Kubernetes has processed a change.
func outdatedPods(in Input) sets.Set[string] {
	names := sets.New[string]()
	if in.StatefulSet == nil || operating.Of(in.Service.Annotations).Pause.Active() {
		return names // No pod is replaced.
	}
	partition := rolloutstate.PolicyOf(in.Service, false).Partition
	for i := range in.Pods {
		pod := rolloutstate.PodOf(&in.Pods[i])
		if pod.Terminating || gatewaypod.Ordinal(pod.Name) < partition {
			continue
		}
		if unprocessed(in) || pod.Revision != in.StatefulSet.Status.UpdateRevision {
			names.Insert(pod.Name)
		}
	}
	return names
}

// restoreProblems reports a restored pod that waits for its data. That never becomes an error, because large volumes
// take hours.
func restoreProblems(pod *corev1.Pod, now time.Time) []problem {
	if !gatewaypod.AwaitsData(pod) {
		return nil
	}
	return []problem{{
		reason: datapower.ReasonWaitingForRestore, cause: "no rollout runs until Velero has restored the volumes",
		remedy:    "see velero restore describe; if the restore has failed, delete the pod to start without its data",
		waitUntil: now.Add(gracePeriod),
	}}
}
