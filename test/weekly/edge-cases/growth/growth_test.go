// SPDX-License-Identifier: Apache-2.0

//go:build slow

// Package growth_test tests that the work of assembling a gateway's configuration is proportional to the input.
package growth_test

import (
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"runtime"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	"sigs.k8s.io/yaml"

	"github.com/datapower-operator/datapower-operator/internal/gatewayconfig"
	"github.com/datapower-operator/datapower-operator/test/lib/shapes"
)

// repository is the top of the repository, seen from this package.
const repository = "../../../.."

// probeVariable makes the test program assemble one shape and exit. The value is the shape's index and the size.
const probeVariable = "GATEWAYCONFIG_PROBE"

func growthShapes() []shapes.Shape {
	all := shapes.All()
	for seed := range uint64(40) {
		all = append(all, shapes.Random(seed))
	}
	return all
}

// cost is the work of one call of Assemble.
type cost struct {
	// statements counts the executed statements of package gatewayconfig and of those below it.
	statements int
	// allocations and allocatedBytes include those of libraries.
	allocations, allocatedBytes int
}

// Ten times the input may cost about ten times the work. Work that grows with the square costs a hundred times as much.
// The test counts statements with Go's coverage counters, so it also covers loops that are added later.
func TestWorkIsProportionalToTheInput(t *testing.T) {
	if probe := os.Getenv(probeVariable); probe != "" {
		runProbe(t, probe)
		return
	}
	program := filepath.Join(t.TempDir(), "probe")
	build := exec.Command("go", "test", "-c", "-tags=slow", "-vet=off", "-covermode=atomic",
		"-coverpkg="+repository+"/internal/gatewayconfig/...", "-o", program)
	out, err := build.CombinedOutput()
	require.NoError(t, err, string(out))
	const allowedGrowth = 15 // Slices and maps grow in steps.
	for index, shape := range growthShapes() {
		t.Run(shape.Name, func(t *testing.T) {
			small, large := measure(t, program, index, shape.Small), measure(t, program, index, 10*shape.Small)
			assert.Less(t, large.statements, allowedGrowth*small.statements, "statements")
			assert.Less(t, large.allocations, allowedGrowth*small.allocations, "allocations")
			assert.Less(t, large.allocatedBytes, allowedGrowth*small.allocatedBytes, "allocated bytes")
		})
	}
}

// measure runs the probe in a new process, because a process reports its coverage counters only when it exits.
func measure(t *testing.T, program string, index, size int) (c cost) {
	t.Helper()
	profile := filepath.Join(t.TempDir(), "profile")
	cmd := exec.Command(program, "-test.run=^TestWorkIsProportionalToTheInput$", "-test.coverprofile="+profile)
	cmd.Env = append(os.Environ(), fmt.Sprintf("%s=%d %d", probeVariable, index, size))
	out, err := cmd.Output()
	require.NoError(t, err, string(out))
	_, err = fmt.Sscan(string(out), &c.allocations, &c.allocatedBytes)
	require.NoError(t, err, string(out))
	blocks, err := os.ReadFile(profile)
	require.NoError(t, err)
	for _, line := range strings.Split(strings.TrimSpace(string(blocks)), "\n")[1:] {
		var place string
		var statements, count int
		_, err := fmt.Sscan(line, &place, &statements, &count)
		require.NoError(t, err, line)
		c.statements += statements * count
	}
	return c
}

func runProbe(t *testing.T, probe string) {
	var index, size int
	_, err := fmt.Sscan(probe, &index, &size)
	require.NoError(t, err)
	in := inputOf(t, growthShapes()[index].Build(size))
	var before, after runtime.MemStats
	runtime.ReadMemStats(&before)
	gatewayconfig.Assemble(in)
	runtime.ReadMemStats(&after)
	fmt.Fprintln(os.Stdout, after.Mallocs-before.Mallocs, after.TotalAlloc-before.TotalAlloc)
}

// inputOf returns the input for a service, with the chart's default settings.
func inputOf(t *testing.T, s *shapes.Service) gatewayconfig.Input {
	t.Helper()
	text, err := os.ReadFile(repository + "/helm-charts/datapowerservice/values.yaml")
	require.NoError(t, err)
	var values map[string]any
	require.NoError(t, yaml.Unmarshal(text, &values))
	settings, err := gatewayconfig.SettingsFrom(values)
	require.NoError(t, err)
	return gatewayconfig.Input{
		Name: "gw", Seed: "uid", Settings: settings, Spec: &s.Spec, ConfigMaps: s.ConfigMaps, Secrets: s.Secrets,
	}
}
