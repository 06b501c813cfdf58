# The call of gotestsum that the test targets share, and the functions that select its packages.

RAPID_SEED ?= 1

# $(call run_tests,FLAGS,PACKAGES) runs the tests of the packages, if there are any. make prints the call, so you can paste it.
#   test-verdict.sh  fails the call if no test has run, or if CI is set and a test was skipped.
#   killgroup        kills the processes that a test leaves behind at its timeout.
#   -count=1         disables Go's test cache, which does not see the programs that tests start.
#   -vet=off         saves time, because make check runs go vet.
#   GOGC             trades memory for CPU time in the tests, and with -toolexec also in the compiler.
run_tests = $(if $(2),$(TEST_ENV) RAPID_SEED=$(RAPID_SEED) GOGC=400 \
	$(BIN)/gotestsum $(call format_for,$(1) $(TEST_FLAGS)) --post-run-command=$(CURDIR)/hack/test-verdict.sh -- \
	-exec=$(BIN)/killgroup '-toolexec=env GOGC=1600 GOMEMLIMIT=1GiB' -count=1 -vet=off -parallel=8 -timeout=30m \
	$(1) $(2) $(TEST_FLAGS))
format_for = $(if $(filter -v,$(1)),--format=standard-verbose,--format-hide-empty-pkg)

# $(call folders_of,FILES) lists the packages of the files.
folders_of = $(sort $(dir $(addprefix ./,$(1))))

# $(call with_tests,PATTERNS,TAGS) lists the packages that have tests with these build tags.
with_tests = $(patsubst $(shell $(GO) list -m)/%,./%, \
	$(shell $(GO) list -e -find -tags=$(2) -f '{{if or .TestGoFiles .XTestGoFiles}}{{.ImportPath}}{{end}}' $(1)))

# $(call narrowed,PATTERNS,TAGS) lists those of them that the variable PACKAGES names. An empty list is an error.
narrowed = $(or $(filter $(call with_tests,$(PACKAGES),$(2)),$(call with_tests,$(1),$(2))), \
	$(error $(strip make $@ $(SLOW_ONLY:%=SLOW_ONLY=%)) has no test in $(PACKAGES). See the paths in test/README.md))

# $(call selected,PATTERNS,TAGS) does the same, but keeps the short patterns unless the user has set PACKAGES.
selected = $(if $(filter ./...,$(PACKAGES)),$(1),$(call narrowed,$(1),$(2)))

# $(call one_of,VARIABLE,VALUES) is the value of the variable, or all values if the variable is empty.
one_of = $(if $(filter-out $(2),$($(1))),$(error $(1) is '$($(1))'. Set it to one of $(2), or leave it out), \
	$(or $($(1)),$(2)))

$(BIN)/killgroup: $(wildcard hack/internal/killgroup/*.go test/cluster/process/*.go)
	$(BUILD) -o $@ ./hack/internal/killgroup

.PHONY: _test-runner
_test-runner: $(BIN)/gotestsum $(BIN)/killgroup
