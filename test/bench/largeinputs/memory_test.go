// SPDX-License-Identifier: Apache-2.0

//go:build slow

package largeinputs_test

import (
	"fmt"
	"os"
	"path/filepath"
	"strings"
	"sync/atomic"
	"testing"
	"time"

	"github.com/datapower-operator/datapower-operator/test/lib/env"
)

// watchMemory samples the memory of a program together with its workers for scripts, because they share one container.
// It returns a function for the peak in MiB.
func watchMemory(b *testing.B, program *env.Program) (peakMiB func() int) {
	b.Helper()
	var peak atomic.Int64
	go func() {
		for b.Context().Err() == nil {
			sum := kibibytes(fmt.Sprint(program.Pid()), "VmRSS:")
			lists, _ := filepath.Glob(fmt.Sprintf("/proc/%d/task/*/children", program.Pid())) // The pattern is valid.
			for _, list := range lists {
				children, _ := os.ReadFile(list) // The thread may have ended.
				for child := range strings.FieldsSeq(string(children)) {
					sum += workerKibibytes(child)
				}
			}
			peak.Store(max(peak.Load(), sum))
			time.Sleep(20 * time.Millisecond)
		}
	}()
	return func() int { return max(program.PeakMiB(), int(peak.Load()>>10)) }
}

// workerKibibytes leaves out the program file, which the worker shares with its parent. Before its exec, a child shows
// the memory of its parent, and has the parent's variables.
func workerKibibytes(pid string) int64 {
	if variables, _ := os.ReadFile("/proc/" + pid + "/environ"); !strings.Contains(string(variables), "SCRIPT_WORKER") {
		return 0
	}
	return kibibytes(pid, "RssAnon:")
}

// kibibytes returns a field of the status of a process, or 0 if the process has ended.
func kibibytes(pid, field string) (size int64) {
	status, _ := os.ReadFile("/proc/" + pid + "/status")
	_, rest, _ := strings.Cut(string(status), field)
	_, _ = fmt.Sscan(rest, &size)
	return size
}
