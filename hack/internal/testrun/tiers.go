package main

import (
	"slices"
	"strings"
)

// tier is a set of tests. Each test without the tag manual is in exactly one of core, slow and e2e.
type tier string

const (
	core tier = "core"
	slow tier = "slow"
	// e2e is all tests of the packages that the caller names, with their output as it comes.
	e2e tier = "e2e"
	// both is core and slow together.
	both tier = "go"
	// unit is the part of core that needs no cluster.
	unit tier = "unit"
	// race is the concurrent packages of unit, under the race detector.
	race tier = "race"
)

var tiers = []tier{unit, core, race, slow, both, e2e}

// slowFolders are in the slow tier as a whole. Elsewhere a file joins it with the build tag slow.
var slowFolders = []string{
	"test/cluster", "test/delivery", "test/faults", "test/observability",
	"test/integration/apiconnect", "test/integration/idle", "test/integration/observability",
}

// timedFolders have slow tests with leases, certificates or elections of seconds. They run after the busy packages of the tier.
var timedFolders = []string{"sidecar/monitor", "test/gateway/peering", "test/integration/observability", "test/integration/webhooks"}

// testsOf returns the tests that the tier has in a package.
func (t tier) testsOf(p testPackage) []string {
	switch {
	case t == e2e:
		return p.tests
	case p.in("test/e2e"):
		return nil
	case t == both, t == slow && p.in(slowFolders...):
		return slices.Concat(p.tests, p.slowTests)
	case t == slow:
		return p.slowTests
	case p.in(slowFolders...), t != core && p.in("test/integration"), t == race && !p.concurrent:
		return nil
	}
	return p.tests
}

func (t tier) withoutCluster() bool { return t == unit || t == race }

func (t tier) environment() []string {
	var variables []string
	if t.withoutCluster() {
		variables = []string{"DATAPOWER_UNIT_TESTS=1", "DATAPOWER_BIN=", "KUBEBUILDER_ASSETS="}
	}
	if t == race {
		variables = append(variables, "CGO_ENABLED=1")
	}
	return variables
}

// expectsSkip reports whether a skip only leaves a test to the core tier. The reasons are those of package env.
func (t tier) expectsSkip(reason string) bool {
	return t.withoutCluster() &&
		(strings.Contains(reason, "needs Kubernetes") || strings.Contains(reason, "needs the operator's programs"))
}

// batch is one call of go test. The tests of its packages are those of the tier.
type batch struct {
	tier     tier
	cached   bool
	packages []testPackage
}

// batches splits the tier into calls of go test. Results are cached unless they may depend on another program. The race
// tier adds only the detector to what the core tier has run, so it caches all.
func (t tier) batches(packages []testPackage) []batch {
	pure, programs, timed := batch{tier: t, cached: true}, batch{tier: t}, batch{tier: t}
	for _, p := range packages {
		switch p.tests = t.testsOf(p); {
		case len(p.tests) == 0:
		case (t == slow || t == both) && p.in(timedFolders...):
			timed.packages = append(timed.packages, p)
		case t == slow, t == e2e, p.startsPrograms && t != race:
			programs.packages = append(programs.packages, p)
		default:
			pure.packages = append(pure.packages, p)
		}
	}
	return slices.DeleteFunc([]batch{pure, programs, timed}, func(b batch) bool { return len(b.packages) == 0 })
}

func (b batch) args() []string {
	var args, tests []string
	for _, p := range b.packages {
		args, tests = append(args, p.importPath()), append(tests, p.tests...)
	}
	if !b.cached {
		args = append(args, "-count=1")
	}
	switch b.tier {
	case race:
		// The detector recompiles every package. Kubernetes' libraries compile faster without inlining.
		args = append(args, "-race", "-gcflags=k8s.io/...=-dwarf=false -l")
	case both:
		args = append(args, "-tags=slow")
	case slow:
		args = append(args, "-tags=slow", "-run=^("+strings.Join(tests, "|")+")$")
	}
	return args
}
