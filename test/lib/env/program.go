package env

import (
	"os"
	"os/exec"
	"path/filepath"
	"slices"
	"syscall"
	"testing"

	"github.com/datapower-operator/datapower-operator/test/cluster/binaries"
	"github.com/datapower-operator/datapower-operator/test/cluster/process"
)

// programsVariable names the directory of the operator's programs, as `make test` builds them.
const programsVariable = "DATAPOWER_BIN"

// NeedPrograms returns the directory of the operator's programs. The test fails if there is none.
func NeedPrograms(t testing.TB) string {
	t.Helper()
	dir := os.Getenv(programsVariable)
	if dir == "" {
		t.Fatalf("this test needs the operator's programs: run it with make, or run make test-programs and set %s",
			programsVariable)
	}
	dir, err := filepath.Abs(dir)
	if err != nil {
		t.Fatal(err)
	}
	return dir
}

// CoverageVariable returns the environment variable that names the folder for a program's coverage counters.
// Add it to the environment of a program that does not inherit the test's environment.
func CoverageVariable() string { return "GOCOVERDIR=" + os.Getenv("GOCOVERDIR") }

// File is the path of a file of the repository.
func File(t testing.TB, elements ...string) string {
	t.Helper()
	root, err := binaries.RepositoryRoot(".")
	if err != nil {
		t.Fatal(err)
	}
	return filepath.Join(append([]string{root}, elements...)...)
}

// Command is how a program of the operator is started.
type Command struct {
	// Program is helm-operator or sidecar.
	Program string
	// User is the program's name in the audit log, by default [Operator]. The user has the roles of config/rbac.
	User string
	// Kubeconfig is the path of a file with another identity, or with the address of a proxy. A denied request then
	// fails the test only if User is set too.
	Kubeconfig string
	// Args come after those that every test wants: no Lease, no ports, and [WatchesFile]. Later ones win.
	Args []string
	// Bare leaves those arguments out.
	Bare bool
	// Env is added to the environment of the test. Without [GatewayProxy] no gateway is reachable.
	Env []string
}

// Program is a running program of the operator.
type Program struct {
	*process.Process
	t      testing.TB
	health health
}

// logLines is how much of a program's log a failed test shows.
const logLines = 60

// StartProgram starts a program, which dies with the test at the latest. A failed test shows the end of its log.
// A panic, a data race or an unexpected exit fails the test. Use [Env.Start] for a program that needs a cluster.
func StartProgram(t testing.TB, command Command) *Program {
	t.Helper()
	args := command.Args
	if !command.Bare {
		args = append([]string{
			"--leader-elect=false", "--metrics-bind-address=0", "--health-probe-bind-address=0",
			"--watches-file=" + WatchesFile(t),
		}, args...)
	}
	cmd := exec.Command(filepath.Join(NeedPrograms(t), command.Program), args...)
	own := []string{"KUBECONFIG=" + command.Kubeconfig, "GOGC=400"} // tests are short of CPU, not of memory
	cmd.Env = slices.Concat(os.Environ(), GatewayProxy(noGateways(t)), own, command.Env)
	started, err := process.Start(command.Program, cmd, filepath.Join(t.TempDir(), "log"))
	if err != nil {
		t.Fatal(err)
	}
	p := &Program{Process: started, t: t}
	p.health.hasShippedRole = command.User != ""
	supervised.Store(p, nil)
	t.Cleanup(func() {
		p.Stop(syscall.SIGTERM)
		supervised.Delete(p)
		if err := p.fault(); err != nil {
			t.Error(err)
		}
		if t.Failed() {
			t.Logf("%s:\n%s", command.Program, p.Log(logLines))
		}
	})
	return p
}

// Stop sends a signal, unless the program has ended, and returns the exit code. One that does not end fails the test.
func (p *Program) Stop(signal os.Signal) int {
	p.t.Helper()
	_ = p.fault() // This call remembers an exit that came before the signal.
	p.AllowExit()
	if !p.Process.Stop(signal, Patience) {
		p.t.Errorf("%s did not end after %v", p.Name(), signal)
	}
	return p.ExitCode()
}
