// SPDX-License-Identifier: Apache-2.0

package process_test

import (
	"fmt"
	"os"
	"runtime"
	"syscall"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/datapower-operator/datapower-operator/test/cluster/process"
)

func TestAChildSurvivesTheThreadOfTheCallerOfStart(t *testing.T) {
	started, thread := make(chan *process.Process), make(chan int, 1)
	go func() {
		runtime.LockOSThread() // ends with the goroutine
		thread <- syscall.Gettid()
		started <- start(t, "exec sleep 1000")
	}()
	p, task := <-started, fmt.Sprintf("/proc/self/task/%d", <-thread)
	require.Eventually(t, func() bool {
		_, err := os.Stat(task)
		return os.IsNotExist(err)
	}, 30*time.Second, 10*time.Millisecond)
	assert.True(t, p.Stop(syscall.SIGTERM, time.Minute))
	assert.EqualError(t, p.Err(), "script ended: signal: terminated", "not killed with the thread")
}
