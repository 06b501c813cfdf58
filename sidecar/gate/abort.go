// SPDX-License-Identifier: Apache-2.0

package gate

// lacksAbort reports whether the helm-operator has recorded an abort that the rollout does not have yet. An abort
// replaces any other verdict.
func (o Observation) lacksAbort() bool {
	isDesired := o.Rollout != nil && o.Rollout.Name == o.Plan.Desired
	return isDesired && o.Plan.Verdict.IsAborted() && !o.verdict().IsAborted()
}

// abortOrCheck lets an abort precede all checks. The decision names the canary, so that its log is saved before its
// deletion.
func (t *trial) abortOrCheck() Decision {
	if !t.lacksAbort() {
		return t.check()
	}
	decision := rejectWith(t.Plan.Verdict)
	decision.Canary = t.canary
	return decision
}
