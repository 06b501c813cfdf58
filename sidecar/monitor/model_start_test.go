// SPDX-License-Identifier: Apache-2.0

package monitor

import (
	"slices"
	"time"

	"github.com/datapower-operator/datapower-operator/api/datapower"
	"github.com/datapower-operator/datapower-operator/internal/rollout/peeringstart"
	"github.com/datapower-operator/datapower-operator/internal/rollout/rolloutstate"
)

// writeSigns is the controller that names the founder. It decides after each change, and every ten seconds.
func (w *world) writeSigns() {
	const recheck = 10
	isQueued := func(pod *modelPod) bool {
		if pod == nil || pod.container == nil || pod.container.sign.Word.IsTurn() {
			return false
		}
		return pod.container.sign.Word != peeringstart.Join || !pod.reported.isStarted
	}
	if !w.has(generated) || !slices.ContainsFunc(w.pods[:], isQueued) {
		return
	}
	for isDue := w.now%recheck == 0; isDue || w.signedVersion != w.api.version; isDue = false {
		w.signedVersion = w.api.version
		var pods []peeringstart.Pod
		for _, pod := range w.livePods() {
			pods = append(pods, peeringstart.PodOf(w.stored(pod)))
		}
		for _, sign := range peeringstart.Decide(pods, rolloutstate.Plan{}, w.clock.Now()) {
			w.writeSign(sign)
		}
	}
}

func (w *world) writeSign(sign peeringstart.Sign) {
	pods := w.livePods()
	pod := pods[slices.IndexFunc(pods, func(pod *modelPod) bool { return pod.uid == sign.Pod })]
	object := w.stored(pod)
	object.Annotations[datapower.PeeringStartAnnotation] = sign.String()
	w.api.put(object)
	c := pod.container
	if c == nil || w.timeAt(c.started).Unix() != sign.Container {
		return
	}
	if c.sign.Word != sign.Word {
		w.log("%s gets the sign %s", pod.name(), sign.Word)
	}
	c.sign = sign
}

// mayBoot is the script peers.sh, beside a sidecar that runs. No sign reaches a silent node.
func (w *world) mayBoot(pod *modelPod) bool {
	if !w.has(generated) {
		return true
	}
	isCutOff := func(p *modelPod) bool { return p.silentSince > 0 || w.suffers(partition, p.ordinal) }
	responds := func(other *modelPod) bool {
		isOff := func(name string) bool { return other.member(name) == nil }
		return !isCutOff(pod) && !isCutOff(other) && !slices.ContainsFunc(w.peerings(), isOff)
	}
	sign := pod.container.sign
	hasWaited := w.clock.Since(time.Unix(sign.Issued, 0)) >= peeringstart.Grace
	switch {
	case pod.silentSince > 0, sign.Word == peeringstart.Wait, sign.Word == peeringstart.Unsigned:
		return false
	case sign.Word == peeringstart.Found, sign.Word == peeringstart.Next && hasWaited:
		return true
	}
	return slices.ContainsFunc(w.livePods(), responds)
}
