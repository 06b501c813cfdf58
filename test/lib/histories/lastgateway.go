// SPDX-License-Identifier: Apache-2.0

package histories

// These events are the loss of a node. Only an [opening] draws them.
const (
	// LoseNode makes pod 0 unready. The pod stays until ReturnNode, even if it is deleted.
	LoseNode   Kind = "lose-node"
	ReturnNode Kind = "return-node"
)

// leaveToKubernetes changes a shape to two gateways that Kubernetes' own rolling update replaces.
func leaveToKubernetes(s *Shape) {
	*s = Shape{Replicas: 2, Volumes: s.Volumes, Exposed: true, Ingress: s.Ingress, Route: s.Route}
}

// PodRolled records that Kubernetes' StatefulSet controller deletes a pod. Call [Checker.PodDeleted] next.
func (c *Checker) PodRolled(ordinal int) {
	p := c.pods[ordinal]
	isGateway := p != nil && p.ready && ordinal < c.replicas
	isLastOfSeveral := isGateway && c.replicas > 1 && c.readyPods() == 1
	// The operator cannot know which gateways will serve a moment after its write of the StatefulSet.
	if isLastOfSeveral && !c.shape.Manual() && c.hadTime(max(c.readinessChangedAt, c.disturbedAt)) {
		c.violate(Available, "last-gateway", "a change takes pod %d, although %s", ordinal, c.describePods())
	}
}
