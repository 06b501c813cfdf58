// SPDX-License-Identifier: Apache-2.0

package process

import (
	"fmt"
	"os/exec"
	"sync"
	"syscall"
)

// Group is a process group whose members are killed when this program ends, even by a test's timeout or by SIGKILL.
//
// The group's leader is a shell that reads a pipe from this program, and kills the group when that pipe closes. Linux's
// parent-death signal is not enough. That signal reaches no grandchild, and a Go program can lose the signal when the
// program restarts itself with execve.
type Group struct{ leader *exec.Cmd }

// leaderScript ignores the signals that are meant for the members, and prints a line when it is ready.
const leaderScript = `trap '' HUP INT TERM TTIN TTOU; echo; read -r _; kill -s KILL 0`

// NewGroup starts a group for commands that get signals together. The caller must call [Group.Kill].
func NewGroup() (*Group, error) {
	leader := exec.Command("/bin/sh", "-c", leaderScript)
	leader.SysProcAttr = &syscall.SysProcAttr{Setpgid: true}
	if _, err := leader.StdinPipe(); err != nil { // The Cmd keeps the pipe open.
		return nil, fmt.Errorf("open the input of a process group's leader: %w", err)
	}
	ready, err := leader.StdoutPipe()
	if err != nil {
		return nil, fmt.Errorf("open the output of a process group's leader: %w", err)
	}
	if err := leader.Start(); err != nil {
		return nil, fmt.Errorf("start the leader of a process group: %w", err)
	}
	group := &Group{leader: leader}
	if _, err := ready.Read(make([]byte, 1)); err != nil {
		group.Kill()
		return nil, fmt.Errorf("wait for the leader of a process group: %w", err)
	}
	return group, nil
}

// Start starts a command in the group. The command's children join the group too. Ctrl-C does not reach the group.
func (g *Group) Start(cmd *exec.Cmd) error {
	if cmd.SysProcAttr == nil {
		cmd.SysProcAttr = &syscall.SysProcAttr{}
	}
	cmd.SysProcAttr.Setpgid = true
	cmd.SysProcAttr.Pgid = g.leader.Process.Pid
	return cmd.Start()
}

// Interrupt sends SIGINT to all members, as Ctrl-C does in a terminal.
func (g *Group) Interrupt() error { return syscall.Kill(-g.leader.Process.Pid, syscall.SIGINT) }

// Kill kills all members. The group cannot be used afterwards.
func (g *Group) Kill() {
	_ = syscall.Kill(-g.leader.Process.Pid, syscall.SIGKILL) // The call fails only if no member is left.
	_ = g.leader.Wait()                                      // The error says that the leader was killed.
}

var defaultGroup = sync.OnceValues(NewGroup)

// Spawn is [exec.Cmd.Start] in a [Group] that lives as long as this program.
func Spawn(cmd *exec.Cmd) error {
	group, err := defaultGroup()
	if err != nil {
		return err
	}
	return group.Start(cmd)
}
