// SPDX-License-Identifier: Apache-2.0

// Command killgroup runs a command in a process group. It kills the whole group when the command ends, or when
// killgroup itself is killed.
//
//	killgroup go test ./...
//
// A test that times out runs no cleanup. Without killgroup, the programs that the test has started would keep running.
package main

import (
	"context"
	"errors"
	"fmt"
	"os"
	"os/exec"
	"os/signal"

	"github.com/datapower-operator/datapower-operator/test/cluster/process"
)

func main() {
	if len(os.Args) < 2 {
		fmt.Fprintln(os.Stderr, "usage: killgroup COMMAND [ARGUMENT...]")
		os.Exit(2)
	}
	err := run(exec.Command(os.Args[1], os.Args[2:]...))
	var failure *exec.ExitError
	switch {
	case errors.As(err, &failure) && failure.Exited():
		os.Exit(failure.ExitCode())
	case err != nil:
		fmt.Fprintln(os.Stderr, "killgroup:", err)
		os.Exit(1)
	}
}

func run(cmd *exec.Cmd) error {
	group, err := process.NewGroup()
	if err != nil {
		return err
	}
	defer group.Kill()

	interrupted, restoreSignal := signal.NotifyContext(context.Background(), os.Interrupt)
	cmd.Stdout = os.Stdout
	cmd.Stderr = os.Stderr
	if err := group.Start(cmd); err != nil {
		restoreSignal()
		return err
	}
	// Ctrl-C does not reach the group by itself. A second Ctrl-C ends this program, and with it the group.
	context.AfterFunc(interrupted, func() {
		restoreSignal()
		_ = group.Interrupt() // The call fails only if no member is left.
	})
	return cmd.Wait()
}
