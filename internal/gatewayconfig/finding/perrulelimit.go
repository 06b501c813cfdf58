// SPDX-License-Identifier: Apache-2.0

package finding

// reserve is how many entries of each rule fit into a [PerRuleLimit] that other rules have filled.
const reserve = 50

// PerRuleLimit bounds a list that a rollout record stores. It has [MaxListed] entries, and a reserve for each rule,
// so that many findings of one rule switch no other rule off. The zero value is ready.
type PerRuleLimit struct {
	total  int
	byRule map[string]int
}

// Take reports whether another entry of a rule fits, and counts that entry.
func (r *PerRuleLimit) Take(rule string) bool {
	if r.total >= MaxListed && r.byRule[rule] >= reserve {
		return false
	}
	if r.byRule == nil {
		r.byRule = map[string]int{}
	}
	r.total++
	r.byRule[rule]++
	return true
}
