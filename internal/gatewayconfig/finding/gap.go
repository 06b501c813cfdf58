// SPDX-License-Identifier: Apache-2.0

package finding

// Gap is a part of the inputs in which the checks could not see mistakes, or could not be certain of them. Rollout
// records store it.
type Gap struct {
	// Domain and Rule are empty if the gap affects all domains or all rules.
	Domain string `json:"domain,omitempty"`
	Rule   string `json:"rule,omitempty"`
	// Cause names what hides the mistakes, such as a malformed file. It is [Limit] if a limit hides them.
	Cause string `json:"cause"`
}

// Covers reports whether the gap can hide a mistake. The domain is empty if the mistake belongs to no single domain.
func (g Gap) Covers(rule, domain string) bool {
	if rule == RemovedValue && (g.Cause != Limit || g.Rule != "") {
		return false // The search for markers reads every file, whatever the commands do.
	}
	coversDomain := g.Domain == "" || domain == "" || g.Domain == domain
	return coversDomain && (g.Rule == "" || g.Rule == rule)
}
