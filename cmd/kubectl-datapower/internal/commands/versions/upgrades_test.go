// SPDX-License-Identifier: Apache-2.0

package versions

import (
	"testing"

	"github.com/spf13/cobra"
	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/datapower-operator/datapower-operator/api/datapower/v1beta3"
	"github.com/datapower-operator/datapower-operator/cmd/kubectl-datapower/internal/cli"
	. "github.com/datapower-operator/datapower-operator/test/lib/plugintest"
)

func TestAServiceGetsTheNewerVersionsWithTheLicencesOfItsEdition(t *testing.T) {
	service := Service()
	service.Spec.License.Use = v1beta3.LicenseUseDevelopersLimited
	service.Status.Versions.Reconciled = "10.6.0.10"
	u := WithCluster(cli.Scheme, func(u *Terminal) *cobra.Command {
		connect := func() (cli.Clients, error) { return cli.Clients{Objects: u.Cluster(), Namespace: "prod"}, nil }
		return NewCommand(cli.Options{IOStreams: u.Streams(), Connect: connect})
	})(t, service)
	require.NoError(t, u.Run("gw"))
	assert.Regexp(t, `(?m)^10\.6\.0\.11 .* L-PYHE-KX6R8F `, u.Out.String())
	assert.NotRegexp(t, `(?m)^10\.6\.0\.(9|10) |L-EYGU-PVGRBC`, u.Out.String())
}

func TestAVersionThatTheCatalogueLacksHasNewerVersionsToo(t *testing.T) {
	for running, count := range map[string]int{"10.6.0.9": 1, "12.0.0.0": 0, "unknown": 2} {
		assert.Len(t, newerThan(running, []version{{Version: "10.6.0.10"}, {Version: "10.6.0.2"}}), count, running)
	}
}
