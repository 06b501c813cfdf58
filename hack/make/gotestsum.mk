# The call of gotestsum that the test targets share, and the functions that select its packages.

RAPID_SEED ?= 1

# $(call run_tests,FLAGS,PACKAGES) runs the tests of the packages, if there are any. make prints the call, so you can paste it.
#   with-progress.sh shows the elapsed time, because gotestsum is silent until a package ends. With -v, it is left out.
#   killgroup        kills the processes that a test leaves behind at its timeout.
#   test-verdict.sh  fails the call if tests did not run, or if CI is set and a test was skipped.
#   -count=1         disables Go's test cache, which does not see the programs that tests start.
#   -vet=off         saves time, because make check runs go vet.
#   GOGC             trades memory for CPU time in the tests, and with -toolexec also in the compiler.
run_tests = $(if $(2),$(TEST_ENV) RAPID_SEED=$(RAPID_SEED) GOGC=$(or $(GOGC),400) \
	$(call progress_for,$(1) $(TEST_FLAGS)) $(BIN)/killgroup $(BIN)/gotestsum \
	$(call format_for,$(1) $(TEST_FLAGS)) --jsonfile="$$(mktemp)" --post-run-command=$(CURDIR)/hack/test-verdict.sh -- \
	-count=1 -vet=off -parallel=8 -timeout=30m '-toolexec=env GOGC=1600 GOMEMLIMIT=1GiB' $(1) $(2) $(TEST_FLAGS))
format_for = $(if $(filter -v,$(1)),--format=standard-verbose,--format-hide-empty-pkg)
progress_for = $(if $(filter -v,$(1)),,$(CURDIR)/hack/with-progress.sh Testing)

# $(call go_list,ARGUMENTS) lists packages as folders that begin with ./
go_list = $(patsubst $(shell $(GO) list -m)/%,./%,$(shell $(GO) list -find $(1)))
HAS_TESTS = '{{if or .TestGoFiles .XTestGoFiles}}{{.ImportPath}}{{end}}'

# $(call expanded,PATTERNS,TAGS) lists the packages of the patterns that have tests and that the variable PACKAGES names.
# An empty list is an error, and so is a folder in PACKAGES that does not exist.
expanded = $(or $(filter $(call go_list,-tags=$(TEST_TAGS) $(PACKAGES)),$(call go_list,-e -tags=$(2) -f $(HAS_TESTS) $(1))), \
	$(error $(strip make $@ $(SLOW_ONLY:%=SLOW_ONLY=%)) has no test in $(PACKAGES). $(PACKAGES_ADVICE)))
PACKAGES_ADVICE = Name existing folders that begin with ./ and see test/README.md for the command of each path

# $(call expanded_if_narrowed,PATTERNS,TAGS) keeps the patterns, which are shorter, unless the user has set PACKAGES.
expanded_if_narrowed = $(if $(filter ./...,$(PACKAGES)),$(1),$(call expanded,$(1),$(2)))

# $(call folders_of,FILES) lists the packages of the files.
folders_of = $(sort $(dir $(addprefix ./,$(1))))

# $(call selected,VARIABLE,VALUES) lists the values that the variable names, or all values if the variable is empty.
selected = $(if $(filter-out $(2),$(call items_of,$(1))), \
	$(error $(1) is '$($(1))'. Set it to one of $(2), or to several with commas, or leave it out), \
	$(or $(call items_of,$(1)),$(2)))
items_of = $(subst $(COMMA), ,$($(1)))
COMMA := ,

$(BIN)/killgroup: $(wildcard hack/internal/killgroup/*.go test/cluster/process/*.go)
	@hack/quietly.sh "Building killgroup" env $(BUILD) -v -o $@ ./hack/internal/killgroup

.PHONY: _test-runner
_test-runner: $(BIN)/gotestsum $(BIN)/killgroup
