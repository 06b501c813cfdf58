// SPDX-License-Identifier: Apache-2.0

// Package webhooksidecar starts sidecars that serve the webhooks to a real API server, and checks that the API server
// calls them.
package webhooksidecar

import (
	"net/http"
	"strings"

	"github.com/datapower-operator/datapower-operator/test/lib/env"
)

// Sidecar is a running sidecar.
type Sidecar struct {
	*env.Program
	env   *env.Env
	ready string // URL
}

// Start starts the sidecar of an operator that runs in the namespace of the Env, and watches that namespace. Each
// setting is a flag or an environment variable, and overrides the default.
func Start(s *env.Env, settings ...string) *Sidecar {
	s.Helper()
	return StartAs(s, "", settings...)
}

// StartAs is [Start] with the identity of a kubeconfig file. An empty path selects the operator's own identity.
func StartAs(s *env.Env, kubeconfig string, settings ...string) *Sidecar {
	s.Helper()
	probe := env.FreeAddress(s)
	command := env.Command{
		Program: "sidecar", Kubeconfig: kubeconfig,
		Env: []string{"POD_NAMESPACE=" + s.Namespace, "WATCH_NAMESPACE=" + s.Namespace},
		Args: []string{
			"--health-probe-bind-address=" + probe, "--webhook-host=127.0.0.1",
			"--webhook-bind-address=127.0.0.1:0", "--webhook-drain=0", "--conversion=off",
		},
	}
	for _, setting := range settings {
		if strings.HasPrefix(setting, "--") {
			command.Args = append(command.Args, setting)
		} else {
			command.Env = append(command.Env, setting)
		}
	}
	return &Sidecar{Program: s.Start(command), env: s, ready: "http://" + probe + "/readyz"}
}

// IsReady reports whether the readiness probe passes.
func (s *Sidecar) IsReady() bool {
	response, err := http.Get(s.ready) //nolint:noctx // a probe
	if err != nil {
		return false
	}
	defer func() { _ = response.Body.Close() }()
	return response.StatusCode == http.StatusOK
}

// UntilReady waits until the readiness probe passes, and returns the sidecar.
func (s *Sidecar) UntilReady() *Sidecar {
	s.env.Helper()
	s.env.Eventually("the sidecar is ready", s.IsReady)
	return s
}
