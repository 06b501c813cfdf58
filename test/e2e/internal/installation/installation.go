// SPDX-License-Identifier: Apache-2.0

//go:build e2e

// Package installation installs and removes the operator by its manifests, with the commands of docs/install.md.
package installation

import (
	"os/exec"
	"path/filepath"

	"github.com/stretchr/testify/require"

	"github.com/datapower-operator/datapower-operator/test/lib/env"
)

// Namespace is the operator's namespace.
const Namespace = "datapower-system"

// Install applies the manifests of a checkout as `make deploy` does, and waits until the webhooks respond.
func Install(e *env.Env, checkout, image string) {
	e.Helper()
	e.Kubectl("apply", "--server-side", "-k", filepath.Join(checkout, "config/crd"))
	e.At("").Apply(manifests(e, checkout, image), "--server-side")
	RolledOut(e)
	// The nodes learn some moments after the rollout where the webhooks' Service leads: docs/install.md says so.
	sample := env.File(e, "config/samples/service-minimal.yaml")
	e.Until("the webhooks answer", func() error {
		_, err := e.At("default").TryKubectl("", "apply", "--dry-run=server", "-f", sample)
		return err
	})
}

// RolledOut waits until the operator's Deployment has finished its rollout.
func RolledOut(e *env.Env) {
	e.Helper()
	e.At(Namespace).Kubectl("rollout", "status", "deployment/datapower-operator", "--timeout=240s")
}

// Remove deletes the CRDs while the operator runs, and then the operator.
func Remove(e *env.Env, checkout, image string) {
	e.Helper()
	e.Kubectl("delete", "-k", filepath.Join(checkout, "config/crd"))
	_, err := e.At("").TryKubectl(manifests(e, checkout, image), "delete", "--filename=-")
	require.NoError(e, err)
}

func manifests(e *env.Env, checkout, image string) string {
	e.Helper()
	cmd := exec.CommandContext(e.Context(), filepath.Join(checkout, "hack/manifests.sh"))
	cmd.Env = []string{"IMAGE=" + image, "KUBECTL=" + e.KubectlPath(), "NAMESPACE=" + Namespace}
	output, err := e.Exec(cmd, "")
	require.NoError(e, err)
	return output
}
