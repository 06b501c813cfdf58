// SPDX-License-Identifier: Apache-2.0

package verifier

import (
	"context"
	"fmt"
	"io"
	"net/http"
	"strconv"
	"strings"
	"testing"
	"testing/synctest"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	corev1 "k8s.io/api/core/v1"

	"github.com/datapower-operator/datapower-operator/api/datapower"
	"github.com/datapower-operator/datapower-operator/api/datapower/v1beta3"
	"github.com/datapower-operator/datapower-operator/internal/rollout/rolloutstate"
	"github.com/datapower-operator/datapower-operator/sidecar/gate"
)

const (
	bootLine = "[0x8100006e][system][notice] : hush-log"
	// refusalLine takes the ID of a transaction.
	refusalLine = "[shop][0x80c00009][multistep][error] mpgw(shop): tid(%d)[request][192.0.2.9]: hush-log"
)

func logLine(at time.Time, text string) string {
	return at.Format(time.RFC3339Nano) + " " + at.UTC().Format("20060102T150405.000Z") + " " + text + "\n"
}

func (b *bench) openLog(_ context.Context, pod *corev1.Pod, _ *corev1.PodLogOptions) (io.ReadCloser, error) {
	b.mutex.Lock()
	defer b.mutex.Unlock()
	return io.NopCloser(strings.NewReader(b.logs[pod.Status.PodIP])), nil
}

// logRefusal adds a failed transaction to the log of a gateway.
func (b *bench) logRefusal(ip string) {
	b.logs[ip] += logLine(time.Now(), fmt.Sprintf(refusalLine, len(b.logs[ip])))
}

// warnings returns the Warning events since the last call.
func (s *soakBench) warnings() (found []string) {
	for len(s.recorder.Events) > 0 {
		if event, isWarning := strings.CutPrefix(<-s.recorder.Events, "Warning "); isWarning {
			found = append(found, event)
		}
	}
	return found
}

func (s *soakBench) checks() []v1beta3.Check {
	return gate.Status(s.verifier.Observe(s.read(s.key))).Checks
}

func TestASoakWithoutErrorsWritesAtMostOnceAMinute(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		s := newSoakBench(t)
		writes := func() int {
			_, rollout := s.read(s.key)
			ofRollout, _ := strconv.Atoi(rollout.ResourceVersion)
			ofPod, _ := strconv.Atoi(s.canary().ResourceVersion)
			return ofRollout + ofPod
		}
		s.after(90 * time.Second)
		before, shown := writes(), s.checks()
		s.after(3 * time.Minute)
		assert.Equal(t, 3, writes()-before)
		assert.Equal(t, shown, s.checks(), "a status would be written too")
		assert.Empty(t, s.warnings())
	})
}

func TestALogThatIsNotUnderstoodGivesOneWarning(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		s := newSoakBench(t)
		s.logs[canaryIP] = time.Now().Format(time.RFC3339) + ` {"message": "hush-log"}` + "\n"
		s.after(3 * time.Minute)
		assert.Equal(t, []string{"ErrorsNotCounted the soak does not notice the errors of clients, because " +
			"the log of pod gw-1 has no line in the gateway's text format"}, s.warnings())
		assert.Equal(t, v1beta3.CheckSkipped, s.checks()[1].Result)
		s.promote()
		verdict, _ := s.decide(s.key)
		assert.True(t, verdict.Passed)
	})
}

func TestADoubtIsStoredAndAnnouncedWithoutTheTextOfTheLog(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		s := newSoakBench(t)
		s.after(40 * time.Second)
		for range 12 {
			s.logRefusal(canaryIP)
		}
		edit(s.bench, "gw", &v1beta3.DataPowerService{}, func(service *v1beta3.DataPowerService) {
			service.Annotations = map[string]string{datapower.PromoteRevisionAnnotation: "gw-new/unless-in-doubt"}
		})
		assert.Equal(t, datapower.ReasonSoaking, s.after(10*time.Second), "the canary keeps serving")
		_, rollout := s.read(s.key)
		assert.Equal(t, "canary 12 (0 faults), old gateway 0 (0)", rolloutstate.SoakOf(rollout).Doubt)
		warnings := s.warnings()
		require.Len(t, warnings, 1)
		assert.Contains(t, warnings[0], "rollout abort gw -n shop --revision=")
		assert.NotContains(t, fmt.Sprint(rollout, warnings, s.checks()), "hush")

		s.restart()
		s.verifier.Recorder = s.recorder
		s.after(10 * time.Second)
		s.promote()
		verdict, _ := s.decide(s.key)
		assert.True(t, verdict.Passed)
	})
}

func TestTheErrorsThatARequestExpectsRaiseNoDoubt(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		s := newSoakBench(t)
		s.status = func(ip, _ string, _ int) int {
			if ip == oldIP {
				return http.StatusNotFound
			}
			s.logRefusal(ip)
			return http.StatusUnauthorized
		}
		request := get("/new")
		request.Expect = &v1beta3.ExpectedResponse{Status: http.StatusUnauthorized}
		s.setRequests(request)
		s.after(100 * time.Second)
		assert.Greater(t, strings.Count(s.logs[canaryIP], "[error]"), 20)
		assert.Equal(t, "canary 0 (0 faults), old gateway 0 (0)", s.checks()[1].Message)
	})
}

func TestACanaryThatFailsNowAndThenIsAnnouncedOnceAndRejected(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		s := newSoakBench(t)
		clear(s.received)
		s.status = func(ip, _ string, n int) int {
			return map[bool]int{false: http.StatusOK, true: http.StatusBadGateway}[ip == canaryIP && n%4 > 1]
		}
		verdict, _ := s.decide(s.key)
		assert.Equal(t, "request orders failed: the status is 502 instead of 2xx; "+
			"the rollout gate found this in pod gw-1; only the canary has failed the request, in 20 rounds",
			verdict.Message)
		assert.Len(t, s.received[oldIP], len(s.received[canaryIP]), "the old gateway gets each pass")
		assert.Equal(t, []string{"RequestFailed the soaking canary gw-1 has a failure " +
			"that the old gateway does not share: request orders: the status is 502 instead of 2xx"}, s.warnings())
	})
}
