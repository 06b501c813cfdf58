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

// NeedPrograms returns the directory of the operator's programs, and skips the test when there is none.
func NeedPrograms(t testing.TB) string {
	t.Helper()
	dir := os.Getenv(programsVariable)
	if dir == "" {
		t.Skipf("needs the operator's programs: set %s (make test does)", programsVariable)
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
	// Kubeconfig is the path of the file with the API server and the program's identity.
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
	t testing.TB
}

// logLines is how much of a program's log a failed test shows.
const logLines = 60

// StartProgram starts a program, which dies with the test at the latest. A failed test shows the end of its log.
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
	own := []string{"KUBECONFIG=" + command.Kubeconfig, "GOGC=200"} // tests are short of CPU, not of memory
	cmd.Env = slices.Concat(os.Environ(), GatewayProxy(noGateways(t)), own, command.Env)
	started, err := process.Start(command.Program, cmd, filepath.Join(t.TempDir(), "log"))
	if err != nil {
		t.Fatal(err)
	}
	p := &Program{Process: started, t: t}
	t.Cleanup(func() {
		p.Stop(syscall.SIGTERM)
		if t.Failed() {
			t.Logf("%s:\n%s", command.Program, p.Log(logLines))
		}
	})
	return p
}

// Stop sends a signal, unless the program has ended, and returns the exit code. One that does not end fails the test.
func (p *Program) Stop(signal os.Signal) int {
	p.t.Helper()
	if !p.Process.Stop(signal, Patience) {
		p.t.Errorf("%s did not end after %v", p.Name(), signal)
	}
	return p.ExitCode()
}
