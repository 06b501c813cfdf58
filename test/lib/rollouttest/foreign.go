// SPDX-License-Identifier: Apache-2.0

package rollouttest

import (
	"context"
	"os/exec"
	"path/filepath"
	"strings"
	"testing"

	"github.com/datapower-operator/datapower-operator/test/lib/env"
	"github.com/datapower-operator/datapower-operator/test/lib/ibm"
)

// Metering is the field of the spec that keeps the metering annotations of [Cluster.StartForeign].
const Metering = "annotations: {productName: gateway}"

// StartForeign runs a test in parallel, and returns a service that has two ready gateways of IBM's operator.
func (c *Cluster) StartForeign(t *testing.T, namespace string, isPaused bool, spec ...string) *ibm.Deployment {
	t.Helper()
	t.Parallel()
	return DeployForeign(c.In(t, namespace), ibm.Traits{IsMetered: true, IsNotPaused: !isPaused},
		append([]string{"replicas: 2", WithVolume}, spec...)...)
}

// DeployForeign creates the service gw under IBM's operator.
func DeployForeign(e *env.Env, traits ibm.Traits, spec ...string) *ibm.Deployment {
	e.Helper()
	secret, service, _ := strings.Cut(env.Service("gw", spec...), "---\n")
	e.Apply(secret)
	return ibm.Deploy(e, env.Objects(e, service)[0], traits)
}

// PluginCommand returns a call of kubectl datapower in the namespace of a test.
func PluginCommand(ctx context.Context, e *env.Env, args ...string) *exec.Cmd {
	program := filepath.Join(env.NeedPrograms(e), "kubectl-datapower")
	return exec.CommandContext(ctx, program, append(args, "-n", e.Namespace)...)
}

// Migrate runs kubectl datapower migrate for the service gw, and answers its question.
func Migrate(e *env.Env, answer string) (string, error) {
	return e.Exec(PluginCommand(e.Context(), e, "migrate", "gw", "--operator-namespace="+e.Namespace), answer)
}
