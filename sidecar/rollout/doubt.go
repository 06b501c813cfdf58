// SPDX-License-Identifier: Apache-2.0

package rollout

import (
	"context"

	"github.com/datapower-operator/datapower-operator/api/datapower"
	"github.com/datapower-operator/datapower-operator/api/datapower/v1beta1"
	"github.com/datapower-operator/datapower-operator/api/datapower/v1beta3"
	"github.com/datapower-operator/datapower-operator/internal/rollout/rolloutstate"
	"github.com/datapower-operator/datapower-operator/internal/service/operating"
)

// expireApproval removes a promotion that has yielded to a doubt. That promotion would end a later soak of the revision
// at once, for example after the loss of the rollout with its counts.
func (r *Roller) expireApproval(
	ctx context.Context, service *v1beta3.DataPowerService, current *v1beta1.DataPowerRollout, plan rolloutstate.Plan,
) error {
	soak := rolloutstate.SoakOf(current)
	isHeld := plan.State == rolloutstate.Verifying && soak.HasBegunUnder(plan.Policy) && plan.IsInDoubt(soak, service)
	if !isHeld || !operating.Of(service.Annotations).YieldsToDoubt {
		return nil
	}
	return r.removeAnnotations(ctx, service, datapower.PromoteRevisionAnnotation)
}
