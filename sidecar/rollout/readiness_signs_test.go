// SPDX-License-Identifier: Apache-2.0

package rollout_test

import (
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	corev1 "k8s.io/api/core/v1"

	"github.com/datapower-operator/datapower-operator/api/datapower"
	"github.com/datapower-operator/datapower-operator/internal/rollout/peeringstart"
	"github.com/datapower-operator/datapower-operator/sidecar/rollout"
)

// signedPod returns a pod that has been starting for an hour. Its sign was issued some seconds after noon.
func signedPod(name string, word peeringstart.Word, issued int64) *corev1.Pod {
	pod := podOf(name, times{time.Hour, time.Hour, time.Hour})
	sign := peeringstart.Sign{
		Word: word, Pod: pod.UID, Container: noon.Add(-time.Hour).Unix(), Issued: noon.Unix() + issued,
	}
	pod.Annotations = map[string]string{datapower.PeeringStartAnnotation: sign.String()}
	return pod
}

func TestTheReadinessTimeoutCountsFromTheSignThatPermitsTheStart(t *testing.T) {
	const wait, join, next = peeringstart.Wait, peeringstart.Join, peeringstart.Next
	// The times are seconds. The pod is restarted when no time is left.
	for name, observations := range map[string][]struct {
		word              peeringstart.Word
		issued, now, left int64
	}{
		"the wait does not count": {{wait, 0, 0, 60}, {wait, 0, 90, 60}, {next, 100, 120, 40}, {next, 100, 160, 0}},
		"later signs add no time": {{join, 0, 0, 60}, {join, 30, 30, 30}, {next, 50, 60, 0}},
		"the leader is new":       {{peeringstart.Found, -20, 0, 40}},
		"a stale wait ends":       {{wait, 0, 0, 60}, {wait, 0, 250, 50}, {wait, 0, 300, 0}},
		"a clock is ahead":        {{next, 900, 0, 60}, {next, 900, 60, 0}},
		"a clock is behind":       {{wait, 0, 0, 60}, {next, -900, 10, 50}},
	} {
		readiness := &rollout.Readiness{}
		for _, o := range observations {
			now := noon.Add(time.Duration(o.now) * time.Second)
			restarted, left := overdue(readiness, 1, now, signedPod("gw-0", o.word, o.issued))
			assert.Equal(t, o.left == 0, restarted != "", "%s: %+v", name, o)
			assert.Equal(t, time.Duration(o.left)*time.Second, left, "%s: %+v", name, o)
		}
	}
}

func TestAFounderThatHangsIsRestartedWhileOthersWait(t *testing.T) {
	waiting, founder := signedPod("gw-0", peeringstart.Wait, 0), signedPod("gw-1", peeringstart.Found, -60)
	restarted, _ := overdue(&rollout.Readiness{}, 2, noon, waiting, founder)
	assert.Equal(t, "gw-1", restarted)
}
