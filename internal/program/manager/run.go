package manager

import (
	"context"
	"errors"
	"os"
	"sync"
	"syscall"
)

// RunAll runs all functions until ctx ends or one of them returns. It returns the errors of all.
func RunAll(ctx context.Context, functions ...func(context.Context) error) error {
	ctx, cancel := context.WithCancel(ctx)
	defer cancel()
	problems := make([]error, len(functions))
	var running sync.WaitGroup
	for i, run := range functions {
		running.Go(func() {
			defer cancel()
			problems[i] = run(ctx)
		})
	}
	running.Wait()
	return errors.Join(problems...)
}

// ExecuteAgain replaces the process by a new start of the same program, so that the container neither restarts nor
// waits for the kubelet's back-off. It returns only if that fails.
func ExecuteAgain() error {
	program, err := os.Executable()
	if err != nil {
		return err
	}
	return syscall.Exec(program, os.Args, os.Environ())
}
