// SPDX-License-Identifier: Apache-2.0

package lint

import (
	"context"
	"fmt"
	"slices"

	"github.com/datapower-operator/datapower-operator/api/datapower/v1beta3"
	"github.com/datapower-operator/datapower-operator/cmd/kubectl-datapower/internal/project/manifest"
	"github.com/datapower-operator/datapower-operator/internal/gatewayconfig/finding"
	"github.com/datapower-operator/datapower-operator/internal/rollout/gaterequest"
)

// requestSecrets checks that the Secrets of the gate's requests have usable values. It skips a request that needs a
// Secret which is not in the files.
func (l *Linter) requestSecrets(object manifest.Object, service *v1beta3.DataPowerService, all []manifest.Object) {
	gate := service.Spec.RolloutGate
	if gate == nil || len(gaterequest.Validate(gate.Requests, nil)) > 0 { // Admission reports an invalid request.
		return
	}
	secrets := manifest.Secrets{Files: all, Namespace: service.Namespace}
	isAbsent := func(name string) bool { return !secrets.Has(name) }
	for i := range gate.Requests {
		one := gate.Requests[i : i+1]
		if slices.ContainsFunc(gaterequest.SecretNames(one), isAbsent) {
			continue
		}
		if request := gaterequest.Prepare(context.Background(), secrets, one)[0]; request.Problem() != "" {
			l.Error(object.Field(fmt.Sprintf("spec.rolloutGate.requests[%d]", i)), finding.InvalidValue,
				fmt.Sprintf("request %s cannot be sent: %s: correct the Secret", request.Name(), request.Problem()))
		}
	}
}
