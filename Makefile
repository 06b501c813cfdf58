# The operator for IBM DataPower Gateway. `make help` lists the targets.

SHELL := /bin/bash
.SHELLFLAGS := -eu -o pipefail -c
.DEFAULT_GOAL := help
MAKEFLAGS += --no-print-directory

ifneq ($(words "$(CURDIR)"),1)
$(error The path "$(CURDIR)" contains a space, which make cannot handle. Move the checkout to a path without spaces)
endif
# Give scripts and tests the physical path, because they compare it with paths that make has derived from CURDIR.
export PWD := $(CURDIR)

export CGO_ENABLED ?= 0
# Targets that share packages use the same flags, or Go compiles them again. Programs are stripped, so DWARF is wasted work.
export GOFLAGS := $(filter-out -trimpath -gcflags=all=-dwarf=false,$(GOFLAGS)) -trimpath -gcflags=all=-dwarf=false

VERSION     ?= 0.9.0
# IMAGE_TAG_BASE ?= registry.example.com/team/datapower-operator
IMAGE_ARCH  ?= amd64,arm64
BIN         := $(CURDIR)/bin
STATE       := $(CURDIR)/.cluster
CLUSTER_BIN := $(or $(DATAPOWER_CLUSTER_BIN),$(STATE)/bin)
# This variable is empty unless the user has named a cluster. It must come before the defaults below.
NAMED_CLUSTER := $(CLUSTER)$(KUBECONFIG)
CLUSTER     ?= local
KUBECONFIG  ?= $(if $(filter existing,$(CLUSTER)),$(HOME)/.kube/config,$(STATE)/kubeconfig)
export KUBECONFIG
GO          ?= go
PACKAGES    := ./...
# The compiler is faster when it collects less garbage.
BUILD        = GOGC=1600 GOMEMLIMIT=1GiB $(GO) build -ldflags '-s -w'
VERSION_FLAG = -X github.com/datapower-operator/datapower-operator/internal/program/version.linked=$(VERSION)
BUILD_OURS   = $(BUILD) -ldflags '-s -w $(VERSION_FLAG)'
# Tools that share little with the operator and run briefly compile faster without inlining. The last pattern keeps the cached std.
BUILD_TOOL   = $(BUILD) -gcflags='all=-dwarf=false -l' -gcflags=std=-dwarf=false
# Where tests find the programs that they start.
TEST_ENV     = PATH="$(BIN):$(CLUSTER_BIN):$$PATH" DATAPOWER_CLUSTER_BIN=$(CLUSTER_BIN) DATAPOWER_BIN=$(BIN)

.PHONY: demo
demo: ## Show each feature on a local cluster, or with CLUSTER=existing in real pods
ifeq ($(CLUSTER),existing)
	@hack/quietly.sh "Building the images (some minutes the first time)" $(MAKE) demo-images
	@$(MAKE) $(BIN)/kubectl-datapower
	@hack/demo/existing.sh
else
	@hack/quietly.sh "Building the programs (some minutes the first time)" $(MAKE) --jobs=2 build-demo _prefetch-cluster
	@hack/quietly.sh "Starting Kubernetes" $(MAKE) cluster-up
	@hack/demo/local.sh
endif

.PHONY: build-demo
build-demo:
	$(BUILD_OURS) -v -o $(BIN)/ ./cmd/... ./test/gateway/cmd/gateway
	@ln -sf kubectl-datapower $(BIN)/kubectl_complete-datapower

.PHONY: _prefetch-cluster
_prefetch-cluster:
	$(GO) run ./test/cluster/internal/prefetch

# The simulator gets a name of its own, because its image stays on the nodes after the demo.
DEMO_SIMULATOR = dist/datapower-simulator.tar

.PHONY: demo-images
demo-images:
	@$(MAKE) image IMAGE_ARCH=$$($(GO) env GOARCH)
	@if [ "$$(uname -s)" = Linux ] || [ ! -e $(DEMO_SIMULATOR) ]; then \
		$(MAKE) image-gateway GATEWAY_ARCHIVE=$(DEMO_SIMULATOR) GATEWAY_IMAGE=localhost/simulator:demo; fi

##@ Development

FIRST_TARGETS = demo cluster-down test test-unit test-slow check generate build cluster-up run docker-build docker-push deploy

.PHONY: help
help: ## List every target
	@awk -v first='$(FIRST_TARGETS)' -f hack/help.awk $(MAKEFILE_LIST)

.PHONY: build
build: ## Build the operator's programs into bin/
	@hack/quietly.sh "Building the programs (some minutes the first time)" env $(BUILD_OURS) -v -o $(BIN)/ ./cmd/...
	@ln -sf kubectl-datapower $(BIN)/kubectl_complete-datapower

.PHONY: $(BIN)/kubectl-datapower
$(BIN)/kubectl-datapower:
	@hack/quietly.sh "Building the kubectl plugin" env $(BUILD_OURS) -v -o $@ ./cmd/kubectl-datapower

.PHONY: $(BIN)/gateway
$(BIN)/gateway:
	$(BUILD_OURS) -o $@ ./test/gateway/cmd/gateway

.PHONY: run
run: build $(BIN)/gateway ## Install the CRDs, and run the operator on this machine against KUBECONFIG
	hack/run.sh

.PHONY: recording
recording: build-demo $(BIN)/cluster ## Record docs/images/rejected-script.svg from a run on the local cluster; needs Linux
	@$(NEED_NO_CLUSTER)
	@trap '$(MAKE) cluster-down' EXIT; \
		hack/quietly.sh "Starting Kubernetes" $(MAKE) cluster-up; \
		hack/quietly.sh "Starting the operator" hack/demo/install.sh; \
		$(TEST_ENV) KUBECONFIG=$(STATE)/kubeconfig $(GO) run ./hack/internal/recording docs/images/rejected-script.svg

##@ Local cluster

.PHONY: $(BIN)/cluster
$(BIN)/cluster:
	@hack/quietly.sh "Building the cluster tool" env $(BUILD) -v -o $@ ./test/cluster/cmd/cluster

.PHONY: cluster-build
cluster-build: $(BIN)/cluster ## Download or compile Kubernetes, linked in .cluster/bin; KUBERNETES=1.30|1.34|source
	@hack/quietly.sh "Downloading or compiling Kubernetes" $< build

.PHONY: need-node
need-node:
	@hack/need.sh containerd containerd runc runc iproute2 ip iptables iptables conntrack conntrack \
		containernetworking-plugins /usr/lib/cni/bridge

.PHONY: cluster-build-node
cluster-build-node: $(BIN)/cluster cluster-build
	$< build --real-node

.PHONY: cluster-up
cluster-up: $(BIN)/cluster ## Start Kubernetes with simulated nodes, and write .cluster/kubeconfig; NODE=real runs pods, as root
	$(if $(filter real,$(NODE)),@$(MAKE) need-node cluster-build)
	$< up $(if $(filter real,$(NODE)),--real-node)

.PHONY: cluster-down
cluster-down: $(BIN)/cluster ## Stop the local cluster and the operator on it
	@hack/operator.sh stop
	$< down

.PHONY: cluster-status
cluster-status: $(BIN)/cluster ## Show the status of the local cluster
	@$< status || true

##@ Images and releases

.PHONY: image
image: $(BIN)/image ## Build dist/datapower-operator.tar without a container engine; IMAGE_ARCH=amd64
	$(BIN)/image --repository=. --output=dist/datapower-operator.tar --arch=$(IMAGE_ARCH) --version=$(VERSION)

$(BIN)/image: $(wildcard tools/image/*.go) tools/go.sum
	cd tools && $(BUILD) -o $@ ./image

.PHONY: bundle-image
bundle-image: $(BIN)/image $(BIN)/olm/opm ## Build the images of the operator, its OLM bundle and a catalogue into dist/; REGISTRY=registry.example.com/team
	hack/images.sh $(VERSION) dist

.PHONY: release
release: $(BIN)/image $(BIN)/olm/opm $(BIN)/helm ## Make images, chart, manifests, kubectl plugin, SBOM and checksums of VERSION in dist/release/; REGISTRY=ghcr.io/name
	hack/release.sh $(VERSION)

.PHONY: image-olm
image-olm: $(BIN)/image ## Build images of the Operator Lifecycle Manager into dist/olm/, to test the bundle
	tools/olm/images.sh

##@ Generated files

.PHONY: generate
generate: $(BIN)/controller-gen $(BIN)/crd-ref-docs ## Regenerate code, CRDs, reference pages, chart schemas and the OLM bundle
	$(BIN)/controller-gen object:headerFile=hack/boilerplate.go.txt paths=./api/...
	$(BIN)/controller-gen crd paths=./api/datapower/... output:crd:artifacts:config=config/crd/bases
	$(GO) run ./hack/internal/crdtrim
	$(BIN)/controller-gen crd paths=./api/oda/v1 paths=./api/oda/v1beta3 paths=./api/oda/v1beta4 output:crd:artifacts:config=config/crd/oda/bases
	$(GO) run ./hack/chartdoc
	$(GO) run ./hack/metricsdoc
	$(GO) run ./hack/ruledoc
	$(GO) run ./hack/reasondoc
	$(API_REFERENCE) --source-path=api/datapower/v1beta3 --output-path=docs/reference/datapowerservice.md
	$(API_REFERENCE) --source-path=api/datapower/v1beta2 --output-path=docs/reference/datapowermonitor.md
	$(API_REFERENCE) --source-path=api/datapower/v1beta1 --output-path=docs/reference/datapowerrollout.md
	$(API_REFERENCE) --source-path=api/oda/v1 --output-path=docs/reference/exposedapi.md
	$(GENERATE_BUNDLE)

API_REFERENCE = $(BIN)/crd-ref-docs --config=tools/apidocs/config.yaml --renderer=markdown --templates-dir=tools/apidocs/templates --log-level=ERROR --max-depth=20

.PHONY: verify
verify: ## Fail if generated files are not up to date
	hack/verify.sh

##@ Tools

# Each of these programs has a tool line in tools/go.mod.
TOOL_PACKAGES := github.com/elastic/crd-ref-docs gotest.tools/gotestsum \
	sigs.k8s.io/controller-tools/cmd/controller-gen sigs.k8s.io/kind

$(addprefix $(BIN)/,$(notdir $(TOOL_PACKAGES))): tools/go.sum
	@cd tools && ../hack/quietly.sh "Building $(@F)" env $(BUILD) -v -o $@ $(filter %/$(@F),$(TOOL_PACKAGES))

# make test waits for this build, and gotestsum itself has little to do.
$(BIN)/gotestsum: BUILD += -gcflags='all=-dwarf=false -N -l' -gcflags=std=-dwarf=false

$(BIN)/olm/opm: tools/go.sum
	cd tools && $(BUILD) -tags containers_image_openpgp,exclude_graphdriver_btrfs,exclude_graphdriver_devicemapper,json1 \
		-o $@ github.com/operator-framework/operator-registry/cmd/opm

$(BIN)/kube-score: tools/kubescore/go.sum
	cd tools/kubescore && $(BUILD_TOOL) -o $@ github.com/zegl/kube-score/cmd/kube-score

# An S3 server for the test of uploads.
$(BIN)/versitygw: tools/s3/go.sum
	cd tools/s3 && $(BUILD_TOOL) -o $@ github.com/versity/versitygw/cmd/versitygw

# istiod, and a client that follows URLs through its configuration. They compile much faster without optimization and
# without the generated validation of Envoy's types.
$(BIN)/istio/follow: tools/istio/go.sum $(wildcard tools/istio/follow/*.go)
	@echo "building istiod (the first time takes some minutes)"
	cd tools/istio && $(BUILD) -tags disable_pgv -gcflags='all=-dwarf=false -N -l' -gcflags=std=-dwarf=false \
		-o $(@D)/ istio.io/istio/pilot/cmd/pilot-discovery ./follow

# golangci-lint refuses code for a newer Go than the one that compiled it, so a download would not do.
$(BIN)/golangci-lint: tools/lint/go.sum
	@rm -f $@
	cd tools/lint && $(BUILD) -o $@ github.com/golangci/golangci-lint/v2/cmd/golangci-lint

# Go cannot compile it: without a download, the one on the PATH is used.
$(BIN)/shellcheck: hack/download.sh
	@hack/download.sh shellcheck $@ || true

$(BIN)/argocd: hack/download.sh
	@hack/download.sh argocd $@

$(BIN)/kustomize: hack/download.sh
	@hack/download.sh kustomize $@

$(BIN)/helm4/helm: hack/download.sh
	@hack/download.sh helm-4 $@

# Helm takes the Kubernetes version that it assumes without a cluster from the linker.
HELM_LDFLAGS = -s -w \
	-X helm.sh/helm/v3/internal/version.version=$(shell $(GO) -C tools/helm list -m -f '{{.Version}}' helm.sh/helm/v3 2>/dev/null) \
	-X helm.sh/helm/v3/pkg/chartutil.k8sVersionMajor=1 -X helm.sh/helm/v3/pkg/chartutil.k8sVersionMinor=36

$(BIN)/helm: tools/helm/go.sum hack/download.sh
	@rm -f $@
	@hack/download.sh helm-3 $@ || $(GO) -C tools/helm build -ldflags "$(HELM_LDFLAGS)" -o $@ helm.sh/helm/v3/cmd/helm

.PHONY: helm
helm: $(BIN)/helm ## Download or compile Helm 3 as bin/helm

.PHONY: clean
clean: cluster-down ## Remove bin/, .cluster/ and the linter's cache; downloads stay in the user's cache folder
	rm -rf $(BIN) $(STATE) "$(LINT_CACHE)"

include $(wildcard hack/make/*.mk)
