// SPDX-License-Identifier: Apache-2.0

package gateway

import (
	"cmp"
	"crypto/tls"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"time"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/types"

	"github.com/datapower-operator/datapower-operator/api/datapower"
	"github.com/datapower-operator/datapower-operator/internal/rollout/peeringstart"
	"github.com/datapower-operator/datapower-operator/test/gateway/config"
	"github.com/datapower-operator/datapower-operator/test/gateway/startscript"
)

// launchPause is the pause before another try to start a gateway that boots, waits for a peer, or lacks its files.
const launchPause = 250 * time.Millisecond

// signGrace replaces the script's waits for a first sign, and for a member during the pod's turn. So tests without a
// sidecar stay fast.
const signGrace = 2 * time.Second

// foundingDelay is how long a pod of version 0.0.4 waits for a member of its peerings, for each pod before it.
const foundingDelay = 2 * time.Minute

// launchAll starts the gateways of pods that have none yet.
func (f *Fleet) launchAll() {
	for {
		select {
		case <-f.ended.Done():
			return
		case <-f.arrived:
		case <-time.After(launchPause):
		}
		f.mutex.Lock()
		missing := map[types.NamespacedName][]*pod{}
		for _, p := range f.pods {
			if p.instance == nil && f.host.clock.Since(p.begun) >= f.options.BootTime {
				missing[p.service] = append(missing[p.service], p)
			}
		}
		f.mutex.Unlock()
		for _, pods := range missing {
			f.launchService(pods)
		}
	}
}

// launchService starts the gateways of one service that may start. A pod that starts because of [signGrace] starts
// alone. Otherwise a busy machine could make it found a group that a real pod would have waited for.
func (f *Fleet) launchService(pods []*pod) {
	f.launchTogether(pods, startscript.Real)
	for _, p := range pods {
		if p.object == nil || f.host.clock.Since(p.begun) < signGrace {
			continue
		}
		if object := f.latest(p); object != nil && hasShortWait(object) {
			f.launchTogether([]*pod{p}, startscript.Limits{Grace: signGrace, Timeout: signGrace})
		}
	}
}

// hasShortWait reports whether [signGrace] applies. The sign of a former container shows that the test has a sidecar,
// so a restarted container waits for its own sign as long as a real container does.
func hasShortWait(object *corev1.Pod) bool {
	return signOf(object) == "" || peeringstart.SignOf(object).Word == peeringstart.Next
}

// wake makes launchAll try again without a pause.
func (f *Fleet) wake() {
	select {
	case f.arrived <- struct{}{}:
	default:
	}
}

// launchTogether starts gateways of one service at the same moment. Their members find the members that were there
// before, but not each other. So two pods that do not wait for each other found a group each.
func (f *Fleet) launchTogether(pods []*pod, limits startscript.Limits) {
	slices.SortFunc(pods, func(a, b *pod) int { return a.ordinal() - b.ordinal() })
	launched := map[*pod]*Instance{}
	for _, p := range pods {
		if instance, discovers := f.launch(p, limits); instance != nil {
			launched[p] = instance
			isolate(instance, discovers)
		}
	}
	for _, instance := range launched {
		isolate(instance, false)
	}
	for p, instance := range launched {
		f.publish(p, instance)
		f.wake() // Other pods may wait for this member.
	}
}

func isolate(instance *Instance, isolated bool) {
	for _, member := range instance.Members() {
		member.Isolate(isolated)
	}
}

// versionTag matches the tag of an image that is named after its firmware.
var versionTag = regexp.MustCompile(`:(\d+(?:\.\d+){3})[^:/]*(?:@.*)?$`)

// firmwareOf returns the firmware in the tag of a gateway's image. With another tag, the pod's version counts.
func firmwareOf(pod *corev1.Pod) string {
	names := []string{":" + pod.Labels[datapower.VersionLabel]}
	if len(pod.Spec.Containers) > 0 {
		names = []string{pod.Spec.Containers[0].Image, names[0]}
	}
	for _, name := range names {
		if match := versionTag.FindStringSubmatch(name); match != nil {
			return "IDG." + match[1]
		}
	}
	return ""
}

// launch makes the gateway of a pod, unless the pod lacks its files or has to wait. It also reports whether the pod
// discovers its peers.
func (f *Fleet) launch(p *pod, limits startscript.Limits) (instance *Instance, discovers bool) {
	files, err := f.filesOf(p.object)
	if err != nil {
		return nil, false // an object that the pod mounts is missing
	}
	rank := p.ordinal()
	if isGenerated := len(peeringstart.PodOf(p.object).Peerings) > 0; isGenerated {
		rank = config.Unranked
	}
	files, discovers = files.WithPeers(rank, f.peersOf(p))
	if discovers && f.waits(p, monitorPorts(config.Load(files)), limits) {
		return nil, true
	}
	options := InstanceOptions{
		Name: p.name.String(), Address: p.address, Files: files, Peering: p.peering, Settings: f.options.Settings,
		BeforeReset: func(domain, name string) { f.noteReset(p, domain, name) },
		Dial:        f.dialFrom(p.name.Namespace),
	}
	options.Settings.Firmware = cmp.Or(options.Settings.Firmware, firmwareOf(p.object))
	switch {
	case f.options.Authority != nil:
		options.Certificate = f.issuer(p)
	case f.options.SharedCertificate:
		options.Certificate = func() (tls.Certificate, error) { return f.host.certificate, nil }
	}
	instance = f.host.NewInstance(options)
	f.noteRefusals(instance)
	return instance, discovers
}

// publish makes a pod's gateway reachable, or ends it if the pod is gone by now.
func (f *Fleet) publish(p *pod, instance *Instance) {
	f.mutex.Lock()
	removed := p.removed
	if !removed {
		p.instance, p.object = instance, nil
	}
	f.mutex.Unlock()
	if removed {
		instance.Close()
	}
}

func (f *Fleet) filesOf(object *corev1.Pod) (config.Files, error) {
	if f.options.Files != nil {
		return f.options.Files(object)
	}
	input, err := f.input(object)
	if err != nil {
		return nil, err
	}
	return config.Assemble(input)
}

// peersOf returns the addresses of the other pods behind the headless Service.
func (f *Fleet) peersOf(p *pod) (addresses []string) {
	f.mutex.Lock()
	defer f.mutex.Unlock()
	for other := range f.byService[p.service] {
		if other != p {
			addresses = append(addresses, other.address)
		}
	}
	slices.Sort(addresses)
	return addresses
}

// waits reports whether the operator's peers.sh still keeps a pod's gateway from starting.
func (f *Fleet) waits(p *pod, ports []int, limits startscript.Limits) bool {
	object := f.latest(p)
	if object == nil {
		return true // The container has ended, and its script with it.
	}
	start, responds := peeringstart.PodOf(object), f.memberResponds(p, ports)
	if len(start.Peerings) == 0 {
		return !responds && f.waitsWithoutSigns(p)
	}
	since := p.begun.Add(f.options.BootTime)
	if issued := time.Unix(start.Sign.Issued, 0); issued.After(since) {
		since = issued
	}
	return !limits.MayStart(startscript.Situation{
		Ordinal: p.ordinal(), Word: start.Sign.Word, Silence: f.host.clock.Since(since), MemberResponds: responds,
	})
}

func (f *Fleet) memberResponds(p *pod, ports []int) bool {
	f.mutex.Lock()
	defer f.mutex.Unlock()
	for other := range f.byService[p.service] {
		if other.instance == nil {
			continue
		}
		open := monitorPorts(other.instance.Config())
		if !slices.ContainsFunc(ports, func(port int) bool { return !slices.Contains(open, port) }) {
			return true
		}
	}
	return false
}

// waitsWithoutSigns has the outcome of the peers.sh of version 0.0.4, without its delays: while there is no member,
// only one of the starting pods goes ahead. Here that is the pod with the lowest ordinal, and at a cold start pod 0.
func (f *Fleet) waitsWithoutSigns(p *pod) bool {
	f.mutex.Lock()
	defer f.mutex.Unlock()
	coldStart, lowerPodStarts := true, false
	for other := range f.byService[p.service] {
		coldStart = coldStart && other.instance == nil
		lowerPodStarts = lowerPodStarts || (other.instance == nil && other.ordinal() < p.ordinal())
	}
	return (coldStart || lowerPodStarts) && f.host.clock.Since(p.begun) < time.Duration(p.ordinal())*foundingDelay
}

func monitorPorts(loaded *config.Config) (ports []int) {
	for _, domain := range loaded.Domains {
		for object := range domain.All(config.ClassPeering) {
			ports = append(ports, object.Number("MonitorPort"))
		}
	}
	return ports
}

func (p *pod) ordinal() int {
	ordinal, _ := strconv.Atoi(p.name.Name[strings.LastIndex(p.name.Name, "-")+1:])
	return ordinal
}
