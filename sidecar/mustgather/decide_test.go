package mustgather

import (
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/utils/ptr"

	"github.com/datapower-operator/datapower-operator/api/datapower"
	"github.com/datapower-operator/datapower-operator/api/datapower/v1beta1"
	"github.com/datapower-operator/datapower-operator/api/datapower/v1beta2"
	"github.com/datapower-operator/datapower-operator/sidecar/support"
)

var now = time.Date(2026, 1, 2, 12, 0, 0, 0, time.UTC)

func TestHowLongAnArchiveIsKept(t *testing.T) {
	for name, test := range map[string]struct {
		policy *v1beta1.RetentionPolicy
		want   time.Duration
	}{
		"a day without a policy":            {nil, 24 * time.Hour},
		"a day with an empty one":           {&v1beta1.RetentionPolicy{}, 24 * time.Hour},
		"the sum":                           {&v1beta1.RetentionPolicy{Days: 2, Hours: 1, Minutes: 6}, 49*time.Hour + 6*time.Minute},
		"5 minutes at least":                {&v1beta1.RetentionPolicy{Minutes: 1}, 5 * time.Minute},
		"30 days at most, with any numbers": {&v1beta1.RetentionPolicy{Days: 900}, 720 * time.Hour},
	} {
		assert.Equal(t, test.want, retention(test.policy), name)
	}
}

func gather(reason string) *v1beta1.DataPowerMustGather {
	m := &v1beta1.DataPowerMustGather{ObjectMeta: metav1.ObjectMeta{Name: "gw", Namespace: "ns", Generation: 2}}
	if reason != "" {
		set(&m.Status, 2, metav1.ConditionUnknown, reason, "")
	}
	return m
}

func TestACollectionThatWasInterruptedTwiceIsNotTriedAgain(t *testing.T) {
	for before, want := range map[string]string{
		"": datapower.ReasonCollecting, datapower.ReasonCollecting: datapower.ReasonCollectingAgain,
		datapower.ReasonCollectingAgain: "", datapower.ReasonCollectionInterrupted: "",
		datapower.ReasonCollectionFailed: datapower.ReasonCollecting,
		datapower.ReasonNoSpace:          datapower.ReasonCollecting,
	} {
		reason, may := start(gather(before))
		assert.Equal(t, want != "", may, before)
		if may {
			assert.Equal(t, want, reason, before)
		}
	}
	changed := gather(datapower.ReasonCollectionInterrupted)
	changed.Generation = 3
	_, may := start(changed)
	assert.True(t, may, "a change of the spec is another collection")
}

func TestOneArchiveForEachGeneration(t *testing.T) {
	m := gather("")
	name := fileNameOf(m, now)
	assert.Equal(t, "gw-2-20260102T120000Z.tar.gz", name)
	assert.False(t, collected(m))
	m.Status.Available = []v1beta1.AvailableArchive{{FileName: name, ExpiresAt: metav1.NewTime(now), Context: "why"}}
	assert.True(t, collected(m))
	retire(&m.Status, now, func(v1beta1.AvailableArchive) string { return datapower.ReasonArchiveExpired })
	assert.Equal(t, []v1beta1.ExpiredArchive{{FileName: name, ExpiredAt: metav1.NewTime(now), Context: "why",
		Reason: datapower.ReasonArchiveExpired}}, m.Status.Expired)
	assert.EqualValues(t, 1, m.Status.ExpiredCount)
	assert.True(t, collected(m), "an expired archive is not made again")
	m.Generation++
	assert.False(t, collected(m))
}

func TestATenantLeavesRoomForOthers(t *testing.T) {
	const size = 10 * support.MaxArchive
	archives := func(namespace string, count int, size int64) v1beta1.DataPowerMustGather {
		m := v1beta1.DataPowerMustGather{ObjectMeta: metav1.ObjectMeta{Namespace: namespace}}
		for range count {
			m.Status.Available = append(m.Status.Available, v1beta1.AvailableArchive{Size: size})
		}
		return m
	}
	for name, test := range map[string]struct {
		archives v1beta1.DataPowerMustGather
		used     int64
		want     string
	}{
		"there is room":                    {archives("ns", 9, 1), 9, ""},
		"too many archives":                {archives("ns", 10, 1), 10, "maximum"},
		"there is room for a second one":   {archives("ns", 2, support.MaxArchive), 2 * support.MaxArchive, ""},
		"too large archives":               {archives("ns", 3, support.MaxArchive), 3 * support.MaxArchive, "share"},
		"those of others count for others": {archives("other", 10, support.MaxArchive/2), 5 * support.MaxArchive, ""},
		"the volume is full":               {archives("other", 1, 1), 9*support.MaxArchive + 1, "full"},
	} {
		got := space("ns", []v1beta1.DataPowerMustGather{test.archives}, test.used, size)
		assert.Contains(t, got, test.want, name)
		assert.Equal(t, test.want == "", got == "", name)
	}
}

func TestTheDefaultVolumeTakesASecondArchiveOfAnySize(t *testing.T) {
	first := v1beta1.DataPowerMustGather{ObjectMeta: metav1.ObjectMeta{Namespace: "ns"}}
	first.Status.Available = []v1beta1.AvailableArchive{{Size: support.MaxArchive}}
	assert.Empty(t, space("ns", []v1beta1.DataPowerMustGather{first}, support.MaxArchive, 160<<20))
}

func restarted(reason string, count int32, ago time.Duration) corev1.Pod {
	return corev1.Pod{ObjectMeta: metav1.ObjectMeta{Name: "gw-0", UID: "u"}, Status: corev1.PodStatus{ContainerStatuses: []corev1.ContainerStatus{{
		Name: "datapower", RestartCount: count, LastTerminationState: corev1.ContainerState{Terminated: &corev1.ContainerStateTerminated{
			Reason: reason, ExitCode: 137, FinishedAt: metav1.NewTime(now.Add(-ago)),
		}},
	}}}}
}

func TestEachEventLeadsToOneArchive(t *testing.T) {
	manager := &v1beta1.DataPowerMustGatherManager{}
	manager.Spec.OnEvents = []v1beta1.MustGatherEvent{v1beta1.PodRestart, v1beta1.PodOOMKilled}
	events := func(pod corev1.Pod) []incident {
		pod.Status.ContainerStatuses[0].Ready = true
		observed, _ := podIncidents([]corev1.Pod{pod}, now.Add(-time.Hour), now)
		return pending(manager, observed)
	}
	assert.Empty(t, events(restarted("Error", 1, 2*time.Hour)), "it happened before the manager was there")
	first := events(restarted("OOMKilled", 1, time.Minute))
	if assert.Len(t, first, 1, "a restart for lack of memory is one event") {
		assert.Equal(t, "PodEvent:OOMKilled: container datapower of pod gw-0 ran out of memory", first[0].text)
	}
	remember(&manager.Status, "gw-1", first, first, nil)
	assert.Empty(t, events(restarted("OOMKilled", 1, time.Minute)))
	assert.Len(t, events(restarted("Error", 2, 0)), 1)
	remember(&manager.Status, "gw-2", nil, nil, nil)
	assert.Empty(t, manager.Status.Created, "forgotten once nothing is left of it")
}

func TestTheArchiveOfARestartWaitsForTheGateway(t *testing.T) {
	manager := &v1beta1.DataPowerMustGatherManager{}
	manager.Spec.OnEvents = []v1beta1.MustGatherEvent{v1beta1.PodRestart, v1beta1.PodOOMKilled}
	type pod = *corev1.Pod
	container := func(p pod) *corev1.ContainerStatus { return &p.Status.ContainerStatuses[0] }
	waiting := func(reason string) func(pod) {
		return func(p pod) { container(p).State.Waiting = &corev1.ContainerStateWaiting{Reason: reason} }
	}
	for name, test := range map[string]struct {
		change func(pod)
		wait   time.Duration
	}{
		"it boots":                {func(pod) {}, 4 * time.Minute},
		"it is being created":     {waiting("ContainerCreating"), 4 * time.Minute},
		"it is ready":             {func(p pod) { container(p).Ready = true }, 0},
		"it never becomes ready":  {func(p pod) { *p = restarted("OOMKilled", 1, bootTime) }, 0},
		"it is in a crash loop":   {waiting(datapower.ReasonCrashLoopBackOff), 0},
		"it has crashed again":    {func(p pod) { container(p).State = container(p).LastTerminationState }, 0},
		"its pod terminates":      {func(p pod) { p.DeletionTimestamp = &metav1.Time{Time: now} }, 0},
		"only a sidecar restarts": {func(p pod) { container(p).Name = "shipper" }, 0},
		"it starts after a pause": {func(p pod) {
			container(p).State.Running = &corev1.ContainerStateRunning{StartedAt: metav1.NewTime(now)}
		}, bootTime},
		"a sidecar restarts, too": {func(p pod) {
			p.Status.InitContainerStatuses = restarted("Error", 1, 0).Status.ContainerStatuses
			p.Status.InitContainerStatuses[0].Name = "shipper"
		}, 4 * time.Minute},
	} {
		pods := []corev1.Pod{restarted("OOMKilled", 1, time.Minute)}
		test.change(&pods[0])
		observed, wait := podIncidents(pods, now.Add(-time.Hour), now)
		assert.Equal(t, test.wait, wait, name)
		assert.Equal(t, test.wait > 0, len(pending(manager, observed)) == 0, name)
	}
}

func TestAPeeringIsAnEventAfterFiveMinutes(t *testing.T) {
	m := &v1beta2.DataPowerMonitor{Spec: v1beta2.DataPowerMonitorSpec{MonitorGatewayPeering: ptr.To(true)}}
	m.Status.Conditions = []metav1.Condition{{Type: "PeeringHealthy", Status: metav1.ConditionFalse, LastTransitionTime: metav1.NewTime(now)}}
	found, wait := peeringIncident(m, now.Add(time.Minute))
	assert.Empty(t, found)
	assert.Equal(t, 4*time.Minute, wait)
	found, _ = peeringIncident(m, now.Add(5*time.Minute))
	assert.Len(t, found, 1)
}

func TestAManagerMakesFewArchives(t *testing.T) {
	own := func(count int, newest time.Duration) (all []v1beta1.DataPowerMustGather) {
		for i := range count {
			m := *gather("")
			m.CreationTimestamp = metav1.NewTime(now.Add(-newest - time.Duration(count-i-1)*time.Hour))
			all = append(all, m)
		}
		return all
	}
	wait, _, never := room(own(1, 4*time.Minute), now)
	assert.Equal(t, 6*time.Minute, wait)
	assert.False(t, never)
	wait, remove, never := room(own(9, time.Hour), now)
	assert.Zero(t, wait)
	assert.Nil(t, remove)
	assert.False(t, never)
	full := own(10, time.Hour)
	_, _, never = room(full, now)
	assert.True(t, never, "the first archives are kept")
	full[3].Name, full[3].Status.Expired = "gone", []v1beta1.ExpiredArchive{{FileName: "gone-2-x"}}
	_, remove, never = room(full, now)
	assert.False(t, never)
	assert.Equal(t, "gone", remove.Name)
	full = own(10, time.Hour)
	full[9].Name, full[9].OwnerReferences, full[9].Generation = "late", ofManager, 1
	_, remove, _ = room(full, now.Add(time.Minute))
	if assert.NotNil(t, remove, "one that will get no archive takes no room") {
		assert.Equal(t, "late", remove.Name)
	}
}

func TestAFailedUploadIsTriedLessAndLessOften(t *testing.T) {
	m := gather(datapower.ReasonCollected)
	m.Spec.RemoteStoragePolicy = &v1beta1.RemoteStoragePolicy{S3: &v1beta1.S3Storage{}}
	m.Status.Available = []v1beta1.AvailableArchive{{FileName: fileNameOf(m, now), ExpiresAt: metav1.NewTime(now.Add(24 * time.Hour))}}
	for age, want := range map[time.Duration]time.Duration{
		time.Minute: 5 * time.Minute, 20 * time.Minute: 20 * time.Minute, 3 * time.Hour: time.Hour, 23*time.Hour + 50*time.Minute: 10 * time.Minute,
	} {
		assert.Equal(t, want, next(m, "", now.Add(age)), "after %s", age)
	}
}
