// SPDX-License-Identifier: Apache-2.0

package guide

import (
	"os"
	"os/exec"
	"path/filepath"
	"strings"

	"github.com/stretchr/testify/require"

	"github.com/datapower-operator/datapower-operator/test/lib/env"
)

// These are files of a [Project].
const (
	ServiceFile = "datapowerservice.yaml"
	DomainFile  = "domains/shop/shop.cfg"
	ScriptFile  = "domains/shop/scripts/hello.js"
)

// Project is the folder that kubectl datapower init writes for the service shop.
type Project struct {
	env    *env.Env
	folder string
}

// NewProject runs init with further flags for the namespace of a test. The folder must be empty.
func NewProject(e *env.Env, folder string, flags ...string) Project {
	e.Helper()
	cmd := exec.Command(filepath.Join(env.NeedPrograms(e), "kubectl-datapower"), "init", "shop",
		"--accept-license=L-PYHE-KX6R8F", "--namespace="+e.Namespace, "--output-dir="+folder)
	cmd.Args = append(cmd.Args, flags...)
	_, err := e.Exec(cmd, "")
	require.NoError(e, err)
	return Project{env: e, folder: folder}
}

// PathVariable returns the variable PATH of a reader, who has kubectl and the plugin.
func PathVariable(e *env.Env) string {
	return "PATH=" + env.NeedPrograms(e) + ":" + filepath.Dir(e.KubectlPath()) + ":" + os.Getenv("PATH")
}

// CreateSecrets runs the project's script with further environment variables.
func (p Project) CreateSecrets(variables ...string) {
	p.env.Helper()
	cmd := exec.Command(filepath.Join(p.folder, "create-secrets.sh"))
	cmd.Env = append([]string{PathVariable(p.env)}, variables...)
	_, err := p.env.Exec(cmd, "")
	require.NoError(p.env, err)
}

// Manifests returns the objects that kubectl apply -k would apply.
func (p Project) Manifests() string {
	p.env.Helper()
	return p.env.Kubectl("kustomize", p.folder) + "\n"
}

// Edit replaces the first occurrence of a text in a file.
func (p Project) Edit(file, from, to string) {
	p.env.Helper()
	text := p.read(file)
	require.Contains(p.env, text, from)
	p.write(file, strings.Replace(text, from, to, 1))
}

// Append adds a text to the end of a file.
func (p Project) Append(file, text string) {
	p.env.Helper()
	p.write(file, p.read(file)+text)
}

// SetResponse makes the script respond with a JSON text.
func (p Project) SetResponse(body string) {
	p.env.Helper()
	p.write(ScriptFile, "session.output.write("+body+");\n")
}

func (p Project) read(file string) string {
	p.env.Helper()
	text, err := os.ReadFile(filepath.Join(p.folder, file))
	require.NoError(p.env, err)
	return string(text)
}

func (p Project) write(file, text string) {
	p.env.Helper()
	require.NoError(p.env, os.WriteFile(filepath.Join(p.folder, file), []byte(text), 0o600))
}
