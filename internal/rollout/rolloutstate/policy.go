package rolloutstate

import (
	"crypto/sha256"
	"encoding/json"
	"fmt"

	"k8s.io/utils/ptr"

	"github.com/datapower-operator/datapower-operator/api/datapower/v1beta3"
	"github.com/datapower-operator/datapower-operator/internal/service/expose"
	"github.com/datapower-operator/datapower-operator/internal/service/operating"
)

// Policy says how the revisions of a service are rolled out. It follows from the effective spec.
type Policy struct {
	// Gate is set if the rollout gate verifies each candidate. It is nil in manual mode. It has no requests.
	Gate *v1beta3.RolloutGate `json:"gate,omitempty"`
	// Requests is the [RequestsDigest] of the gate's requests. The requests themselves do not belong into the plan's
	// annotation, because they are large and may contain credentials.
	Requests string `json:"requests,omitempty"`
	// Ports are the target ports of spec.expose, which the gate protects.
	Ports []int32 `json:"ports,omitempty"`
	// Retry identifies the last retry that the helm-operator has begun. It is a [RequestedRetry].
	Retry string `json:"retry,omitempty"`
	// Operated is true if the sidecar replaces the pods, and false if Kubernetes does.
	Operated bool `json:"operated,omitempty"`
	// Surge is true if an extra pod runs during a rollout, so that the service keeps all its replicas.
	Surge bool `json:"surge,omitempty"`
	// SurgeConflict says why the running service gets no extra pod, although its own spec asks for one.
	SurgeConflict string `json:"surgeConflict,omitempty"`
	// HasForeignReplicas is true if Surge is false because another program sets the replicas.
	HasForeignReplicas bool `json:"hasForeignReplicas,omitempty"`
	// Manual is true if the user sets the partition.
	Manual bool `json:"manual,omitempty"`
	// Partition is the user's partition in manual mode.
	Partition int32 `json:"partition,omitempty"`
}

// PolicyOf returns the policy of a service with its effective spec. operated says who replaces the pods if there is
// no gate, no extra pod and no manual mode: the chart then renders OnDelete exactly if the peering is monitored.
func PolicyOf(service *v1beta3.DataPowerService, operated bool) Policy {
	if Manual(service) {
		return Policy{Manual: true, Partition: ptr.Deref(service.Spec.UpdateStrategy.Partition, 0)}
	}
	var policy Policy
	if service.Spec.RolloutGate != nil {
		gate := *service.Spec.RolloutGate
		policy.Requests, gate.Requests = RequestsDigest(gate.Requests), nil
		policy.Gate, policy.Ports = &gate, expose.TargetPorts(&service.Spec)
	}
	return policy.WithSurge(UsesSurge(&service.Spec), operated)
}

// WithSurge returns the policy with or without an extra pod, and decides who replaces the pods.
func (p Policy) WithSurge(surge, isMonitored bool) Policy {
	p.Surge = surge
	p.Operated = isMonitored || p.Gate != nil || surge
	return p
}

// RequestsDigest identifies the requests of a rollout gate. It is empty if there are none.
func RequestsDigest(requests []v1beta3.GateRequest) string {
	if len(requests) == 0 {
		return ""
	}
	encoded, _ := json.Marshal(requests) //nolint:errchkjson // The type has only strings and numbers.
	return fmt.Sprintf("%.16x", sha256.Sum256(encoded))
}

// Manual reports whether the user sets the partition. Then the operator neither gates nor pauses a rollout.
func Manual(service *v1beta3.DataPowerService) bool {
	return service.Spec.UpdateStrategy != nil && service.Spec.UpdateStrategy.Mode == "manual"
}

// PauseRequested reports whether the user has paused the rollouts of a service.
func PauseRequested(service *v1beta3.DataPowerService) bool {
	return operating.Of(service.Annotations).PauseRollout && !Manual(service)
}

// Accepted reports whether the user lets a revision go on without checks.
func Accepted(service *v1beta3.DataPowerService, revision string) bool {
	return revision != "" && operating.Of(service.Annotations).AcceptRevision == revision
}
