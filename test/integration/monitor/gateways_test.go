//go:build slow

package monitor_test

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"

	"github.com/datapower-operator/datapower-operator/test/gateway"
	"github.com/datapower-operator/datapower-operator/test/lib/env"
)

func TestAServiceReportsWhatItsGatewaysSayWithoutMonitoredPeering(t *testing.T) {
	t.Parallel()
	s := shared.In(t, "reports")
	for _, name := range []string{"gw", "off"} {
		s.Apply(env.Monitor(name, "{lifecycleDebounceMs: 1000}"))
	}
	before := shared.Fleet.Requests().Last()
	s.Apply(env.Peered("gw", 1, "cryptoMode: fips-140-3-l1", "image: example.com/fips:1"))
	s.Apply(env.Service("off", "cryptoMode: fips-140-3-l1", "image: example.com/fips:1"))
	// A simulated pod is ready before its gateway runs. On a busy machine the operator's few attempts are over by then.
	s.Eventually("the gateways run", func() bool { return len(shared.Fleet.ServiceInstances(s.Namespace, "gw")) == 3 })
	s.Kubectl("annotate", "dpm", "gw", "datapower.ibm.com/inspect=now")
	s.Becomes("dp/gw", "{.status.firmware[*].info.version} {.status.firmware[*].pods}", gateway.DefaultFirmware+` ["gw-0","gw-1","gw-2"]`)
	s.Says("dp/gw", "Stalled", "True", "spec.cryptoMode", `the mode is permissive on pods "gw-0", "gw-1", "gw-2"`)
	s.Says("dp/gw", "Ready", "False", "spec.cryptoMode")
	s.Says("dp/off", "Warning", "True", `spec.cryptoMode fips-140-3-l1 could not be confirmed on pods "off-0"`)
	s.Ready("off")

	s.Kubectl("scale", "dp/gw", "--replicas=2")
	s.Becomes("dp/gw", ".status.firmware[*].pods", `["gw-0","gw-1"]`)
	asked := map[string]int{}
	for _, request := range shared.Fleet.Requests().Since(before) {
		if strings.HasPrefix(request.Instance, "reports/") && request.Path == "/mgmt/status/default/FirmwareVersion3" {
			asked[request.Instance]++
		}
	}
	assert.Equal(t, map[string]int{"reports/gw-0": 1, "reports/gw-1": 1, "reports/gw-2": 1}, asked)
}
