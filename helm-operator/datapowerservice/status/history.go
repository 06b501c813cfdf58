package status

import (
	"slices"

	"github.com/datapower-operator/datapower-operator/api/datapower/v1beta3"
	"github.com/datapower-operator/datapower-operator/internal/rolloutstate"
)

// maxHistory bounds status.rolloutHistory, because a service can keep all its rollouts.
const maxHistory = 100

// historyOf names the rollouts, nil when there is none.
func historyOf(in Input) *v1beta3.RolloutHistory {
	var names []string
	newestFirst := slices.SortedFunc(slices.Values(in.Rollouts), rolloutstate.NewestFirst)
	for _, rollout := range newestFirst {
		names = append(names, rollout.Name)
	}
	if len(names) == 0 {
		return nil
	}
	return &v1beta3.RolloutHistory{Current: names[0], Previous: names[1:min(len(names), maxHistory)]}
}
