// SPDX-License-Identifier: Apache-2.0

package rollout

import (
	"context"
	"encoding/json"

	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/datapower-operator/datapower-operator/api/datapower/v1beta3"
)

// storedSpec returns the stored spec of a service as JSON, for the record in a DataPowerRollout. The argument has the
// effective spec. That spec must not be recorded, because "rollout undo" would copy the chart values into the service.
func (r *Roller) storedSpec(ctx context.Context, service *v1beta3.DataPowerService) ([]byte, error) {
	stored := service // without chart values both specs are the same
	if r.Config != nil {
		stored = &v1beta3.DataPowerService{}
		if err := r.Client.Get(ctx, client.ObjectKeyFromObject(service), stored); err != nil {
			return nil, err
		}
	}
	return json.Marshal(stored.Spec)
}
