GATEWAY_ARCHIVE ?= dist/datapower-gateway-standin.tar

##@ Real pods

.PHONY: e2e-programs
e2e-programs: $(BIN)/cluster image-olm ## Download and compile the programs of make e2e in advance
	$< build --real-node

.PHONY: e2e
e2e: $(BIN)/gotestsum $(BIN)/image $(BIN)/helm $(BIN)/cluster $(BIN)/kubectl-datapower ## Install by manifests, Helm and OLM in real pods: on the real node, in kind, or with CLUSTER=existing. E2E_ONLY=ci|manifests|olm|sdk|extra-containers|traefik|migrate|soak|conformance|release
	hack/e2e.sh $(CLUSTER)

.PHONY: e2e-full
e2e-full: ## make e2e with all conformance steps, sequences of events, and requests through Traefik
	E2E_FULL=1 $(MAKE) e2e

.PHONY: image-gateway
image-gateway: $(BIN)/image ## Build the simulator's image, named as the images of all channels or GATEWAY_IMAGE=name:tag
	test/gateway/image/build.sh $(GATEWAY_ARCHIVE) $(GATEWAY_IMAGE)

.PHONY: conformance
conformance: ## Test the operator with a real gateway, on kind or with CLUSTER=existing: GATEWAY_IMAGE=name:tag ACCEPT_LICENSE=its-ID
	@exec hack/conformance.sh

.PHONY: conformance-replay
conformance-replay: ## Replay the REST responses of a report through the operator's client and gate: REPORT=archive
	@[ -n "$(REPORT)" ] || { echo "Name the archive or the folder of a report: REPORT=FILE.tar.gz" >&2; exit 2; }
	@CONFORMANCE_REPLAY="$(if $(filter /%,$(firstword $(REPORT))),,$(CURDIR)/)$(REPORT)" \
		$(GO) test -count=1 -v -run TestReplayOfReports ./sidecar/internal/objectstatus

$(BIN)/conformance/kubectl: tools/kubernetes/go.sum
	cd tools/kubernetes && $(BUILD) -o $@ k8s.io/kubernetes/cmd/kubectl
