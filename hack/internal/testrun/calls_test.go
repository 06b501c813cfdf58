package main

import (
	"os"
	"path"
	"regexp"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"
)

// This file finds out what a command of make would test, without running any test. It reads the recipes that
// make --dry-run prints. A recipe that it does not understand counts as testing nothing.

// call is one call of go test.
type call struct {
	// folders have the packages, as paths in the repository. The path "..." stands for the whole main module.
	folders []string
	// flags has the last value of each flag that selects tests.
	flags map[string]string
}

var (
	// testCommand matches a call of testrun or go test. The groups are the folder of a cd, the program and the rest.
	testCommand = regexp.MustCompile(`(?:cd (\S+) && \S*)?(bin/testrun|\bgo test) ([^;\n]*)`)
	selector    = regexp.MustCompile(`(?:^| )-(tags|run|skip|bench)[= ]'?([^' ]*)`)
	e2eOnly     = regexp.MustCompile(`^e2e.* E2E_ONLY=(\w+)`)
)

// callsOf returns the calls of go test that make would cause with some arguments.
func callsOf(t *testing.T, command string) []call {
	t.Helper()
	var calls []call
	for _, match := range testCommand.FindAllStringSubmatch(recipesOf(t, command), -1) {
		folder, program, args := match[1], match[2], strings.Fields(match[3])
		switch {
		case program == "go test":
			calls = append(calls, parseCall(args))
		case folder != "": // The modules in tools/ have only the core tier.
			calls = append(calls, parseCall([]string{"./" + path.Join(folder, "..."), "-tags=" + tagsOf[core]}))
		case !strings.HasPrefix(args[0], "./"): // That is the command that builds testrun.
			calls = append(calls, callsOfTestrun(t, args)...)
		}
	}
	return calls
}

// recipesOf returns the commands that make would run, together with the relevant parts of the scripts among them.
func recipesOf(t *testing.T, command string) string {
	t.Helper()
	// Even a dry run executes a line that contains $(MAKE), so the shell is a program that does nothing.
	args := append([]string{"--dry-run", "SHELL=true"}, strings.Fields(command)...)
	recipes := output(t, "make", args...)
	if test := e2eOnly.FindStringSubmatch(command); test != nil {
		recipes += shellFunction(t, "hack/e2e.sh", "test_"+test[1])
		if test[1] == "conformance" { // This test runs make conformance.
			recipes += readFile(t, "hack/conformance.sh")
		}
	}
	return strings.ReplaceAll(recipes, "\\\n", " ")
}

func shellFunction(t *testing.T, script, name string) string {
	t.Helper()
	_, rest, found := strings.Cut(readFile(t, script), "\n"+name+"() {")
	require.True(t, found, "%s has no function %s", script, name)
	body, _, _ := strings.Cut(rest, "\n}")
	return body + "\n"
}

func readFile(t *testing.T, file string) string {
	t.Helper()
	text, err := os.ReadFile(file)
	require.NoError(t, err)
	return string(text)
}

// listings caches the packages of each list of patterns, because many rows list the whole module.
var listings = map[string][]testPackage{}

func callsOfTestrun(t *testing.T, args []string) []call {
	t.Helper()
	r, err := parseRequest(args)
	require.NoError(t, err, args)
	key := strings.Join(r.patterns, " ")
	if listings[key] == nil {
		listings[key], err = listPackages(r.patterns)
		require.NoError(t, err)
	}
	var calls []call
	for _, stage := range r.tier.stages(onlyPart(r.part, listings[key])) {
		for _, b := range stage {
			calls = append(calls, parseCall(slices.Concat(b.args(), r.flags)))
		}
	}
	return calls
}

func parseCall(args []string) call {
	c := call{flags: map[string]string{}}
	for _, arg := range args {
		if strings.HasPrefix(arg, "./") || strings.HasPrefix(arg+"/", module) {
			c.folders = append(c.folders, path.Clean(relative(arg)))
		}
	}
	for _, match := range selector.FindAllStringSubmatch(strings.Join(args, " "), -1) {
		c.flags[match[1]] = match[2]
	}
	return c
}

func (c call) runs(f function) bool {
	return slices.ContainsFunc(c.folders, f.isIn) && c.selects(f.name) && f.isCompiledWith(c.flags["tags"])
}

func (c call) selects(name string) bool {
	matches := func(flag string) bool {
		return c.flags[flag] != "" && regexp.MustCompile(c.flags[flag]).MatchString(name)
	}
	switch {
	case matches("skip"):
		return false
	case strings.HasPrefix(name, "Benchmark"):
		return matches("bench")
	}
	return c.flags["run"] == "" || matches("run")
}

// isIn reports whether the function is in a folder, or below a folder that ends with "...".
func (f function) isIn(folder string) bool {
	if folder == "..." {
		return !strings.HasPrefix(f.file, "tools/")
	}
	if parent, isTree := strings.CutSuffix(folder, "..."); isTree {
		return strings.HasPrefix(f.file, parent)
	}
	return path.Dir(f.file) == folder
}
