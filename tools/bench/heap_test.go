// SPDX-License-Identifier: Apache-2.0

package main

import (
	"bytes"
	"runtime"
	"runtime/pprof"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
)

func TestTheLiveHeapIsReadFromAProfileOfThisGoVersion(t *testing.T) {
	const size = 64e6
	held := make([]byte, size)
	runtime.GC()
	var report bytes.Buffer
	require.NoError(t, pprof.Lookup("heap").WriteTo(&report, 1))
	runtime.KeepAlive(held)

	heap, err := heapOf(report.Bytes())
	require.NoError(t, err)
	assert.InDelta(t, 1.25*size, heap, size/4)

	_, err = heapOf([]byte("404 page not found"))
	assert.ErrorContains(t, err, "HeapAlloc")
}
