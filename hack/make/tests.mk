##@ Tests

# The rows of hack/test-rows.txt call these targets. A target runs all tests of a list of packages. test/README.md says
# which path is in which row, and gotestsum.mk has the call that the targets share.

PRODUCT_FOLDERS = api cmd helm-operator internal sidecar webhooks
UNIT_PACKAGES   = $(PRODUCT_FOLDERS:%=./%/...) ./test/chart ./test/exposedapichart ./test/gitops ./test/guides \
	./test/lib/histories/...

# The slow row ci runs these packages whole, including their unit tests.
CI_PACKAGES = $(patsubst %/,%,$(call folders_of,$(shell find $(PRODUCT_FOLDERS) test -name '*_ci_test.go')))

# SLOW_ONLY selects some of these parts. The longest packages come first, so that no package runs alone at the end.
SLOW_PARTS = ci guides edge-cases operators fault-samples histories sentinel prometheus clusters harness
SLOW_ci   = $(addprefix ./test/integration/,rollout monitor product takeover releases ...) \
	$(CI_PACKAGES)
SLOW_guides        = ./test/weekly/guides/... ./cmd/kubectl-datapower/internal/weekly/guides
SLOW_edge-cases    = $(addprefix ./test/weekly/edge-cases/,rollout ...)
SLOW_operators     = ./test/weekly/operators/...
SLOW_fault-samples = ./test/weekly/fault-samples/...
SLOW_histories     = ./test/weekly/histories
SLOW_sentinel      = ./sidecar/monitor ./test/gateway/peering
SLOW_prometheus    = ./test/weekly/prometheus/...
SLOW_clusters      = ./test/weekly/clusters/...
SLOW_harness       = ./hack/... ./test/cluster/... ./test/e2e/gateways ./test/lib/env ./test/gateway/...

# The part sentinel has a build tag of its own, because the part harness also runs the package test/gateway/peering.
# The same tag adds the backend with real Redis to the simulator.
ALL_SLOW_TAGS = slow,sentinel

# These packages have leases, certificates or elections of seconds, so they run after the other packages.
TIMED_PACKAGES = $(SLOW_sentinel) ./test/weekly/prometheus/live ./test/weekly/clusters/webhooks
# A selection with -run needs a single call, because a call without a matching test fails.
TIMED = $(if $(filter -run -run=%,$(TEST_FLAGS)),,$(TIMED_PACKAGES))

# EXTENDED_ONLY selects some of these parts. Their tests are too long for test-slow, or need a further program.
EXTENDED_PARTS        = takeover plan model volumes uploads kubescore cluster-tool
EXTENDED_takeover     = ./test/weekly/extended/takeover
EXTENDED_plan         = ./test/weekly/extended/plan
EXTENDED_model        = ./test/lib/histories/model
EXTENDED_volumes      = ./helm-operator/datapowerservice
EXTENDED_uploads      = ./sidecar/mustgather
EXTENDED_kubescore    = ./test/weekly/extended/kubescore
EXTENDED_cluster-tool = ./test/weekly/extended/cluster-tool ./test/cluster/binaries ./test/cluster/cmd/cluster

# Only these parts need a further program, and each program takes minutes to compile.
PROGRAM_uploads   = $(BIN)/versitygw
PROGRAM_kubescore = $(BIN)/kube-score
EXTENDED_PROGRAMS = $(foreach part,$(call selected,EXTENDED_ONLY,$(EXTENDED_PARTS)),$(PROGRAM_$(part)))

# The race detector tests each package that starts goroutines or synchronises with them.
CONCURRENT_PACKAGES = $(call folders_of,$(shell grep -rlE --include='*.go' --exclude='*_test.go' \
	'^[[:space:]]+go [a-z]|"(golang.org/x/)?sync(/[a-z]+)?"$$' $(PRODUCT_FOLDERS) hack test))

# Each package runs one cluster at a time, and two cores carry two clusters.
SLOW     = -tags=slow -p=2
LONG_RUN = $(SLOW) -v -timeout=120m

.PHONY: core-programs
core-programs: build cluster-build _test-runner

.PHONY: test-programs
test-programs: core-programs $(BIN)/helm ## Build the programs that tests start

.PHONY: need-slow
need-slow: ## Install the Debian packages of test-slow; needs root
	@hack/need.sh prometheus promtool redis-server redis-server busybox-static busybox jq jq curl curl nodejs node \
		prometheus-blackbox-exporter prometheus-blackbox-exporter iproute2 ip iptables iptables

.PHONY: slow-programs
slow-programs: test-programs need-slow

# With SLOW_FOLLOWS=1, as in the CI gate, the packages that the slow row ci runs anyway are only compiled.
TEST_PACKAGES = ./test/journeys $(UNIT_PACKAGES)
LEFT_TO_SLOW  = $(and $(SLOW_FOLLOWS),$(filter ./...,$(PACKAGES)),$(CI_PACKAGES))
NOT_IN_SLOW   = $(filter-out $(LEFT_TO_SLOW),$(call expanded,$(TEST_PACKAGES),integration))

.PHONY: test
test: core-programs ## Run the unit tests and the journeys; PACKAGES=./api/... TEST_FLAGS=-v; SLOW_FOLLOWS=1 is for the CI gate
	$(if $(LEFT_TO_SLOW),$(GO) list -export -test -tags=integration $(LEFT_TO_SLOW) >/dev/null)
	$(call run_tests,-tags=integration,$(if $(SLOW_FOLLOWS),$(NOT_IN_SLOW),$(call expanded_if_narrowed,$(TEST_PACKAGES),integration)))

.PHONY: test-unit
test-unit: _test-runner ## Run the part of make test that needs no cluster
	$(call run_tests,,$(call expanded_if_narrowed,$(UNIT_PACKAGES)))

# The CI gate plays two of the eight histories of a team. These two differ in each option of a team's project.
CI_HISTORIES = HISTORIES_SEED=$(or $(HISTORIES_SEED),3) HISTORIES_COUNT=$(or $(HISTORIES_COUNT),2)

.PHONY: test-slow
test-slow: TEST_ENV += $(if $(filter ci,$(SLOW_ONLY)),$(CI_HISTORIES))
test-slow: TAGS = $(if $(filter sentinel,$(call selected,SLOW_ONLY,$(SLOW_PARTS))),$(ALL_SLOW_TAGS),slow)
test-slow: TESTED = $(call expanded,$(foreach part,$(call selected,SLOW_ONLY,$(SLOW_PARTS)),$(SLOW_$(part))),$(TAGS))
test-slow: slow-programs ## Run the slow tests; installs Debian packages as root; SLOW_ONLY=ci selects those of CI
	$(call run_tests,-tags=$(TAGS) -p=2,$(filter-out $(TIMED),$(TESTED)))
	$(call run_tests,-tags=$(TAGS) -p=2,$(filter $(TIMED),$(TESTED)))

.PHONY: test-extended
test-extended: TESTED = $(foreach part,$(call selected,EXTENDED_ONLY,$(EXTENDED_PARTS)),$(EXTENDED_$(part)))
test-extended: slow-programs $(EXTENDED_PROGRAMS) ## The longest tests; EXTENDED_ONLY=takeover|plan|model|volumes|uploads|kubescore|cluster-tool
	$(call run_tests,-tags=extended -p=2 -timeout=120m,$(call expanded_if_narrowed,$(TESTED),extended))

.PHONY: test-tools
test-tools: override TEST_FLAGS =
test-tools: _test-runner ## Tests of the modules in tools/
	cd tools && $(call run_tests,,./bundle ./image ./snmp)
	cd tools/bench && $(call run_tests,,./...)

.PHONY: test-go
test-go: TAGS = integration,$(ALL_SLOW_TAGS)
test-go: TESTED = $(call expanded,$(foreach part,$(SLOW_PARTS),$(SLOW_$(part))) ./test/journeys $(UNIT_PACKAGES),$(TAGS))
test-go: slow-programs $(if $(filter ./...,$(PACKAGES)),test-tools) ## make test, test-slow and test-tools in one run
	$(call run_tests,-tags=$(TAGS) -p=2,$(filter-out $(TIMED),$(TESTED)))
	$(call run_tests,-tags=$(TAGS) -p=2,$(filter $(TIMED),$(TESTED)))

# The detector recompiles every package. Kubernetes' libraries compile faster without inlining.
RACE = -race -gcflags='k8s.io/...=-dwarf=false -l'

.PHONY: test-race
test-race: _test-runner need-slow $(BIN)/helm ## Unit tests of the concurrent packages under the race detector; needs a C compiler, and installs Debian packages as root
	CGO_ENABLED=1 $(call run_tests,$(RACE) -tags=slow,$(call expanded,$(CONCURRENT_PACKAGES),slow))

# The detector slows the programs down, so fewer tests run at once.
.PHONY: test-race-rollouts
test-race-rollouts: TEST_ENV += DATAPOWER_BIN=$(BIN)/race
test-race-rollouts: test-programs ## The rollout tests against programs with the race detector; needs a C compiler
	CGO_ENABLED=1 $(BUILD) $(RACE) -o $(BIN)/race/ ./cmd/helm-operator ./cmd/sidecar
	ln -sf ../helm ../kubectl-datapower $(BIN)/race/
	$(call run_tests,-tags=slow -p=1 -parallel=4 -timeout=60m,./test/integration/rollout ./test/weekly/edge-cases/rollout ./test/weekly/operators)

.PHONY: coverage
coverage: test-programs ## make test with statement coverage, also of started programs; TIER=go adds test-slow; writes coverage.out
	@hack/coverage.sh

NEED_NO_CLUSTER = ! $(BIN)/cluster status >/dev/null || { echo "The local cluster is in use: make cluster-down first" >&2; exit 2; }
DEMO_MAX_LINES  = 150

.PHONY: test-demo
test-demo: $(BIN)/cluster ## Run the demo, fail if its output is too long, and stop its cluster
	@$(NEED_NO_CLUSTER)
	@trap '$(MAKE) cluster-down' EXIT; $(MAKE) demo CLUSTER=local 2>&1 | awk -v max=$(DEMO_MAX_LINES) \
		'{print; fflush()} !/ s, still running/ {lines++} END {if (lines > max) {print "The demo printed " lines " lines, but the limit is " max "."; exit 1}}'

.PHONY: test-versions
test-versions: test-programs $(BIN)/helm4/helm ## The demo on Kubernetes 1.30, 1.34 and 1.37 (compiled), the charts with Helm 4; needs micromamba, mamba or conda
	@$(NEED_NO_CLUSTER)
	trap '$(MAKE) cluster-down' EXIT; unset DATAPOWER_CLUSTER_BIN; \
		for version in source 1.30 1.34; do $(MAKE) demo cluster-down CLUSTER=local KUBERNETES=$$version; done
	$(BIN)/helm4/helm lint --strict $(CHARTS)
	DATAPOWER_HELM=$(BIN)/helm4/helm $(call run_tests,$(SLOW) -run='^(TestTheChartOnARealAPIServer|TestHelm)',$(HELM_PACKAGES))
HELM_PACKAGES = ./test/integration/product ./test/weekly/clusters/exposedapi ./test/weekly/clusters/delivery

.PHONY: test-istio
test-istio: test-programs $(BIN)/istio/follow ## Compare Routed of ExposedAPIs with a real istiod; TEST_FLAGS='-cases=50 -seed=7'
	$(call run_tests,$(SLOW) -v,./test/weekly/istio)

# The metrics port of Argo CD's controller listens on all addresses, so the test gets a network with only loopback.
# The test cannot download anything there, so the target downloads Istio's CRDs first.
ONLY_LOOPBACK = unshare --map-root-user --net sh -c 'PATH=\$$PATH:/usr/sbin ip link set lo up && exec \"\$$@\"' -

.PHONY: test-argocd
test-argocd: slow-programs $(BIN)/argocd $(BIN)/kustomize ## Good and bad commits under Argo CD's real controllers; needs Linux, and micromamba, mamba or conda
	go -C tools/crds mod download istio.io/api
	$(call run_tests,$(SLOW) -v -parallel=4 -exec="$(ONLY_LOOPBACK)",./test/weekly/argocd)

# The test finds the programs of the real node itself. TEST_ENV would name those of the simulated nodes.
.PHONY: test-node
test-node: TEST_ENV =
test-node: need-node cluster-build-node _test-runner ## The real node of the cluster tool; root on Debian
	$(call run_tests,$(SLOW) -v,./test/weekly/node)

# With the plus sign, make --dry-run prints the commands of the row.
.PHONY: row
row: ## Run one row of hack/test-rows.txt: NAME=manual; LONG=1 adds its longer runs; without NAME, list the names
	+@hack/row.sh

.PHONY: test-release
test-release: ## The five rows that each release needs, in about 140 minutes; root on Debian. RESUME=1 skips what has passed
	@hack/test-all.sh release

.PHONY: test-all
test-all: ## Every row of hack/test-rows.txt, also after a failure, and a table of the results; root on Debian. RESUME=1 skips what has passed
	@hack/test-all.sh

.PHONY: update-golden
update-golden: ## Rewrite the golden files; read the diff before committing it
	$(GO) test ./test/chart ./test/exposedapichart ./test/gitops ./sidecar/support -update
	$(GO) test ./helm-operator/reconciler -run TestTheShippedTemplates -update

##@ Long runs

# FAULTS_ONLY selects some of these parts. Each part repeats tests of test-slow with all their cases.
FAULT_PARTS          = crashes kills writes sidecar-kills
FAULTS_crashes       = ./test/weekly/fault-samples/reconciler -skip=TestAProgramThatEnds
FAULTS_kills         = ./test/weekly/fault-samples/reconciler -run=TestAProgramThatEnds
FAULTS_writes        = ./test/weekly/fault-samples/writes
FAULTS_sidecar-kills = ./test/weekly/fault-samples/sidecar

.PHONY: test-faults
test-faults: override TEST_FLAGS =
test-faults: test-programs ## Every crash point, every failed write and 20 rounds of kill -9; FAULTS_ONLY=crashes|kills|writes|sidecar-kills, FAULTS_SEED=n
	$(foreach part,$(call selected,FAULTS_ONLY,$(FAULT_PARTS)),FAULTS=full $(call run_tests,$(LONG_RUN),$(FAULTS_$(part))) &&) true

.PHONY: test-fuzz
test-fuzz: ## Fuzz each fuzz function of PACKAGES; FUZZ_TIME=20s
	@hack/fuzz.sh $(or $(FUZZ_TIME),20s) $(PACKAGES)

.PHONY: test-histories
test-histories: export HISTORIES_COUNT ?= 1000000
test-histories: export HISTORIES_SHRINK ?= $(if $(HISTORY),0,12)
test-histories: test-programs ## An hour of random histories of rollouts (make test-slow runs a sample); see CONTRIBUTING.md
	$(call run_tests,$(SLOW) -v -timeout=0,./test/weekly/histories)

.PHONY: test-idle
test-idle: test-programs ## Check in the API server's audit log that the idle operator sends no request for ten minutes
	IDLE=10m $(call run_tests,$(LONG_RUN),./test/weekly/clusters/idle)

.PHONY: test-alerts
test-alerts: test-programs need-slow ## The alerts in a real Prometheus, with those that take minutes to fire
	OBSERVABILITY_LONG=1 $(call run_tests,$(LONG_RUN),./test/weekly/prometheus/live)
