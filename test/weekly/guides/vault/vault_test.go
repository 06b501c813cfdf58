// SPDX-License-Identifier: Apache-2.0

//go:build slow

package vault_test

import (
	"encoding/json"
	"os"
	"os/exec"
	"path/filepath"
	"strconv"
	"strings"
	"syscall"

	"github.com/stretchr/testify/require"
	corev1 "k8s.io/api/core/v1"

	"github.com/datapower-operator/datapower-operator/test/cluster/process"
	"github.com/datapower-operator/datapower-operator/test/lib/env"
)

// annotationPrefix begins the name of each annotation of the injector.
const annotationPrefix = "vault.hashicorp.com/"

// vault is a real Vault on loopback. Its commands run in a folder of the test.
type vault struct {
	*env.Env
	folder, programs, address string
}

// startVault downloads Vault, starts it, and enables the Kubernetes auth method.
func startVault(e *env.Env) vault {
	e.Helper()
	programs, err := e.Exec(exec.CommandContext(e.Context(), env.File(e, "hack/download.sh"), "vault"), "")
	require.NoError(e, err, "this test needs micromamba, mamba or conda")
	v := vault{Env: e, folder: e.TempDir(), programs: programs, address: env.FreeAddress(e)}
	v.start("server", "-dev", "-dev-root-token-id=root", "-dev-no-store-token", "-dev-listen-address="+v.address)
	e.Until("Vault is unsealed", func() error { return v.try("vault status") })
	v.run("vault auth enable kubernetes")
	return v
}

func (v vault) variables() []string {
	return []string{
		"PATH=" + v.programs + ":" + os.Getenv("PATH"), "HOME=" + v.folder, "VAULT_ADDR=http://" + v.address,
		"no_proxy=127.0.0.1",
	}
}

func (v vault) write(file, content string) {
	v.Helper()
	require.NoError(v, os.WriteFile(filepath.Join(v.folder, file), []byte(content), 0o600))
}

// try runs a shell script as Vault's administrator.
func (v vault) try(script string) error {
	cmd := exec.CommandContext(v.Context(), "sh", "-e")
	cmd.Dir = v.folder
	cmd.Env = append(v.variables(), "VAULT_TOKEN=root")
	_, err := v.Exec(cmd, script)
	return err
}

func (v vault) run(script string) {
	v.Helper()
	require.NoError(v, v.try(script))
}

// start starts the program vault, and stops it at the end of the test.
func (v vault) start(args ...string) *process.Process {
	v.Helper()
	cmd := exec.CommandContext(v.Context(), filepath.Join(v.programs, "vault"), args...)
	cmd.Dir = v.folder
	cmd.Env = v.variables()
	started, err := process.Start("vault", cmd, filepath.Join(v.TempDir(), "log"))
	require.NoError(v, err)
	v.Cleanup(func() {
		started.Stop(syscall.SIGKILL, env.Patience)
		if v.Failed() {
			v.Logf("vault %s:\n%s", args[0], started.Log(20))
		}
	})
	return started
}

// connectToKubernetes lets Vault check tokens with the API server. If reviewerToken is empty, Vault presents the token
// that it checks.
func (v vault) connectToKubernetes(reviewerToken string) {
	v.Helper()
	v.write("ca.crt", string(v.Config.CAData))
	v.run("vault write auth/kubernetes/config disable_local_ca_jwt=true kubernetes_ca_cert=@ca.crt" +
		" kubernetes_host=" + v.Config.Host + " token_reviewer_jwt=" + reviewerToken)
}

// startAgent starts the agent with the configuration that the injector derives from the annotations of a pod.
func (v vault) startAgent(pod corev1.PodTemplateSpec) *process.Process {
	v.Helper()
	v.write("token", v.tokenOf(pod))
	isStrict, _ := strconv.ParseBool(pod.Annotations[annotationPrefix+"error-on-missing-key-shop.key"])
	login := map[string]any{"role": pod.Annotations[annotationPrefix+"role"], "token_path": "token"}
	method := map[string]any{"type": "kubernetes", "config": login}
	template := map[string]any{
		"destination":          "injected.key",
		"contents":             pod.Annotations[annotationPrefix+"agent-inject-template-shop.key"],
		"error_on_missing_key": isStrict,
	}
	config, err := json.Marshal(map[string]any{
		"exit_after_auth": true,
		"auto_auth":       map[string]any{"method": []any{method}},
		"template":        []any{template},
		"template_config": map[string]any{"exit_on_retry_failure": true},
	})
	require.NoError(v, err)
	v.write("agent.json", string(config))
	require.NoError(v, os.RemoveAll(filepath.Join(v.folder, "injected.key")))
	return v.start("agent", "-config=agent.json")
}

// tokenOf requests the token that the injector would give to the agent of a pod.
func (v vault) tokenOf(pod corev1.PodTemplateSpec) string {
	v.Helper()
	request := []string{"create", "token", pod.Spec.ServiceAccountName}
	named := pod.Annotations[annotationPrefix+"agent-service-account-token-volume-name"]
	for _, volume := range pod.Spec.Volumes {
		if volume.Name == named {
			audience := volume.Projected.Sources[0].ServiceAccountToken.Audience
			return v.Kubectl(append(request, "--audience="+audience)...)
		}
	}
	require.Equal(v, new(true), pod.Spec.AutomountServiceAccountToken, "the pod has no token")
	return v.Kubectl(request...)
}

// injectedKey runs the agent of a pod, and returns the file that the agent writes.
func (v vault) injectedKey(pod corev1.PodTemplateSpec) string {
	v.Helper()
	require.Zero(v, v.exitCode(v.startAgent(pod)))
	return strings.TrimSpace(env.ReadFile(v, filepath.Join(v.folder, "injected.key")))
}

func (v vault) exitCode(agent *process.Process) int {
	v.Helper()
	v.Eventually("the agent exits", func() bool {
		select {
		case <-agent.Ended():
			return true
		default:
			return false
		}
	})
	return agent.ExitCode()
}

// requireLoginError waits until the agent of a pod logs an error. The agent would retry forever.
func (v vault) requireLoginError(pod corev1.PodTemplateSpec, message string) {
	v.Helper()
	require.Contains(v, env.ReadFile(v, env.File(v, guide)), "| `"+message+"` |")
	agent := v.startAgent(pod)
	v.Eventually("the agent logs "+message, func() bool { return strings.Contains(agent.Log(20), message) })
	agent.Stop(syscall.SIGKILL, env.Patience)
}
