package env

import (
	"bytes"
	"cmp"
	"errors"
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	"k8s.io/apimachinery/pkg/types"

	"github.com/datapower-operator/datapower-operator/test/cluster/process"
)

// Kubectl runs kubectl in the namespace and returns what it prints.
func (e *Env) Kubectl(args ...string) string {
	e.Helper()
	out, err := e.TryKubectl("", args...)
	require.NoError(e, err)
	return out
}

// TryKubectl runs kubectl with a standard input. An error contains what kubectl said.
func (e *Env) TryKubectl(input string, args ...string) (string, error) {
	if e.Namespace != "" {
		args = append([]string{"--namespace=" + e.Namespace}, args...)
	}
	return e.command(input, args...)
}

// DeleteRecreated deletes an object that a controller creates again under the same name, and waits until the deleted
// object is gone. The wait of kubectl 1.34 cannot be used, because it can mistake the successor for the deleted object.
func (e *Env) DeleteRecreated(object string, flags ...string) {
	e.Helper()
	uid := types.UID(e.Field(object, ".metadata.uid"))
	e.Kubectl(append([]string{"delete", object, "--wait=false"}, flags...)...)
	e.Eventually("the deleted "+object+" is gone", func() bool {
		found := e.Get(object)
		return found == nil || found.GetUID() != uid
	})
}

// NoDifference waits until kubectl diff finds no difference. A single run is not enough, because kubectl reads each
// object twice and reports a status that changed between the two reads.
func (e *Env) NoDifference(input string, args ...string) {
	e.Helper()
	e.Until("kubectl diff finds no difference", func() error {
		_, err := e.TryKubectl(input, append([]string{"diff"}, args...)...)
		return err
	})
}

// Helm runs helm in the namespace, with a standard input, and returns what it prints.
func (e *Env) Helm(input string, args ...string) string {
	e.Helper()
	out, err := e.TryHelm(input, args...)
	require.NoError(e, err)
	return out
}

// TryHelm is Helm for a command that may fail.
func (e *Env) TryHelm(input string, args ...string) (string, error) {
	return e.Exec(exec.Command(HelmPath(e), append(args, "--namespace="+e.Namespace)...), input)
}

// HelmPath is the path of helm: Helm 3 beside the operator's programs, unless DATAPOWER_HELM names another.
func HelmPath(t testing.TB) string {
	t.Helper()
	return cmp.Or(os.Getenv("DATAPOWER_HELM"), filepath.Join(NeedPrograms(t), "helm"))
}

// KubectlPath is the path of kubectl, for scripts.
func (e *Env) KubectlPath() string { return e.kubectl }

func (e *Env) command(input string, args ...string) (string, error) {
	cmd := exec.Command(e.kubectl, args...)
	cmd.Env = []string{"GOGC=800"} // it exits before its garbage matters
	return e.Exec(cmd, input)
}

// Exec runs a program with the administrator's kubeconfig. An error contains what the program said.
func (e *Env) Exec(cmd *exec.Cmd, input string) (string, error) {
	var out, problems bytes.Buffer
	cmd.Env = append(append(os.Environ(), "KUBECONFIG="+e.Kubeconfig, "KUBECACHEDIR="+e.kubectlCache), cmd.Env...)
	cmd.Stdin, cmd.Stdout, cmd.Stderr = strings.NewReader(input), &out, &problems
	if err := e.run(cmd); err != nil {
		assert.NoError(e, crashIn(cmd.Path, problems.String())) // A test that expects an error must not accept a panic.
		return "", fmt.Errorf("%s: %w\n%s%s", strings.Join(cmd.Args, " "), err, problems.String(), out.String())
	}
	return strings.TrimSpace(out.String()), nil
}

// run runs a command. It kills a command that hangs, or that waits for an operator with a fault.
func (e *Env) run(cmd *exec.Cmd) error {
	if err := e.spawn(cmd); err != nil {
		return err
	}
	ended := make(chan error, 1)
	go func() { ended <- cmd.Wait() }()
	deadline := time.Now().Add(2 * e.Patience) // kubectl may itself wait for as long as the test does
	for {
		select {
		case err := <-ended:
			return err
		case <-time.After(Quiet):
			if fault := errors.Join(faultFor(e), e.canceled()); fault != nil || time.Now().After(deadline) {
				_ = cmd.Process.Kill()
				return errors.Join(fault, <-ended)
			}
		}
	}
}

// spawn starts a command that dies with the test. In a cluster that the test has not started, the command stays in the
// terminal's process group instead, because the user's kubeconfig may prompt for a password.
func (e *Env) spawn(cmd *exec.Cmd) error {
	if e.Cluster == nil {
		return cmd.Start()
	}
	return process.Spawn(cmd)
}
