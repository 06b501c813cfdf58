// SPDX-License-Identifier: Apache-2.0

//go:build slow

package argocd_test

import (
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/datapower-operator/datapower-operator/test/lib/env"
)

// application is the Application of the GitOps guide, with a Git repository and a namespace of its own.
type application struct {
	*env.Env
	repository string
	// name is the Application for [env.Env], and argo is the view of its namespace.
	name string
	argo *env.Env
}

// files are the manifests of a commit by their names. An empty manifest removes the file.
type files map[string]string

// newApplication commits the first files, and creates the Application.
func newApplication(t *testing.T, e *env.Env, namespace string, first files) *application {
	t.Helper()
	a := newRepository(t, e, namespace)
	a.deploy(first)
	return a
}

// newRepository returns an application with an empty folder, and without the Application.
func newRepository(t *testing.T, e *env.Env, namespace string) *application {
	t.Helper()
	a := &application{Env: e.In(t, namespace), repository: t.TempDir(), name: "applications.argoproj.io/" + namespace}
	a.argo = a.At(home)
	t.Cleanup(func() {
		if t.Failed() {
			t.Log(a.argo.Kubectl("get", a.name, "--output=yaml"))
		}
	})
	return a
}

// deploy commits the folder with further files, and creates the Application.
func (a *application) deploy(first files) {
	a.Helper()
	a.git("init", "--initial-branch=main")
	a.write(first)
	a.argo.Apply(strings.NewReplacer(
		"https://git.example.com/gateways.git", "file://"+a.repository, "overlays/prod", ".", "shop", a.Namespace,
	).Replace(env.Shown(a, "docs/guides/gitops.md", "application.yaml")))
}

func (a *application) git(args ...string) string {
	a.Helper()
	identity := []string{"-C", a.repository, "-c", "user.name=test", "-c", "user.email=test@example.com"}
	out, err := a.Exec(exec.Command("git", append(identity, args...)...), "")
	require.NoError(a, err)
	return out
}

func (a *application) write(changed files) {
	a.Helper()
	for name, manifest := range changed {
		path := filepath.Join(a.repository, name+".yaml")
		if manifest == "" {
			require.NoError(a, os.Remove(path))
		} else {
			require.NoError(a, os.WriteFile(path, []byte(manifest), 0o600))
		}
	}
	a.git("add", "--all")
	a.git("commit", "--message=change")
}

func (a *application) commit(changed files) {
	a.Helper()
	a.write(changed)
	a.refresh()
}

func (a *application) revert() {
	a.Helper()
	a.git("revert", "--no-edit", "HEAD")
	a.refresh()
}

// refresh stands for the webhook of a Git server.
func (a *application) refresh() {
	a.Helper()
	a.argo.Patch(a.name, `{"metadata":{"annotations":{"argocd.argoproj.io/refresh":"normal"}}}`)
}

// succeeds waits until Argo CD has applied all waves of the newest commit, and everything is healthy.
func (a *application) succeeds() {
	a.Helper()
	a.argo.Becomes(a.name, "{.operation}{.status.sync.revision} {.status.sync.status} {.status.health.status}",
		a.git("rev-parse", "HEAD")+" Synced Healthy")
}

// reports waits until Argo CD shows a health for the only resource of a kind.
func (a *application) reports(kind, health string) {
	a.Helper()
	a.argo.Becomes(a.name, fmt.Sprintf(`{.status.resources[?(@.kind==%q)].health.status}`, kind), health)
}
