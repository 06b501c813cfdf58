package main

import (
	"context"
	"os/exec"

	"github.com/datapower-operator/datapower-operator/test/cluster/process"
)

// startTests starts go test in a process group. Call cleanUp after the command has ended, to kill the processes that a
// test has left behind at its timeout. Ctrl-C does not reach the group, so the end of ctx interrupts the group.
//
// End-to-end tests stay in the terminal's group, because LOAD_IMAGE or the user's kubeconfig may prompt for a password.
func startTests(ctx context.Context, chosen tier, cmd *exec.Cmd) (cleanUp func(), err error) {
	if chosen == e2e {
		return func() {}, cmd.Start()
	}
	group, err := process.NewGroup()
	if err != nil {
		return nil, err
	}
	if err := group.Start(cmd); err != nil {
		group.Kill()
		return nil, err
	}
	stopForwarding := context.AfterFunc(ctx, func() { _ = group.Interrupt() })
	return func() {
		stopForwarding()
		group.Kill()
	}, nil
}
