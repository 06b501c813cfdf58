// SPDX-License-Identifier: Apache-2.0

package env

import (
	"fmt"
	"os"
	"path/filepath"
	"runtime"
	"strings"
	"syscall"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
)

// recorder is a test whose failures are recorded instead of reported.
type recorder struct {
	*suite
	name     string
	failures []string
}

func (r *recorder) Name() string                      { return r.name }
func (r *recorder) Error(args ...any)                 { r.failures = append(r.failures, fmt.Sprint(args...)) }
func (r *recorder) Errorf(format string, args ...any) { r.Error(fmt.Sprintf(format, args...)) }
func (r *recorder) Fatal(args ...any)                 { r.Error(args...); runtime.Goexit() }
func (r *recorder) Fatalf(format string, args ...any) { r.Fatal(fmt.Sprintf(format, args...)) }

// failuresOf runs a test with its cleanups, and returns its failures.
func failuresOf(t *testing.T, name string, test func(testing.TB)) []string {
	r := &recorder{suite: &suite{ctx: t.Context()}, name: name}
	r.run(func() { test(r) })
	r.end()
	return r.failures
}

// script returns the command of a shell script that takes the place of the sidecar.
func script(t *testing.T, text string) Command {
	dir := t.TempDir()
	t.Setenv(programsVariable, dir)
	require.NoError(t, os.WriteFile(filepath.Join(dir, "sidecar"), []byte("#!/bin/sh\n"+text), 0o700))
	return Command{Program: "sidecar", User: Operator, Bare: true}
}

func logs(line string) string { return "echo '" + line + "'; exec sleep 600" }

func TestAFaultOfAProgramEndsAWait(t *testing.T) {
	for name, c := range map[string]struct{ script, want string }{
		"an exit without an error": {"echo bye", "unexpected exit: sidecar ended: exit status 0\nbye"},
		"a signal":                 {"kill -9 $$", "unexpected exit"},
		"a panic":                  {"echo 'panic: boom'; exit 2", "panic: boom"},
		"a recovered panic":        {logs(`{"msg":"Observed a panic"}`), "Observed a panic"},
		"a panic of a handler":     {logs("http: panic serving 127.0.0.1"), "panic serving"},
		"a data race":              {logs("WARNING: DATA RACE"), "DATA RACE"},
		"a line in two parts":      {"printf Observed; sleep 0.3; " + logs(" a panic"), "Observed a panic"},
		"a denied request":         {logs(`pods is forbidden: User \"operator\" cannot get`), "config/rbac lacks"},
	} {
		t.Run(name, func(t *testing.T) {
			command := script(t, c.script)
			failures := failuresOf(t, "TestA", func(inner testing.TB) {
				StartProgram(inner, command)
				Until(inner, "this never happens", func() error { return errNotYet })
			})
			require.NotEmpty(t, failures)
			assert.Contains(t, failures[0], c.want)
		})
	}
}

func TestOnlyAnExpectedExitWithoutAPanicPasses(t *testing.T) {
	for name, c := range map[string]struct {
		script string
		test   func(*Program)
		fails  bool
	}{
		"a program that runs":        {logs("fine"), func(*Program) {}, false},
		"a kill by the test":         {logs("fine"), func(p *Program) { p.Stop(syscall.SIGKILL) }, false},
		"an allowed exit":            {"exit 1", func(p *Program) { p.AllowExit(); <-p.Ended() }, false},
		"a panic as an allowed exit": {"echo 'panic: a'", func(p *Program) { p.AllowExit(); <-p.Ended() }, true},
		"an exit after all waits":    {"exit 1", func(p *Program) { <-p.Ended() }, true},
		"an exit before the kill":    {"exit 1", func(p *Program) { <-p.Ended(); p.Stop(syscall.SIGKILL) }, true},
	} {
		t.Run(name, func(t *testing.T) {
			command := script(t, c.script)
			failures := failuresOf(t, "TestA", func(inner testing.TB) { c.test(StartProgram(inner, command)) })
			assert.Equal(t, c.fails, len(failures) > 0, failures)
		})
	}
}

func TestAFaultFailsOnlyTheTestsThatDependOnTheProgram(t *testing.T) {
	command := script(t, "exit 1")
	for owner, want := range map[string]string{"TestA": "TestA/part", setupName: "TestA/part TestAnother"} {
		var failed []string
		failuresOf(t, owner, func(inner testing.TB) {
			<-StartProgram(inner, command).Ended()
			for _, name := range []string{"TestA/part", "TestAnother"} {
				if len(failuresOf(t, name, RequireHealthy)) > 0 {
					failed = append(failed, name)
				}
			}
		})
		assert.Equal(t, want, strings.Join(failed, " "))
	}
}

func TestAnAbsentFieldIsEmptyButAnInvalidPathIsNoValue(t *testing.T) {
	object := &unstructured.Unstructured{Object: map[string]any{"list": []any{"a"}}}
	assert.Equal(t, "a", Field(object, ".list[0]"))
	assert.Empty(t, Field(object, ".list[1]"))
	assert.Empty(t, Field(object, ".absent"))
	assert.Panics(t, func() { Field(object, ".list[") })
}
