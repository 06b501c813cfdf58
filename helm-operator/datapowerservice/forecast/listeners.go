// SPDX-License-Identifier: Apache-2.0

package forecast

import (
	"fmt"
	"slices"

	corev1 "k8s.io/api/core/v1"

	"github.com/datapower-operator/datapower-operator/api/datapower/v1beta3"
	"github.com/datapower-operator/datapower-operator/internal/rollout/rolloutrecord"
	"github.com/datapower-operator/datapower-operator/internal/service/expose"
)

// portsWithoutListener names the ports that stay in the Service, although the new revision closes their target. It
// leaves out a port if the rollout gate would reject the change for that port.
func (f Facts) portsWithoutListener() (ports []string) {
	record := f.Staged.Record
	if record.Stable == nil || f.restarts() == 0 {
		return nil
	}
	stable := record.Stable.Needs()
	desired := record.Desired.Needs()
	sidecarPorts := sidecarPortsOf(*record.Stable)
	for _, entry := range desired.Entries {
		target := entry.TargetPort.IntVal
		wasOfSidecar := slices.Contains(sidecarPorts, target)
		// With initCmds or a custom image, a port is open only on trust. That trust does not replace a removed sidecar.
		losesSidecar := wasOfSidecar && slices.Contains(desired.Trusted, target)
		isClosed := losesSidecar || !desired.Serves(entry)
		wasServed := func(old expose.Entry) bool { return old.Port == entry.Port && stable.Serves(old) }
		isCheckedByGate := f.gateSendsRequestTo(target) || (!wasOfSidecar && f.gateComparesListeners(target))
		if isClosed && !isCheckedByGate && slices.ContainsFunc(stable.Entries, wasServed) {
			ports = append(ports, fmt.Sprint("the listener behind port ", entry.Port))
		}
	}
	return ports
}

func (f Facts) gateSendsRequestTo(port int32) bool {
	hasPort := func(request v1beta3.GateRequest) bool { return request.Port == port }
	return f.Staged.Record.Policy.Gate != nil && slices.ContainsFunc(f.Service.Spec.RolloutGate.Requests, hasPort)
}

// gateComparesListeners reports whether the gate certainly finds out that DataPower no longer listens on a port. The
// gate needs the REST management of an old gateway, and lets the listener of an ignored object close.
func (f Facts) gateComparesListeners(port int32) bool {
	policy := f.Staged.Record.Policy
	hasRESTManagement := len(f.Service.Status.Firmware) > 0 // The gateways report their firmware through REST.
	seesAllObjects := policy.Gate != nil && len(policy.Gate.Ignore) == 0
	return seesAllObjects && hasRESTManagement && slices.Contains(policy.Ports, port)
}

// sidecarPortsOf returns the ports that the sidecars of a revision declare.
func sidecarPortsOf(revision rolloutrecord.Revision) []int32 {
	template, err := revision.PodTemplate()
	if err != nil {
		return nil
	}
	var ports []int32
	for _, container := range template.Spec.InitContainers {
		for _, port := range container.Ports {
			if container.RestartPolicy != nil && port.Protocol != corev1.ProtocolUDP {
				ports = append(ports, port.ContainerPort)
			}
		}
	}
	return ports
}
