// SPDX-License-Identifier: Apache-2.0

package histories

import (
	"fmt"
	"maps"
	"slices"
	"time"
)

// View is what a client and a user can see at one moment, besides the pods.
type View struct {
	// Exposed means that the user has asked for the Service since the installation.
	Exposed bool
	// Invalid means that the spec or an input is invalid, so the front door need not follow the spec.
	Invalid bool
	// Selected has the ordinals of the pods that the Service selects and that have an address, ready or not.
	Selected []int
	// Ports are those of the Service, and Hosts are those of the Ingresses and routes.
	Ports []Port
	Hosts []Host
	// Blocked has the targets that a NetworkPolicy does not admit.
	Blocked []int
	// PullSecrets has, for each pod's ordinal, the pull Secrets that the pod would get if it were created again.
	PullSecrets map[int][]string

	// Stopped and Hibernated are the user's annotations.
	Stopped, Hibernated bool
	// HasSet means that the StatefulSet exists, and SetReplicas is the number in its spec.
	HasSet      bool
	SetReplicas int
	// ClaimsReady means that the service is Ready, and that no condition reports a refused spec or input.
	ClaimsReady bool
	// BlocksDrains means that a PodDisruptionBudget allows no eviction.
	BlocksDrains bool
}

// reactionGraces is how many graces a fault may last if the operator must notice it first, and then act.
const reactionGraces = 3

// See judges a view. The parts of a view are read at slightly different moments, and Kubernetes needs a moment to
// follow each write. So a fault is a violation only if it lasts while the operator runs.
func (c *Checker) See(view View) {
	c.recordAnswers(view)
	c.judgeView(view, []viewRule{
		{Reachable, "wrong-port", 1, c.wrongPort},
		{Reachable, "blocked-port", 1, c.blockedPort},
		{Reachable, "wrong-protocol", 1, c.wrongProtocol},
		{Reachable, "dangling-host", 1, danglingHost},
		{Reachable, "node-port-moved", 1, c.nodePortMoved},
		{Available, "budget-used-up", reactionGraces, c.budgetUsedUp},
		{Undoable, "undo-not-applied", reactionGraces, c.undoNotApplied},
		{Reachable, "address-lost", reactionGraces, c.addressLost},
		{Reachable, "no-endpoint", reactionGraces, c.noEndpoint},
		{Reachable, "host-not-withdrawn", reactionGraces, c.hostNotWithdrawn},
		{Reachable, "port-not-withdrawn", reactionGraces, c.portNotWithdrawn},
		{Live, "address-not-exposed", reactionGraces, c.addressNotExposed},
		{Safe, "unverified-member", 1, c.unverifiedMember},
		{Available, "excluded-by-trial", 1, c.excludedByTrial},
		{Available, "admitted-excluded", reactionGraces, c.admittedExcluded},
		{Reachable, "pull-secret-withdrawn", 1, c.pullSecretWithdrawn},
		{Truthful, "falsely-stopped", reactionGraces, c.falselyStopped},
		{Truthful, "falsely-ready", reactionGraces, c.falselyReady},
		{Operable, "not-operated", reactionGraces, c.notOperated},
		{Live, "retry-ignored", reactionGraces, c.retryIgnored},
	})
}

// SeeService is [Checker.See] for a view that has only the ports and the selector of the Service. Each fault gets one
// grace, because the model has no lag of Kubernetes.
func (c *Checker) SeeService(view View) {
	c.judgeView(view, []viewRule{
		{Reachable, "wrong-port", 1, c.wrongPort},
		{Reachable, "no-endpoint", 1, c.noEndpoint},
		{Safe, "unverified-member", 1, c.unverifiedMember},
		{Available, "admitted-excluded", 1, c.admittedExcluded},
	})
}

// viewRule is a fault that a view may have for at most a number of graces.
type viewRule struct {
	property Property
	name     string
	graces   time.Duration
	// fault describes what is wrong in a view. It returns an empty string if nothing is wrong.
	fault func(View) string
}

func (c *Checker) judgeView(view View, rules []viewRule) {
	suspected := map[string]time.Duration{}
	for _, rule := range rules {
		fault := rule.fault(view)
		if fault == "" || c.operatorDown {
			continue
		}
		since, known := c.suspected[rule.name]
		// Each event gives the operator new work, and so new time to react.
		if !known || (rule.graces == reactionGraces && since < c.lastEvent) {
			since = c.now
		}
		if suspected[rule.name] = since; c.now-since >= rule.graces*c.grace {
			c.violate(rule.property, rule.name, "%s", fault)
		}
	}
	c.suspected = suspected
}

// Suspects reports whether the last view had a fault. A test should wait until it ends or becomes a violation.
func (c *Checker) Suspects() bool { return len(c.suspected) > 0 }

func (c *Checker) pullSecretWithdrawn(view View) string {
	for _, ordinal := range slices.Sorted(maps.Keys(view.PullSecrets)) {
		p := c.pods[ordinal]
		if p != nil && !view.Hibernated && !slices.Contains(view.PullSecrets[ordinal], p.version.PullSecret) {
			return fmt.Sprintf("pod %d with %s could not be created again with its pull Secret %s",
				ordinal, p.version.Name, p.version.PullSecret)
		}
	}
	return ""
}

func (c *Checker) falselyStopped(view View) string {
	if !view.ClaimsReady || !view.Stopped || len(c.pods) == 0 {
		return ""
	}
	return "the stopped service is Ready, but " + c.describePods()
}

func (c *Checker) falselyReady(view View) string {
	if !view.ClaimsReady || c.Converged() {
		return ""
	}
	return "the service is Ready and refuses nothing, but " + c.describePods()
}

// notOperated checks the number of pods, which must follow the user whether the inputs are valid or not.
func (c *Checker) notOperated(view View) string {
	switch {
	case view.Hibernated && view.HasSet:
		return "the hibernated service still has its StatefulSet"
	case view.Hibernated:
		return "" // Hibernation deletes no pod that the user has orphaned.
	case !view.HasSet:
		return "the StatefulSet is not created again"
	case !c.isWantedNumber(view.SetReplicas):
		return fmt.Sprintf("the StatefulSet has %d replicas instead of %d", view.SetReplicas, c.replicas)
	case c.lacksNode:
		return "" // Kubernetes creates no successor for the pod of a lost node.
	case !c.isWantedNumber(len(c.pods)) && c.readyPods() == len(c.pods):
		// With OrderedReady, a pod that is not ready keeps Kubernetes from creating and deleting others.
		return "the StatefulSet is correct, but " + c.describePods()
	}
	return ""
}

func (c *Checker) retryIgnored(View) string {
	if !c.awaitsCanary {
		return ""
	}
	return "the retry starts no pod with " + c.desired.Name
}

func (c *Checker) readyPods() (count int) {
	for _, p := range c.pods {
		if p.ready {
			count++
		}
	}
	return count
}

// Retry records that the user has asked to repeat the check of the desired version, which the gate has rejected.
// Call it after [Checker.Desire], and only if the inputs are valid.
func (c *Checker) Retry() {
	exists, _ := c.HasDesiredPod()
	allServe := c.replicas > 0 && c.readyPods() == c.replicas
	c.awaitsCanary = allServe && !exists && !c.paused && c.gates(c.desired)
}

// PodPulls checks the pull Secrets of a pod that was just created.
func (c *Checker) PodPulls(ordinal int, secrets []string) {
	if version := c.pods[ordinal].version; !slices.Contains(secrets, version.PullSecret) {
		c.violate(Reachable, "pull-secret-lost", "pod %d starts from %s with the pull Secrets %v instead of %s",
			ordinal, version.Name, secrets, version.PullSecret)
	}
}

// ErrorRepeated records that a request of the operator has failed again and again for a minute, and whether a status
// names the cause.
func (c *Checker) ErrorRepeated(request string, reported bool) {
	if !reported {
		c.violate(Truthful, "silent-error", "%s has failed for a minute, and no status names the cause", request)
	}
}
