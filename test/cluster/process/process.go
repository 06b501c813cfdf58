// Package process starts programs that cannot outlive the program that started them.
package process

import (
	"fmt"
	"os"
	"os/exec"
	"runtime"
	"strings"
	"syscall"
	"time"
)

// Process is a program that was started.
type Process struct {
	name, log string
	cmd       *exec.Cmd
	ended     chan struct{}
	err       error
}

// Start starts a command with [Spawn], unless the command has its own [Attributes]. Its output is appended to the file
// log. Ctrl-C in the terminal reaches only this program, which then stops its children.
func Start(name string, cmd *exec.Cmd, log string) (*Process, error) {
	file, err := os.OpenFile(log, os.O_CREATE|os.O_APPEND|os.O_WRONLY, 0o600)
	if err != nil {
		return nil, fmt.Errorf("open the log of %s: %w", name, err)
	}
	defer func() { _ = file.Close() }() // the child has its own descriptor
	cmd.Stdout, cmd.Stderr = file, file
	start := (*exec.Cmd).Start
	if cmd.SysProcAttr == nil {
		cmd.SysProcAttr = Attributes(syscall.SIGKILL) // This signal also works without the group's leader.
		start = Spawn
	}
	p := &Process{name: name, log: log, cmd: cmd, ended: make(chan struct{})}
	started := make(chan error)
	go func() {
		// The kernel sends the signal of [Attributes] when the thread ends that started the child, so that thread lives
		// as long as the child.
		runtime.LockOSThread()
		err := start(cmd)
		started <- err
		if err == nil {
			_ = cmd.Wait() // Err reports the state
			p.err = fmt.Errorf("%s ended: %s", name, cmd.ProcessState)
		}
		close(p.ended)
	}()
	if err := <-started; err != nil {
		return nil, fmt.Errorf("start %s: %w", name, err)
	}
	return p, nil
}

// Name is the name given to Start.
func (p *Process) Name() string { return p.name }

// Pid is the process ID.
func (p *Process) Pid() int { return p.cmd.Process.Pid }

// Ended is closed when the process has ended.
func (p *Process) Ended() <-chan struct{} { return p.ended }

// Err returns how the process ended, also after a success. Call it only when Ended is closed.
func (p *Process) Err() error { return p.err }

// ExitCode is the exit code, or -1 while the process runs or after a signal ended it.
func (p *Process) ExitCode() int { return p.cmd.ProcessState.ExitCode() }

// Stop sends a signal and waits until the process has ended. After the grace period it kills the process and returns false.
func (p *Process) Stop(signal os.Signal, grace time.Duration) bool {
	_ = p.cmd.Process.Signal(signal) // fails only if the process has ended
	select {
	case <-p.ended:
		return true
	case <-time.After(grace):
		_ = p.cmd.Process.Kill()
		<-p.ended
		return false
	}
}

// LogPath is the file with the output.
func (p *Process) LogPath() string { return p.log }

// Log returns the last lines of the output; 0 lines mean all of it.
func (p *Process) Log(lines int) string {
	text, err := os.ReadFile(p.log)
	if err != nil {
		return fmt.Sprintf("no log: %v", err)
	}
	all := strings.Split(strings.TrimRight(string(text), "\n"), "\n")
	if lines == 0 {
		lines = len(all)
	}
	return strings.Join(all[max(0, len(all)-lines):], "\n")
}
