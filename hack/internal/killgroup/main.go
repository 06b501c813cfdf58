// SPDX-License-Identifier: Apache-2.0

// Command killgroup runs a command in a process group, and kills the whole group when the command ends.
//
//	go test -exec=/path/to/killgroup PACKAGE...
//
// A test that times out runs no cleanup. Without killgroup, the programs that the test has started would keep running.
package main

import (
	"errors"
	"fmt"
	"os"
	"os/exec"
	"os/signal"
	"syscall"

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

	// Ctrl-C does not reach the group. go test sends SIGQUIT to a test that hangs, to get its stack traces.
	signals := make(chan os.Signal, 1)
	signal.Notify(signals, syscall.SIGINT, syscall.SIGQUIT)
	cmd.Stdout = os.Stdout
	cmd.Stderr = os.Stderr
	if err := group.Start(cmd); err != nil {
		return err
	}
	go func() {
		for received := range signals {
			_ = cmd.Process.Signal(received) // The call fails only if the command has ended.
		}
	}()
	return cmd.Wait()
}
