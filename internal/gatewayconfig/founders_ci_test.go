// SPDX-License-Identifier: Apache-2.0

//go:build slow

package gatewayconfig

import (
	"fmt"
	"slices"
	"strconv"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/datapower-operator/datapower-operator/internal/rollout/peeringstart"
	"github.com/datapower-operator/datapower-operator/test/gateway/startscript"
)

// situation is what a pod observes over time.
type situation struct {
	ordinal int
	// signs has the content of the downward API volume, by the second from which the pod sees it.
	signs map[int]string
	// member is the second from which another pod responds.
	member int
}

// script runs peers.sh, and returns the second at which it ends, or never.
func (s situation) script(p *pod) int {
	p.mountSign(s.signs[0])
	signs := ""
	for second, sign := range s.signs {
		signs += fmt.Sprintf("[%d]='%s' ", second, sign)
	}
	p.fakeClock(fmt.Sprintf(`signs=(%s)
getent() { echo 127.0.0.1; echo 127.0.0.2; }
timeout() { ((SECONDS >= %d)) && printf '\x16'; }
sleep() {
  SECONDS=$((SECONDS + 15))
  ((SECONDS <= %d)) || { SECONDS=%d && exit; }
  [[ ! ${signs[SECONDS]+set} ]] || printf %%s "${signs[SECONDS]}" >downward/sign
}`, signs, s.member, lastSecond, never))
	command := p.command("peers.sh", "1", "2")
	command.Env = append(slices.Clone(p.env), fmt.Sprint("DATAPOWER_OPERATOR_POD_NAME=gw-", s.ordinal))
	output, err := command.CombinedOutput()
	require.NoError(p.t, err, "%s", output)
	second, err := strconv.Atoi(strings.TrimSpace(p.read("clock")))
	require.NoError(p.t, err)
	return second
}

// model returns what script returns, according to the model that simulated pods follow.
func (s situation) model() int {
	var held peeringstart.Sign
	signedAt := 0
	for second := 0; second <= lastSecond; second += 15 {
		sign := peeringstart.Parse(s.signs[second]).For(podUID, containerStart)
		if sign.Word != peeringstart.Unsigned && sign != held {
			held, signedAt = sign, second
		}
		if startscript.Real.MayStart(startscript.Situation{
			Ordinal: s.ordinal, Word: held.Word, Silence: time.Duration(second-signedAt) * time.Second,
			MemberResponds: second >= s.member,
		}) {
			return second
		}
	}
	return never
}

func TestTheScriptAndItsModelFollowTheSigns(t *testing.T) {
	found, next := signFor(peeringstart.Found, 1), signFor(peeringstart.Next, 1)
	join, wait := signFor(peeringstart.Join, 1), signFor(peeringstart.Wait, 1)
	renewed, ofOtherPod := signFor(peeringstart.Wait, 2), strings.Replace(found, podUID, "other", 1)
	ofEarlierContainer := strings.Replace(found, fmt.Sprint(containerStart), fmt.Sprint(containerStart-1), 1)
	// The ends are for pod 0 and pod 1 without a member, and then for both with a member that responds from the start.
	for name, c := range map[string]struct {
		signs map[int]string
		ends  [4]int
	}{
		"no sign":               {nil, [4]int{240, never, 30, 30}},
		"found":                 {map[int]string{0: found}, [4]int{0, 0, 0, 0}},
		"next":                  {map[int]string{15: next}, [4]int{45, 45, 15, 15}},
		"join":                  {map[int]string{15: join}, [4]int{255, never, 15, 15}},
		"the sidecar dies":      {map[int]string{15: wait}, [4]int{255, never, 255, 255}},
		"a renewed sign":        {map[int]string{0: wait, 90: renewed}, [4]int{330, never, 330, 330}},
		"the turn comes":        {map[int]string{0: wait, 90: found}, [4]int{90, 90, 90, 90}},
		"a late sign":           {map[int]string{60: found}, [4]int{60, 60, 30, 30}},
		"the sign is removed":   {map[int]string{0: wait, 15: ""}, [4]int{240, never, 240, 240}},
		"a restarted container": {map[int]string{0: ofEarlierContainer}, [4]int{240, never, 30, 30}},
		"a restored pod":        {map[int]string{0: ofOtherPod}, [4]int{240, never, 30, 30}},
		"a damaged sign":        {map[int]string{0: "found " + podUID + " created"}, [4]int{240, never, 30, 30}},
	} {
		p := newPod(t, "bash", peeredRevision(t))
		for i, end := range c.ends {
			s := situation{ordinal: i % 2, signs: c.signs, member: []int{never, 0}[i/2]}
			assert.Equal(t, end, s.script(p), "the script: %s, column %d", name, i)
			assert.Equal(t, end, s.model(), "the model: %s, column %d", name, i)
		}
		late := situation{ordinal: 1, signs: c.signs, member: 300}
		assert.Equal(t, late.model(), late.script(p), "%s, and a late member", name)
	}
}
