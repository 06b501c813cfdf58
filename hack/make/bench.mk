##@ Benchmarks

.PHONY: bench
bench: build cluster-build ## Compare the reconciler with the stock one, and measure the webhooks; BENCH_FLAGS="-n 10,100"
	cd tools/bench && $(TEST_ENV) $(GO) run . $(BENCH_FLAGS)
	$(TEST_ENV) $(GO) test -run '^$$' -bench . ./webhooks/admission

.PHONY: bench-unit
bench-unit: ## Run the benchmarks of PACKAGES that need no cluster; BENCH_FLAGS='-bench=Import -benchtime=3x'
	$(GO) test -vet=off -run '^$$' -bench . -timeout 60m $(PACKAGES) $(BENCH_FLAGS)

.PHONY: bench-storm
bench-storm: test-programs ## Measure the monitors when all pods of 1,000 services are deleted at once; MONITOR_STORM=n
	$(call run_tests,$(LONG_RUN) -run=TestStorm,./test/bench/monitor)

.PHONY: bench-metrics
bench-metrics: test-programs need-slow ## Measure the metrics of 300 gateways, one of which hangs; METRICS_FLEET=n (services of three)
	$(call run_tests,$(LONG_RUN) -run=TestFleet,./test/bench/monitor)

.PHONY: bench-inputs
bench-inputs: test-programs ## Measure helm-operator with inputs at the limits, and lint and deploy.sh beside kubectl; BENCH_FLAGS=-bench=Lint
	$(TEST_ENV) $(GO) test -tags=slow -run '^$$' -bench . -benchtime 1x -timeout 30m ./test/bench/largeinputs $(BENCH_FLAGS)

.PHONY: bench-fleet
bench-fleet: test-programs ## Time a change of 100 services with and without the rollout gate, and a site change; BENCH_FLAGS="-services 10 -boot 0s -stop 0s"
	$(TEST_ENV) $(GO) test -tags=slow -run '^$$' -bench . -benchtime 1x -timeout 120m ./test/bench/fleet $(BENCH_FLAGS)
