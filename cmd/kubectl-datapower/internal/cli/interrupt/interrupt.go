// SPDX-License-Identifier: Apache-2.0

// Package interrupt ends a command at Ctrl-C or SIGTERM.
//
// Cancelling a context is not enough, because reading standard input, Kustomize and the parsers ignore contexts. So
// [Run] returns at the first signal without waiting for the command, and the process exits. A command that writes
// files uses its [Guard], so that no incomplete file remains.
package interrupt

import (
	"context"
	"errors"
	"fmt"
	"os"
	"sync"
	"time"
)

// ErrInterrupted is returned for a command that a signal has ended.
var ErrInterrupted = errors.New("interrupted")

// repeatDelay is the time during which a further signal does not end the cleanup. Programs such as timeout send each
// signal twice, to the process and to its group.
const repeatDelay = time.Second

// Guard says what happens if a signal ends the command.
type Guard struct {
	// mutex is held during each step and during the cleanup.
	mutex         sync.Mutex
	cleanup       func() error
	isExpected    bool
	isInterrupted bool
}

type guardKey struct{}

// GuardOf returns the guard of the running command. Outside of [Run], no signal reaches the result.
func GuardOf(ctx context.Context) *Guard {
	if guard, found := ctx.Value(guardKey{}).(*Guard); found {
		return guard
	}
	return &Guard{}
}

// Expect makes a signal the successful end of the command.
func (g *Guard) Expect() {
	g.mutex.Lock()
	defer g.mutex.Unlock()
	g.isExpected = true
}

// OnSignal sets the function that removes the command's incomplete work. Pass nil once the work is complete.
func (g *Guard) OnSignal(cleanup func() error) {
	g.mutex.Lock()
	defer g.mutex.Unlock()
	g.cleanup = cleanup
}

// Step runs a short step completely or not at all, and never during the cleanup. The step must not use the guard.
func (g *Guard) Step(step func() error) error {
	g.mutex.Lock()
	defer g.mutex.Unlock()
	if g.isInterrupted {
		return ErrInterrupted
	}
	return step()
}

// end waits for the present step, cleans up, and returns the result of the interrupted command.
func (g *Guard) end() error {
	g.mutex.Lock()
	defer g.mutex.Unlock()
	g.isInterrupted = true
	switch {
	case g.isExpected:
		return nil
	case g.cleanup != nil:
		return errors.Join(ErrInterrupted, g.cleanup())
	}
	return ErrInterrupted
}

// Run runs a command until it returns or a signal arrives. The caller must then exit, because the command may still
// be running.
func Run(ctx context.Context, signals <-chan os.Signal, command func(context.Context) error) error {
	guard := &Guard{}
	finished := make(chan error, 1)
	go func() { finished <- command(context.WithValue(ctx, guardKey{}, guard)) }()
	select {
	case err := <-finished:
		return err
	case <-signals:
	}
	first := time.Now()
	ended := make(chan error, 1)
	go func() { ended <- guard.end() }()
	for {
		select {
		case err := <-ended:
			return err
		case <-signals:
			if time.Since(first) >= repeatDelay {
				return fmt.Errorf("%w twice: incomplete files may remain", ErrInterrupted)
			}
		}
	}
}
