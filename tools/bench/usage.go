package main

import (
	"fmt"
	"maps"
	"slices"
	"time"

	"github.com/prometheus/procfs"

	"github.com/datapower-operator/datapower-operator/test/cluster/process"
)

// usage is what the processes of a program used in a phase.
type usage struct {
	wall     time.Duration // until the last request, or the last work of the CPU if that is later
	cpu      time.Duration // within wall
	requests requests
	memory   [2]float64 // of each process at its peak since its start, in MiB
}

// figures returns the rows of the table for n custom resources.
func (u usage) figures(n int, listRequests bool) []figure {
	figures := []figure{
		{"wall, s", u.wall.Seconds()},
		{"requests per service", float64(u.requests.all) / float64(n)},
		{"requests in all", float64(u.requests.all)},
		{"writes in all", float64(u.requests.writes)},
		{"conflicts in all", float64(u.requests.conflicts)},
		{"CPU per service, ms", u.cpu.Seconds() * 1000 / float64(n)},
		{"peak memory, MiB", u.memory[0]},
		{"peak memory of the sidecar, MiB", u.memory[1]},
	}
	if listRequests {
		for _, label := range slices.Sorted(maps.Keys(u.requests.byLabel)) {
			figures = append(figures, figure{label, float64(u.requests.byLabel[label])})
		}
	}
	return figures
}

// clockTolerance allows for the kernel's ticks of 10 ms, in which it counts user and system time of each process.
const clockTolerance = 40 * time.Millisecond

// check rejects figures that no machine can produce, such as CPU time and wall time of different intervals.
func (u usage) check(cores int) error {
	if u.cpu > time.Duration(cores)*u.wall+clockTolerance {
		return fmt.Errorf("%s of CPU time within %s on %d cores: the measurement is wrong", u.cpu, u.wall, cores)
	}
	return nil
}

// usageOf reads the CPU time and the memory of processes since their start.
func usageOf(processes []*process.Process) (used usage, _ error) {
	for i, p := range processes {
		running, err := procfs.NewProc(p.Pid())
		if err != nil {
			return used, fmt.Errorf("%s: %w; its log ends with:\n%s", p.Name(), err, p.Log(10))
		}
		stat, err := running.Stat()
		if err != nil {
			return used, err
		}
		status, err := running.NewStatus()
		if err != nil {
			return used, err
		}
		used.cpu += time.Duration(stat.CPUTime() * float64(time.Second))
		used.memory[i] = float64(status.VmHWM >> 20)
	}
	return used, nil
}
