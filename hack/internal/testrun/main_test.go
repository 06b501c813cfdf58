package main

import (
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
)

// inModule changes to a new module, whose package p has the given test files.
func inModule(t *testing.T, files ...string) {
	t.Chdir(t.TempDir())
	require.NoError(t, os.WriteFile("go.mod", []byte("module "+strings.TrimSuffix(module, "/")+"\ngo 1.26\n"), 0o600))
	require.NoError(t, os.Mkdir("p", 0o700))
	for i, text := range files {
		require.NoError(t, os.WriteFile(filepath.Join("p", string(rune('a'+i))+"_test.go"), []byte(text), 0o600))
	}
}

const header = "package p\nimport \"testing\"\n"

func TestGreenMeansThatTheTestsRan(t *testing.T) {
	const skips = `func TestB(t *testing.T) { t.Run("c", func(t *testing.T) { t.Skip("needs Kubernetes") }) }`
	const tagged = "//go:build slow\n\n" + header + `func TestB(t *testing.T) { t.Error("the slow one") }`
	for name, c := range map[string]struct{ args, ci, file, prints, fails string }{
		"a skip":              {"core", "", header + skips, "SKIPPED p TestB/c: b_test.go:3: needs Kubernetes", ""},
		"a skip in CI":        {"core", "true", header + skips, "1 skipped", "CI is set"},
		"a skipped unit test": {"unit", "true", header + skips, "1 skipped", "CI is set"},
		"a slow test":         {"core", "true", tagged, "core: 1 tests and 0 subtests passed, 0 failed, 0 skipped", ""},
		"only the slow test":  {"slow", "", tagged, "slow: 0 tests and 0 subtests passed, 1 failed", "tests failed"},
		"a new test in CI":    {"slow/ci", "", tagged, "the slow one", "tests failed"},
		"another part":        {"slow/sentinel", "", tagged, "", "leave out SLOW_ONLY"},
		"an unknown part":     {"slow/cl", "", tagged, "", "set SLOW_ONLY to one of ci, "},
		"an empty tier":       {"slow", "", "package p", "0 packages", "no test"},
		"an empty selection":  {"core ./p -run=None", "", "package p", "0 tests", "no test"},
		"an idle TestMain":    {"core", "", header + "func TestMain(*testing.M) {}", "NOT RUN p TestA", "did not run"},
		"a compiler's error":  {"core", "", "package p\nvar _ = missing", "undefined: missing", "tests failed"},
		"a failure": {
			"core", "", header + `func TestB(t *testing.T) { t.Error("the cause") }`,
			"FAILED p TestB\n    b_test.go:3: the cause\nFAILED p\n", "tests failed",
		},
		"a crash": {
			"core", "", header + `func TestB(*testing.T) { go func() { panic("boom") }(); select {} }`, "panic: boom", "tests failed",
		},
	} {
		t.Run(name, func(t *testing.T) {
			t.Setenv("CI", c.ci)
			inModule(t, header+"func TestA(*testing.T) {}", c.file)
			var out strings.Builder
			err := run(t.Context(), strings.Fields(c.args), &out)
			assert.Contains(t, out.String(), c.prints)
			if c.fails == "" {
				assert.NoError(t, err)
			} else {
				assert.ErrorContains(t, err, c.fails)
			}
		})
	}
}

func TestTheCoreTierCachesOnlyTestsThatStartNoProgram(t *testing.T) {
	for name, c := range map[string]struct{ ci, imports, want string }{
		"pure":     {"", "", "1 of them cached"},
		"CI":       {"true", "", "1 of them cached"},
		"programs": {"", "import _ \"os/exec\"\n", "0 of them cached"},
	} {
		t.Run(name, func(t *testing.T) {
			t.Setenv("CI", c.ci)
			inModule(t, header+c.imports+"func TestA(*testing.T) {}")
			var out strings.Builder
			for range 2 {
				out.Reset()
				require.NoError(t, run(t.Context(), []string{"core"}, &out))
			}
			assert.Contains(t, out.String(), c.want)
		})
	}
}

// withAllTags returns a package that has a test for each build tag.
func withAllTags(path string) testPackage {
	p := testPackage{path: path, concurrent: true, startsPrograms: true, startsClusters: true}
	for _, tag := range []buildTag{untagged, tagIntegration, tagSlow, tagExtended, tagE2E} {
		p.files = append(p.files, testFile{tag: tag, tests: []string{"Test_" + string(tag)}})
	}
	return p
}

func TestOnlyTheRaceTierCachesTestsThatStartPrograms(t *testing.T) {
	for _, each := range tiers {
		batches := each.batches([]testPackage{withAllTags("a")})
		require.Len(t, batches, 1, each)
		assert.Equal(t, each != race, slices.Contains(batches[0].args(), "-count=1"), each)
	}
}

func TestPackagesWithClustersRunTwoAtATimeWithLongOnesFirstAndTimedOnesLast(t *testing.T) {
	long, timed := longPackages[0], timedFolders[0]
	stages := slow.stages([]testPackage{withAllTags("a"), withAllTags(timed), withAllTags(long)})
	require.Len(t, stages, 2)
	for i, want := range [][]string{{module + long, module + "a"}, {module + timed}} {
		require.Len(t, stages[i], 1)
		assert.Equal(t, want, stages[i][0].importPaths())
		assert.Contains(t, stages[i][0].args(), "-p=2")
	}
}

func TestEveryTestOfTheRepositoryIsInOneTier(t *testing.T) {
	packages, err := listPackages([]string{module + "..."})
	require.NoError(t, err)
	var raced []string
	for _, p := range packages {
		var all []string
		for _, file := range p.files {
			all = append(all, file.tests...)
		}
		run := slices.Concat(core.testsOf(p), slow.testsOf(p), extended.testsOf(p), e2e.testsOf(p))
		assert.ElementsMatch(t, all, run, p.path)
		if len(race.testsOf(p)) > 0 {
			raced = append(raced, p.path)
		}
	}
	assert.Subset(t, raced, []string{"sidecar/inspection", "sidecar/monitor", "helm-operator/reconciler", "webhooks/server"})
}
