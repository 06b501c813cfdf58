package main

import (
	"fmt"
	"slices"
	"strings"
)

// part is a subset of the slow tier, which make test-slow SLOW_ONLY=name runs. Each slow test is in exactly one part.
type part struct {
	name string
	// folders belong to the part with all their slow tests.
	folders []string
	// tests has single tests by the path of their package.
	tests map[string][]string
}

// ciPart has each slow test that belongs to no other part.
const ciPart = "ci"

// deepParts take too long for CI. Each part is a row in hack/test-rows.txt.
var deepParts = []part{
	// Each of these tests starts its own operator, to kill that operator or to give it chart values.
	{name: "operators", tests: map[string][]string{
		"test/integration/rollout": {"TestWithAnOperatorForEachNamespace"},
	}},
	// make test-faults runs these tests with all their cases.
	{name: "fault-samples", tests: map[string][]string{
		"test/faults":              {"TestThePodsRunTheCurrentSpecAfterAnyFailedWrite"},
		"test/integration/monitor": {"TestKillingTheSidecarAtAnyMomentLeavesTheSameEndState"},
	}},
	// These two parts run real Redis Sentinel and real Prometheus.
	{name: "sentinel", folders: []string{"sidecar/monitor", "test/gateway/peering"}},
	{name: "prometheus", folders: []string{"test/integration/observability", "test/observability"}},
	// Each of these tests starts its own cluster.
	{
		name: "clusters",
		folders: []string{
			"test/chart", "test/integration/apiconnect", "test/integration/idle", "test/integration/plugin",
			"test/integration/routes",
		},
		tests: map[string][]string{
			"test/delivery": {
				"TestTheChartOnARealAPIServer",
				"TestTheManifestsOnARealAPIServer",
				"TestAnOperatorOfSomeNamespacesHasNoRightsInOthers",
			},
			"test/integration/journeys": {"TestTheProductionServiceSurvivesEachFailure"},
			"test/integration/webhooks": {
				"TestTheWebhooksSurviveWhatHappensToThem",
				"TestTheConversionWebhookIsInstalledAndRepaired",
				"TestOldVersionsAreRefusedUntilConversionWorksAndThenMigrated",
				"TestNeitherRotationsNorEndsOfReplicasFailARequest",
			},
		},
	},
	{name: "harness", folders: supportFolders},
}

// partOf returns the name of the first part that contains the given slow test.
func partOf(p testPackage, test string) string {
	for _, candidate := range deepParts {
		if p.in(candidate.folders...) || slices.Contains(candidate.tests[p.path], test) {
			return candidate.name
		}
	}
	return ciPart
}

func checkPart(name string) error {
	names := []string{ciPart}
	for _, p := range deepParts {
		names = append(names, p.name)
	}
	if !slices.Contains(names, name) {
		return fmt.Errorf("the slow tier has no part %q: set SLOW_ONLY to one of %s, or leave it out",
			name, strings.Join(names, ", "))
	}
	return nil
}

// onlyPart returns the packages without the tests of other parts. An empty name keeps all tests.
func onlyPart(name string, packages []testPackage) []testPackage {
	if name == "" {
		return packages
	}
	var narrowed []testPackage
	for _, p := range packages {
		isInOtherPart := func(test string) bool { return partOf(p, test) != name }
		p.files = slices.Clone(p.files)
		for i, file := range p.files {
			p.files[i].tests = slices.DeleteFunc(slices.Clone(file.tests), isInOtherPart)
		}
		narrowed = append(narrowed, p)
	}
	return narrowed
}
