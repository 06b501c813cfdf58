package mustgather

import (
	"fmt"
	"slices"
	"strings"
	"time"

	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/utils/ptr"

	"github.com/datapower-operator/datapower-operator/api/datapower"
	"github.com/datapower-operator/datapower-operator/api/datapower/v1beta1"
	"github.com/datapower-operator/datapower-operator/internal/util/delay"
	"github.com/datapower-operator/datapower-operator/sidecar/internal/progress"
	"github.com/datapower-operator/datapower-operator/sidecar/support"
)

// Limits of one namespace, so that a tenant leaves room for the others.
const (
	maxOfNamespace = 10
	shareOfVolume  = 4 // a quarter
)

// maxExpired is the number of expired archives that a status lists.
const maxExpired = 20

// Retention limits, as IBM's operator has them.
const (
	defaultRetention = 24 * time.Hour
	minRetention     = 5 * time.Minute
	maxRetention     = 30 * 24 * time.Hour
)

// retention returns how long an archive is kept. The schema has the same limits, but can be that of another operator.
func retention(policy *v1beta1.RetentionPolicy) time.Duration {
	p := ptr.Deref(policy, v1beta1.RetentionPolicy{})
	total := time.Duration(p.Days)*24*time.Hour + time.Duration(p.Hours)*time.Hour + time.Duration(p.Minutes)*time.Minute
	if total == 0 {
		return defaultRetention
	}
	return min(max(total, minRetention), maxRetention)
}

// maxFileBase leaves room for the rest of a file's name.
const maxFileBase = 150

// prefixOf begins the names of the archives of the present spec. So they are known even if the definition of another operator
// has no field for the generation.
func prefixOf(m *v1beta1.DataPowerMustGather) string {
	return fmt.Sprintf("%s-%d-", m.Name[:min(len(m.Name), maxFileBase)], m.Generation)
}

func fileNameOf(m *v1beta1.DataPowerMustGather, now time.Time) string {
	return prefixOf(m) + now.UTC().Format("20060102T150405Z") + ".tar.gz"
}

// collected reports whether there is, or was, an archive of the present spec.
func collected(m *v1beta1.DataPowerMustGather) bool {
	begin := prefixOf(m)
	return slices.ContainsFunc(m.Status.Available, func(a v1beta1.AvailableArchive) bool { return strings.HasPrefix(a.FileName, begin) }) ||
		slices.ContainsFunc(m.Status.Expired, func(a v1beta1.ExpiredArchive) bool { return strings.HasPrefix(a.FileName, begin) })
}

// lateAfter is when the traces of an event are gone.
const lateAfter = time.Hour

// late reports whether a manager asked for an archive, but there is none in time. One that is made later would show something else, and
// take the room of the next event. A user may still change the spec.
func late(m *v1beta1.DataPowerMustGather, now time.Time) bool {
	owner := metav1.GetControllerOf(m)
	return owner != nil && owner.Kind == "DataPowerMustGatherManager" && m.Generation <= 1 && !collected(m) &&
		now.Sub(m.CreationTimestamp.Time) > lateAfter
}

// start returns the reason with which a collection begins. One that was interrupted twice may be what ends the operator, and is not
// tried again.
func start(m *v1beta1.DataPowerMustGather) (reason string, may bool) {
	before := meta.FindStatusCondition(m.Status.Conditions, datapower.ConditionCollected)
	if before == nil || before.ObservedGeneration != m.Generation {
		return datapower.ReasonCollecting, true
	}
	switch before.Reason {
	case datapower.ReasonCollecting:
		return datapower.ReasonCollectingAgain, true
	case datapower.ReasonCollectingAgain, datapower.ReasonCollectionInterrupted:
		return datapower.ReasonCollectionInterrupted, false
	}
	return datapower.ReasonCollecting, true
}

// space returns why there is no room for another archive, "" if there is. The last archive of a namespace may exceed its share: most are
// much smaller than the maximum, and to reserve that much would leave room for one only.
func space(namespace string, all []v1beta1.DataPowerMustGather, used, size int64) string {
	count, own := 0, int64(0)
	for i := range all {
		if all[i].Namespace != namespace {
			continue
		}
		for _, archive := range all[i].Status.Available {
			count++
			own += archive.Size
		}
	}
	switch {
	case count >= maxOfNamespace:
		return fmt.Sprintf("the namespace has %d archives, which is the maximum", count)
	case own > 0 && own >= size/shareOfVolume:
		return "the archives of the namespace use their share of the operator's volume"
	case used+support.MaxArchive > size:
		return "the operator's volume for archives is full"
	}
	return ""
}

// retire moves archives that are gone to the expired ones. gone returns the reason, "" for those that are there.
func retire(status *v1beta1.DataPowerMustGatherStatus, now time.Time, gone func(v1beta1.AvailableArchive) string) {
	var left []v1beta1.AvailableArchive
	for _, archive := range status.Available {
		reason := gone(archive)
		if reason == "" {
			left = append(left, archive)
			continue
		}
		status.Expired = append(status.Expired, v1beta1.ExpiredArchive{
			FileName: archive.FileName, ExpiredAt: metav1.NewTime(now), Context: archive.Context, Reason: reason,
		})
	}
	status.Available = left
	status.Expired = status.Expired[max(0, len(status.Expired)-maxExpired):]
	status.AvailableCount, status.ExpiredCount = int32(len(status.Available)), int32(len(status.Expired))
	if len(left) == 0 {
		status.CopyCmd, status.Path = "", ""
	}
}

// Pauses between two reconciles.
const (
	uploadPause    = 5 * time.Minute
	maxUploadPause = time.Hour
	spacePause     = 10 * time.Minute
	// podPause is how late the loss of another pod's volume is noticed.
	podPause = 10 * time.Minute
)

// next returns when something is to be done again, 0 for never.
func next(m *v1beta1.DataPowerMustGather, pod string, now time.Time) time.Duration {
	var pause time.Duration
	sooner := func(d time.Duration) { pause = delay.Soonest(pause, max(d, time.Second)) }
	for _, archive := range m.Status.Available {
		sooner(archive.ExpiresAt.Sub(now))
		if archive.Pod != "" && archive.Pod != pod {
			sooner(podPause)
		}
	}
	if archive := uploadDue(m); archive != nil { // as long as it has failed already, so the pauses double
		age := now.Sub(archive.ExpiresAt.Add(-retention(m.Spec.RetentionPolicy)))
		sooner(min(max(age, uploadPause), maxUploadPause))
	}
	collected := meta.FindStatusCondition(m.Status.Conditions, datapower.ConditionCollected)
	if collected != nil && collected.Reason == datapower.ReasonNoSpace {
		sooner(spacePause)
	}
	if wait := progress.UntilStalled(m, m.Status.Conditions, now); wait > 0 {
		sooner(wait)
	}
	return pause
}

// uploadDue returns the archive that is to be uploaded, nil for none.
func uploadDue(m *v1beta1.DataPowerMustGather) *v1beta1.AvailableArchive {
	if m.Spec.RemoteStoragePolicy == nil || m.Spec.RemoteStoragePolicy.S3 == nil || m.Status.UploadStatus != nil && m.Status.UploadStatus.Complete {
		return nil
	}
	for i := range m.Status.Available {
		if strings.HasPrefix(m.Status.Available[i].FileName, prefixOf(m)) {
			return &m.Status.Available[i]
		}
	}
	return nil
}
