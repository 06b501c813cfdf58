// SPDX-License-Identifier: Apache-2.0

package main

import (
	"bytes"
	"fmt"
)

// withHeap adds the live heap of helm-operator to the figures of a phase.
func withHeap(run func(*measurement) ([]figure, error)) func(*measurement) ([]figure, error) {
	return func(m *measurement) ([]figure, error) {
		figures, err := run(m)
		if err != nil || !isOurs(m.program) {
			return figures, err
		}
		heap, err := m.liveHeap()
		return append(figures,
			figure{"live heap, MB", heap / 1e6},
			figure{"live heap per service, KB", (heap - m.emptyHeap) / 1e3 / float64(m.n)},
		), err
	}
}

// liveHeap returns the bytes that helm-operator holds. It returns 0 for other programs.
func (m *measurement) liveHeap() (float64, error) {
	if !isOurs(m.program) {
		return 0, nil
	}
	var report []byte
	for range 2 { // The second collection empties Go's pools of buffers.
		var err error
		if report, err = fetch(m, m.profiles.addresses["helm-operator"], "heap?gc=1&debug=1"); err != nil {
			return 0, fmt.Errorf("read the heap of helm-operator: %w", err)
		}
	}
	return heapOf(report)
}

// heapOf finds the allocated bytes in the text form of a heap profile.
func heapOf(report []byte) (heap float64, _ error) {
	_, rest, _ := bytes.Cut(report, []byte("\n# HeapAlloc = "))
	if _, err := fmt.Sscan(string(rest), &heap); err != nil {
		return 0, fmt.Errorf("find HeapAlloc in the heap profile: %w", err)
	}
	return heap, nil
}
