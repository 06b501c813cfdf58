// SPDX-License-Identifier: Apache-2.0

package gatewayconfig

import (
	"net"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/datapower-operator/datapower-operator/internal/rollout/peeringstart"
	"github.com/datapower-operator/datapower-operator/test/cluster/process"
	"github.com/datapower-operator/datapower-operator/test/gateway/config"
)

const volumes = `
storage:
  - {type: persistent, path: /opt/ibm/datapower/drouter/config}
  - {type: persistent, path: /opt/ibm/datapower/drouter/local/shop/}
  - {type: persistent, path: /opt/ibm/datapower/root/secure}
`

// pod runs the scripts of a revision in a temporary folder. Paths are relative to its /opt/ibm/datapower.
// Tests that use it are not parallel: a fork while another test writes a program would make that program busy.
type pod struct {
	t    *testing.T
	root string
	env  []string
}

// newPod returns pod 0 of two, which is the founder. Its PATH has only the programs that the scripts ask for.
func newPod(t *testing.T, shell string, r Result) *pod {
	t.Helper()
	p := &pod{t: t, root: filepath.Join(t.TempDir(), "opt/ibm/datapower")}
	p.write("start.sh", "#!/bin/sh\nread -r typed\necho \"started $# $(umask) ${LC_ALL-unset} $name $typed\"")
	p.write("bin/getent", "#!/bin/sh\nprintf '127.0.0.%s STREAM gw\\n' 1 1 2 2")
	const programs = "bash cat cp date grep gzip mkdir mktemp mv rm rmdir sed sleep tar timeout"
	for program := range strings.FieldsSeq(programs) {
		p.link(program, program)
	}
	p.link("sh", shell)
	require.NoError(t, os.Mkdir(p.path("tmp"), 0o755))
	p.env = []string{
		"PATH=" + p.path("bin"), "TMPDIR=" + p.path("tmp"), "DRROOT=" + p.path("drouter"), "SECUREROOT=" + p.path("root/secure"),
		"EXTRAROOT=" + p.path(ExtraPath), "TERMINATION_LOG=" + p.path("termination-log"), "name=inherited",
		"HEALTH_CHECKER=" + p.path("checker"), "PEERING_VOLUME=" + p.path("downward"),
		"DATAPOWER_OPERATOR_PEERS=gw-headless", "DATAPOWER_OPERATOR_POD_NAME=gw-0", "DATAPOWER_OPERATOR_POD_IP=127.0.0.2",
	}
	p.mount(r)
	p.mountSign(signFor(peeringstart.Found, 0))
	return p
}

func eachShell(t *testing.T, test func(t *testing.T, shell string)) {
	for _, shell := range []string{"sh", "bash"} { // the sh of IBM's image is bash
		t.Run(shell, func(t *testing.T) { test(t, shell) })
	}
}

func (p *pod) path(name string) string { return filepath.Join(p.root, name) }

func (p *pod) remove(name string) { require.NoError(p.t, os.RemoveAll(p.path(name))) }

func (p *pod) link(name, program string) {
	target, err := exec.LookPath(program)
	require.NoError(p.t, err)
	p.remove("bin/" + name)
	require.NoError(p.t, os.Symlink(target, p.path("bin/"+name)))
}

func (p *pod) write(name, text string) {
	p.remove(name) // it may be a link to a program
	require.NoError(p.t, os.MkdirAll(filepath.Dir(p.path(name)), 0o755))
	require.NoError(p.t, os.WriteFile(p.path(name), []byte(text), 0o755))
}

func (p *pod) read(name string) string {
	p.t.Helper()
	data, err := os.ReadFile(p.path(name))
	require.NoError(p.t, err)
	return string(data)
}

func (p *pod) mount(r Result) {
	require.NoError(p.t, r.Findings.Err())
	p.remove(RevisionPath)
	for _, part := range r.Parts {
		for key, data := range part.Data {
			p.write(part.MountPath+"/"+key, string(data))
		}
	}
}

func (p *pod) command(script string, args ...string) *exec.Cmd {
	shell := "sh"
	if script == "peers.sh" {
		shell = "bash"
	}
	args = append([]string{"-c", `umask 022; exec "$0" "$@"`, shell, p.path(RevisionPath + "/" + script)}, args...)
	command := exec.Command(p.path("bin/sh"), args...)
	command.Env, command.Dir, command.Stdin = p.env, p.root, strings.NewReader("typed\n")
	return command
}

// launch runs a script to its end, with the output in the file "log". stop ends what the script left in the background.
func (p *pod) launch(script string, args ...string) (stop func(), err error) {
	log, err := os.Create(p.path("log"))
	require.NoError(p.t, err)
	defer log.Close()
	command := p.command(script, args...)
	command.Stdout, command.Stderr = log, log
	group, err := process.NewGroup()
	require.NoError(p.t, err)
	require.NoError(p.t, group.Start(command))
	return group.Kill, command.Wait()
}

func (p *pod) run(script string, args ...string) (string, error) {
	stop, err := p.launch(script, args...)
	stop()
	left, _ := filepath.Glob(p.path("tmp/tmp.*"))
	assert.Empty(p.t, left, "temporary files contain secrets")
	return p.read("log"), err
}

// mustStart returns the output, without the line that each founder of a peering prints.
func (p *pod) mustStart(args ...string) string {
	p.t.Helper()
	output, err := p.run("init.sh", args...)
	require.NoError(p.t, err, output)
	return strings.Replace(output,
		"datapower-operator: the operator has named this gateway as the founder of the peering\n", "", 1)
}

// mustFail returns the termination message. The next container gets a new termination log and a new sign.
func (p *pod) mustFail() string {
	p.t.Helper()
	output, err := p.run("init.sh")
	require.Error(p.t, err)
	assert.NotContains(p.t, output, "started")
	defer p.mountSign(signFor(peeringstart.Found, 0))
	return p.read("termination-log")
}

// files returns what the gateway sees.
func (p *pod) files() config.Files {
	all := config.Files{}
	for _, folder := range []string{"drouter", "root"} {
		require.NoError(p.t, os.MkdirAll(p.path(folder), 0o755))
		files, err := config.ReadDir(p.path(folder))
		require.NoError(p.t, err)
		for name, data := range files {
			all[folder+"/"+name] = data
		}
	}
	return all
}

// listen opens a port on 127.0.0.1, which is the address of the other pod.
func listen(t *testing.T) (port string, listener net.Listener) {
	t.Helper()
	listener, err := net.Listen("tcp", "127.0.0.1:0")
	require.NoError(t, err)
	t.Cleanup(func() { _ = listener.Close() })
	return strings.TrimPrefix(listener.Addr().String(), "127.0.0.1:"), listener
}

// closedPort is bound, so that no other test gets it, but refuses connections.
func closedPort(t *testing.T) string {
	t.Helper()
	_, listener := listen(t)
	connection, err := net.Dial("tcp", listener.Addr().String())
	require.NoError(t, err)
	t.Cleanup(func() { _ = connection.Close() })
	return strings.TrimPrefix(connection.LocalAddr().String(), "127.0.0.1:")
}
