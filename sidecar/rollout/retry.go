// SPDX-License-Identifier: Apache-2.0

package rollout

import (
	"context"
	"encoding/json"
	"fmt"
	"strings"

	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/apimachinery/pkg/types"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/datapower-operator/datapower-operator/api/datapower"
	"github.com/datapower-operator/datapower-operator/api/datapower/v1beta1"
	"github.com/datapower-operator/datapower-operator/api/datapower/v1beta3"
	"github.com/datapower-operator/datapower-operator/internal/rollout/rolloutstate"
)

// removeEndedVerdict removes a rejection that a retry has ended, and a pass that the plan overrules. Call it after the
// status is written, because readers distrust the status of a rollout that still has such a verdict.
func (r *Roller) removeEndedVerdict(
	ctx context.Context, service *v1beta3.DataPowerService, current *v1beta1.DataPowerRollout, plan rolloutstate.Plan,
) error {
	verdict := rolloutstate.VerdictOf(current)
	if !verdict.IsRetried(plan.Policy) && !plan.Overrules(verdict, service) {
		return nil
	}
	path := "/metadata/annotations/" + strings.ReplaceAll(datapower.VerdictAnnotation, "/", "~1")
	patch, err := json.Marshal([]map[string]string{
		{"op": "test", "path": path, "value": current.Annotations[datapower.VerdictAnnotation]},
		{"op": "remove", "path": path},
	})
	if err == nil {
		err = r.Client.Patch(ctx, current.DeepCopy(), client.RawPatch(types.JSONPatchType, patch))
	}
	if err != nil && !apierrors.IsInvalid(err) { // The test fails if the cache is behind.
		return fmt.Errorf("remove the previous verdict from rollout %s: %w", current.Name, err)
	}
	return nil
}
