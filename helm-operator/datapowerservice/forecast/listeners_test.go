// SPDX-License-Identifier: Apache-2.0

package forecast

import (
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	"sigs.k8s.io/yaml"

	"github.com/datapower-operator/datapower-operator/api/datapower/v1beta3"
	"github.com/datapower-operator/datapower-operator/internal/rollout/rolloutstate"
	"github.com/datapower-operator/datapower-operator/internal/rollout/traffic"
	"github.com/datapower-operator/datapower-operator/internal/service/expose"
)

func TestAClosedPortIsAnOutageUnlessTheGateChecksThatPort(t *testing.T) {
	const (
		gate         = "rolloutGate: {}"
		request      = "rolloutGate: {requests: [{name: a, port: 4180}]}"
		otherRequest = "rolloutGate: {requests: [{name: a, port: 8080}]}"
		proxy        = `{"spec": {"initContainers": [{"restartPolicy": "Always", "ports": [{"containerPort": 4180}]}]}}`
	)
	for name, c := range map[string]struct {
		spec, template, want string
		// staysOpen is true if the new files open the port. hasHiddenPorts is true if they do not show all ports.
		hasREST, staysOpen, hasHiddenPorts bool
	}{
		"no gate":                   {hasREST: true, want: Outage},
		"a gate":                    {spec: gate, hasREST: true, want: Restart},
		"a gate without REST":       {spec: gate, want: Outage},
		"a request without REST":    {spec: request, want: Restart},
		"a request to another port": {spec: otherRequest, want: Outage},
		"an ignored object":         {spec: "rolloutGate: {ignore: [{domain: a}]}", hasREST: true, want: Outage},
		"a hidden listener":         {hasHiddenPorts: true, want: Restart},
		"a removed sidecar":         {spec: gate, template: proxy, hasREST: true, want: Outage},
		"a request to the sidecar":  {spec: request, template: proxy, want: Restart},
		"a sidecar with initCmds":   {spec: gate, template: proxy, hasREST: true, hasHiddenPorts: true, want: Outage},
		"a handler for the sidecar": {spec: gate, template: proxy, staysOpen: true, want: Restart},
	} {
		f := factsOf("++", 2, "new")
		spec := "expose: {ports: [{name: web, port: 80, targetPort: 4180}]}\n" + c.spec
		require.NoError(t, yaml.UnmarshalStrict([]byte(spec), &f.Service.Spec))
		if c.hasREST {
			f.Service.Status.Firmware = []v1beta3.Firmware{{Pods: []string{"gw-0"}}}
		}
		wanted := traffic.Wanted{}
		wanted.Entries, wanted.Open = expose.Entries(f.Service.Spec.Expose), []int32{4180}
		stable := traffic.NeedsOf(wanted)
		if !c.staysOpen {
			wanted.Open = nil
		}
		if !c.staysOpen && !c.hasHiddenPorts {
			wanted.Unserved = []int32{4180}
		}
		record := &f.Staged.Record
		record.Stable.Support, record.Stable.Template = &stable, []byte(c.template)
		record.Desired.Support = new(traffic.NeedsOf(wanted, stable))
		record.Policy = rolloutstate.PolicyOf(f.Service, true)
		assert.Equal(t, c.want, Of(f).Effect, name)
	}
}
