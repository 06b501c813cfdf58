package env

import (
	"context"
	"fmt"
	"os"
	"runtime"
	"slices"
	"sync"
	"testing"
)

// setupName is the name of every suite.
const setupName = "set-up"

// suite is the [testing.TB] of what tests share. The embedded one is nil: it gives the type the interface's private method.
type suite struct {
	testing.TB
	ctx      context.Context
	cleanups []func()
	failed   bool
	// errors are the messages of the failures.
	errors []string
}

// run calls a function in a goroutine of its own, which FailNow may end.
func (s *suite) run(do func()) {
	var running sync.WaitGroup
	running.Go(do)
	running.Wait()
}

// end runs the cleanups.
func (s *suite) end() {
	for _, cleanup := range slices.Backward(s.cleanups) {
		s.run(cleanup)
	}
}

func (s *suite) Helper()                  {}
func (s *suite) Name() string             { return setupName }
func (s *suite) Context() context.Context { return s.ctx }
func (s *suite) Cleanup(do func())        { s.cleanups = append(s.cleanups, do) }
func (s *suite) Failed() bool             { return s.failed }
func (s *suite) FailNow()                 { s.failed = true; runtime.Goexit() }

func (s *suite) Log(args ...any) {
	if s.failed {
		_, _ = fmt.Fprintln(os.Stderr, args...)
	}
}
func (s *suite) Logf(format string, args ...any) { s.Log(fmt.Sprintf(format, args...)) }

func (s *suite) Error(args ...any) {
	s.failed, s.errors = true, append(s.errors, fmt.Sprint(args...))
	s.Log(args...)
}

func (s *suite) Errorf(format string, args ...any) { s.Error(fmt.Sprintf(format, args...)) }
func (s *suite) Fatal(args ...any)                 { s.Error(args...); s.FailNow() }
func (s *suite) Fatalf(format string, args ...any) { s.Errorf(format, args...); s.FailNow() }

func (s *suite) TempDir() string {
	dir, err := os.MkdirTemp("", "env-")
	if err != nil {
		s.Fatal(err)
	}
	s.Cleanup(func() { _ = os.RemoveAll(dir) })
	return dir
}
