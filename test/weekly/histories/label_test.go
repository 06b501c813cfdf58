// SPDX-License-Identifier: Apache-2.0

//go:build slow

package histories_test

import (
	"fmt"

	"github.com/stretchr/testify/require"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/datapower-operator/datapower-operator/test/lib/webhooksidecar"
)

// label updates only the metadata of the service. The sidecar serves the webhooks for this one event, because they
// would refuse the mistakes of other events, and all edits while the sidecar is killed.
func (r *run) label() {
	r.kill(sidecar)
	r.startOperator("--webhooks=true", "--webhook-host=127.0.0.1", "--webhook-bind-address=127.0.0.1:0")
	r.waitFor(func() bool { return r.isDefaulted() && webhooksidecar.Admits(r.Env) == nil })
	require.True(r, r.failed() || r.isDefaulted(), "the defaulting webhook does not work")
	r.Patch("dp/gw", fmt.Sprintf(`{"metadata":{"labels":{"team":"team-%d"}}}`, r.events))

	r.kill(sidecar)
	r.Kubectl(append([]string{"delete", "--ignore-not-found"}, webhooksidecar.Configurations(r.Namespace)...)...)
	r.waitFor(func() bool {
		return r.Kube.Create(r.Context(), webhooksidecar.Service(r.Env, "dry"), client.DryRunAll) == nil
	})
	r.startOperator()
}

// isDefaulted reports whether the API server calls the defaulting webhook.
func (r *run) isDefaulted() bool {
	service := webhooksidecar.Service(r.Env, "dry")
	err := r.Kube.Create(r.Context(), service, client.DryRunAll)
	spec, _ := service.Object["spec"].(map[string]any)
	return err == nil && spec["livenessProbe"] != nil
}
