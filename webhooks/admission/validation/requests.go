// SPDX-License-Identifier: Apache-2.0

package validation

import (
	"github.com/datapower-operator/datapower-operator/api/datapower/v1beta3"
	"github.com/datapower-operator/datapower-operator/internal/gatewayconfig/credentials"
	"github.com/datapower-operator/datapower-operator/internal/rollout/gaterequest"
)

// gateRequests validates the requests of the rollout gate. Every port is allowed, including that of REST management,
// because a request goes only to the tenant's own pods and carries no credential of the operator.
func (f *findings) gateRequests(spec *v1beta3.DataPowerServiceSpec) {
	requests, path := orEmpty(spec.RolloutGate).Requests, specPath.Child("rolloutGate", "requests")
	f.errors = append(f.errors, gaterequest.Validate(requests, path)...)
	if len(requests) > 0 && orEmpty(spec.UpdateStrategy).Mode == manual {
		f.warn(path, "are not sent while spec.updateStrategy.mode is manual: run kubectl datapower test instead")
	}
	for i, request := range requests {
		for j, header := range request.Headers {
			if credentials.IsSecretHeader(header.Name, header.Value) {
				f.warn(path.Index(i).Child("headers").Index(j).Child("value"),
					"seems to be a credential, which every reader of the service can see: use valueFrom")
			}
		}
	}
}
