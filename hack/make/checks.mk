##@ Checks

# The folders in tools/ with programs or tests of our own. The others pin third-party programs.
TESTED_TOOLS := tools/image tools/bundle tools/snmp tools/bench tools/istio
TEST_TAGS    := integration,slow,sentinel,extended,e2e,manual

# Tools that load Go packages need a quarter less CPU time when they collect less garbage.
generate lint vet check-macos: export GOGC = 400
lint: export GOMEMLIMIT = 4GiB

NEWEST_RELEASE = $(shell . hack/lib.sh && release_commit newest)

# The folders in tools/ have large dependencies and rarely change. So make check lints such a folder only if its Go
# files differ from those of the newest release. make lint covers all folders.
tool_has_changed = $(shell git diff --quiet $(NEWEST_RELEASE) -- '$(1)/*.go' || echo modified; \
	git ls-files --others --exclude-standard -- '$(1)/*.go')
CHANGED_TOOLS = $(foreach module,$(TESTED_TOOLS),$(if $(call tool_has_changed,$(module)),$(module)))
LINTED_TOOLS  = $(TESTED_TOOLS)

# The linters come first, because they fail most often. They leave out govet here, because the target vet follows.
.PHONY: check
check: ## Run the linters, and check generated files and the rows of tests
	@$(MAKE) lint vet verify LINTED_TOOLS='$(strip $(CHANGED_TOOLS))' LINT_FLAGS=--disable=govet
	$(GO) test -count=1 -vet=off -tags=slow ./hack/internal/ci -run=TestTheRows

CHARTS = $(dir $(wildcard helm-charts/*/Chart.yaml)) config/chart

# All clones share the linter's cache, because golangci-lint stores each path relative to its module.
LINT_CACHE = $(or $(XDG_CACHE_HOME),$(HOME)/.cache)/datapower-operator/lint

# $(call golangci_lint,CONFIG,FLAGS) lints the main module and the tools.
golangci_lint = $(BIN)/golangci-lint run --config="$(CURDIR)/$(1)" $(2) $(LINT_FLAGS) $(PACKAGES); \
	for module in $(LINTED_TOOLS); do (cd $$module && $(BIN)/golangci-lint run --config="$(CURDIR)/$(1)" $(2)); done

# modernize checks only the lines that are newer than this commit. The run with .golangci.yml computes and hides its
# findings. A copy of that file without the exclusion has the same linters, so its run reads the findings from the cache.
MODERNIZE_SINCE  = fde7dec5
MODERNIZE_CONFIG = .golangci-modernize.yml

# The first configuration needs no type information, so its findings arrive within seconds.
.PHONY: lint
lint: export GOLANGCI_LINT_CACHE = $(LINT_CACHE)
lint: $(BIN)/golangci-lint $(BIN)/helm $(BIN)/shellcheck ## golangci-lint on all Go code, stricter on new code; shellcheck; helm lint
	set -e; $(call golangci_lint,.golangci-new.yml)
	set -e; $(call golangci_lint,.golangci.yml)
	set -e; trap 'rm $(MODERNIZE_CONFIG)' EXIT; grep -vF '{path: ., linters: [modernize]}' .golangci.yml >$(MODERNIZE_CONFIG); \
		$(call golangci_lint,$(MODERNIZE_CONFIG),--new-from-rev=$(MODERNIZE_SINCE))
	! gofmt -l tools | grep .
	@PATH="$(BIN):$$PATH"; if command -v shellcheck >/dev/null; then shellcheck $$(git ls-files '*.sh' '*/deploy.sh.tmpl') .ci/run; \
		else echo "SKIPPED shellcheck: it is not installed"; [ -z "$${CI:-}" ]; fi
	$(BIN)/helm lint --strict $(CHARTS)

.PHONY: vet
vet: ## go vet, also on tagged tests
	$(GO) vet -tags=$(TEST_TAGS) $(PACKAGES)

.PHONY: check-macos
check-macos: ## Compile programs and tests for macOS
	GOOS=darwin GOARCH=arm64 $(GO) list -export -test -tags=$(TEST_TAGS) $(PACKAGES) >/dev/null
	cd tools/image && GOOS=darwin GOARCH=arm64 $(GO) list -export . >/dev/null

.PHONY: vulncheck
vulncheck: ## Known vulnerabilities that the programs can reach; asks Go's vulnerability database
	$(GO) run golang.org/x/vuln/cmd/govulncheck@v1.10.0 ./cmd/...
