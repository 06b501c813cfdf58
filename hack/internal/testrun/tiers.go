package main

import (
	"cmp"
	"slices"
	"strings"
)

// tier is a set of tests. Each test without the tag manual is in exactly one of core, slow, extended and e2e.
type tier string

const (
	// core is the product's tests without a build tag, and the tests with the tag integration.
	core tier = "core"
	// slow is the tests with the tag slow, and those without a tag in the supportFolders.
	slow tier = "slow"
	// extended is the tests with the tag extended. They may use the files of the slow tier.
	extended tier = "extended"
	// e2e is the tests with the tag e2e. It prints their output as it comes.
	e2e tier = "e2e"
	// both is core and slow together.
	both tier = "go"
	// unit is the part of core that needs no cluster.
	unit tier = "unit"
	// race is the tests without a tag of the concurrent packages, under the race detector.
	race tier = "race"
)

var tiers = []tier{unit, core, race, slow, both, extended, e2e}

// buildTag is the tag that a test file needs.
type buildTag string

const (
	untagged       buildTag = "untagged"
	tagIntegration buildTag = "integration"
	tagSlow        buildTag = "slow"
	tagExtended    buildTag = "extended"
	tagE2E         buildTag = "e2e"
)

// tagsOf has the build tags with which each tier is compiled.
var tagsOf = map[tier]string{
	core: "integration", slow: "slow", both: "integration,slow", extended: "slow,extended", e2e: "e2e",
}

// supportFolders hold our tools, the harness and the simulator. Their tests say nothing about the product.
var supportFolders = []string{"hack", "test/cluster", "test/e2e", "test/env", "test/gateway"}

// timedFolders have slow tests with leases, certificates or elections of seconds. They run after the busy packages of the tier.
var timedFolders = []string{"sidecar/monitor", "test/gateway/peering", "test/integration/observability", "test/integration/webhooks"}

// longPackages start first, so that no long package runs alone at the end.
var longPackages = []string{
	"test/integration/rollout", "test/faults", "test/integration/monitor", "test/integration/product",
	"test/internal/takeover", "test/integration/troubleshooting", "test/integration/exposedapi",
	"test/integration/journeys", "test/integration/histories", "test/delivery",
}

// has reports whether the tier has the tests of a package's files with a tag.
func (t tier) has(p testPackage, tag buildTag) bool {
	switch t {
	case unit:
		return tag == untagged && !p.in(supportFolders...)
	case core:
		return unit.has(p, tag) || tag == tagIntegration
	case slow:
		return tag == tagSlow || (tag == untagged && p.in(supportFolders...))
	case both:
		return core.has(p, tag) || slow.has(p, tag)
	case race:
		return tag == untagged && p.concurrent
	case extended:
		return tag == tagExtended
	}
	return tag == tagE2E
}

// testsOf returns the tests that the tier has in a package.
func (t tier) testsOf(p testPackage) []string {
	var tests []string
	for _, file := range p.files {
		if t.has(p, file.tag) {
			tests = append(tests, file.tests...)
		}
	}
	return tests
}

// dependency is what the tests of a package need besides Go.
type dependency int

const (
	needsNothing dependency = iota
	// needsPrograms means that the results may depend on other programs, which Go's test cache does not see.
	needsPrograms
	needsCluster
)

// dependencyOf returns what the tier's tests of a package need. The race tier adds only the detector to what other
// tiers have run, so all its results may be cached.
func (t tier) dependencyOf(p testPackage) dependency {
	isTagged := func(file testFile) bool { return file.tag != untagged && t.has(p, file.tag) }
	hasTaggedFiles := slices.ContainsFunc(p.files, isTagged)
	switch {
	case t == race:
		return needsNothing
	case hasTaggedFiles && p.startsClusters:
		return needsCluster
	case hasTaggedFiles, p.startsPrograms:
		return needsPrograms
	}
	return needsNothing
}

// batch is one call of go test.
type batch struct {
	tier     tier
	needs    dependency
	packages []testPackage
}

// stages splits the tier into stages that run one after the other. The batches of a stage run at the same time, so
// that other tests use the CPU while the tests with a cluster wait.
func (t tier) stages(packages []testPackage) [][]batch {
	var busy, timed []testPackage
	for _, p := range packages {
		switch {
		case len(t.testsOf(p)) == 0:
		case t.has(p, tagSlow) && p.in(timedFolders...):
			timed = append(timed, p)
		default:
			busy = append(busy, p)
		}
	}
	slices.SortStableFunc(busy, func(a, b testPackage) int { return cmp.Compare(a.startOrder(), b.startOrder()) })
	return [][]batch{t.batches(busy), t.batches(timed)}
}

func (p testPackage) startOrder() int {
	if i := slices.Index(longPackages, p.path); i >= 0 {
		return i
	}
	return len(longPackages)
}

func (t tier) batches(packages []testPackage) []batch {
	var batches []batch
	for _, needs := range []dependency{needsCluster, needsPrograms, needsNothing} {
		differs := func(p testPackage) bool { return t.dependencyOf(p) != needs }
		if chosen := slices.DeleteFunc(slices.Clone(packages), differs); len(chosen) > 0 {
			batches = append(batches, batch{tier: t, needs: needs, packages: chosen})
		}
	}
	return batches
}

func (b batch) importPaths() []string {
	var paths []string
	for _, p := range b.packages {
		paths = append(paths, p.importPath())
	}
	return paths
}

func (b batch) args() []string {
	args := append(b.importPaths(), "-tags="+tagsOf[b.tier])
	switch b.needs {
	case needsCluster:
		args = append(args, "-count=1", "-p=2") // Package env lets each package run one cluster at a time.
	case needsPrograms:
		args = append(args, "-count=1")
	}
	switch b.tier {
	case race:
		// The detector recompiles every package. Kubernetes' libraries compile faster without inlining.
		args = append(args, "-race", "-gcflags=k8s.io/...=-dwarf=false -l")
	case slow, extended: // Their packages also contain the tests of other tiers.
		var tests []string
		for _, p := range b.packages {
			tests = append(tests, b.tier.testsOf(p)...)
		}
		args = append(args, "-run=^("+strings.Join(tests, "|")+")$")
	}
	return args
}
