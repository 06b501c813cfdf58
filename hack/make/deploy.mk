# The targets and variables that operator-sdk's projects have. docs/install.md describes them.

on_command_line = $(if $(filter command line,$(origin $(1))),$($(1)))
without_tag     = $(shell echo '$(1)' | sed -e 's/@.*//' -e 's|:[^:/]*$$||')

# IMAGE is another name for IMG. NAMED_IMAGE is empty unless the user has named an image.
NAMED_IMAGE    := $(or $(call on_command_line,IMAGE),$(call on_command_line,IMG),$(IMAGE),$(IMG))
NAMED_IMAGE    := $(or $(NAMED_IMAGE),$(if $(IMAGE_TAG_BASE),$(IMAGE_TAG_BASE):$(VERSION)))
OPERATOR_IMAGE := $(or $(NAMED_IMAGE),datapower-operator:$(VERSION))
IMAGE_TAG_BASE ?= $(call without_tag,$(OPERATOR_IMAGE))
BUNDLE_IMG     ?= $(IMAGE_TAG_BASE)-bundle:v$(VERSION)
CATALOG_IMG    ?= $(IMAGE_TAG_BASE)-catalog:v$(VERSION)
CONTAINER_TOOL ?= docker
PLATFORMS      ?= linux/amd64,linux/arm64

# With make -j, a push or a deployment would not wait for the build that precedes it on the command line.
ifneq ($(filter docker-% bundle-% catalog-% deploy undeploy,$(MAKECMDGOALS)),)
.NOTPARALLEL:
endif

##@ Installation (into .cluster/kubeconfig, unless you set IMG, KUBECONFIG or CLUSTER=existing)

# The local cluster brings its own kubectl. Other clusters get that kubectl only if the user has none.
LOCAL_KUBECTL := $(CLUSTER_BIN)/kubectl
USERS_KUBECTL := $(and $(filter-out $(STATE)/kubeconfig,$(abspath $(KUBECONFIG))),$(shell command -v kubectl))
KUBECTL       := $(if $(filter existing,$(CLUSTER))$(USERS_KUBECTL),kubectl,$(LOCAL_KUBECTL))
provide        = $(if $(filter $(LOCAL_KUBECTL),$(1)),cluster-build)

# IMG selects the cluster only on the command line, because an exported IMG may be meant for another project. IMG never
# selects the cluster of uninstall, which deletes all gateways.
ifneq ($(if $(NAMED_CLUSTER),,$(call on_command_line,IMG)),)
DEPLOY_KUBECONFIG := $(HOME)/.kube/config
DEPLOY_KUBECTL    := $(or $(call on_command_line,KUBECTL),kubectl)
DEPLOY_SELECTOR   := IMG=$(IMG)
else
DEPLOY_KUBECONFIG := $(KUBECONFIG)
DEPLOY_KUBECTL    := $(KUBECTL)
DEPLOY_SELECTOR   := KUBECONFIG=$(KUBECONFIG)
endif
DEPLOY_ENV = KUBECONFIG="$(call with_home,$(DEPLOY_KUBECONFIG))" KUBECTL="$(call with_home,$(DEPLOY_KUBECTL))" \
	IMAGE='$(NAMED_IMAGE)' BUILT_VERSION='$(VERSION)'

# zsh passes KUBECONFIG=~/file to make with the tilde.
with_home = $(patsubst ~/%,$(HOME)/%,$(1))
require_kubeconfig = files="$(call with_home,$(1))"; [ -e "$${files%%:*}" ] || { echo "There is no $(1). Name your own" \
	"cluster with KUBECONFIG=FILE or CLUSTER=existing, or start one with make cluster-up" >&2; exit 2; }

.PHONY: install deploy undeploy
install: ## Install the CRDs; IMG=name:tag selects kubectl's current context
deploy: ## Install IMG=name:tag into kubectl's context; NAMESPACE=, WATCH_NAMESPACE=a,b (empty means all namespaces)
undeploy: ## Remove the operator, with the variables of make deploy; keeps the CRDs and the namespace
install deploy undeploy: _need-deploy-kubeconfig $(call provide,$(DEPLOY_KUBECTL))
	@$(DEPLOY_ENV) hack/deploy.sh $@ '$(DEPLOY_SELECTOR)'

.PHONY: uninstall
uninstall: need-kubeconfig need-kubectl ## Remove the CRDs and with them every DataPowerService; ignores IMG
	@KUBECONFIG="$(call with_home,$(KUBECONFIG))" KUBECTL="$(call with_home,$(KUBECTL))" hack/deploy.sh $@

.PHONY: manifests
manifests: $(call provide,$(DEPLOY_KUBECTL)) ## Print the manifests that make deploy applies, without the CRDs
	@$(DEPLOY_ENV) hack/manifests.sh

.PHONY: need-kubeconfig
need-kubeconfig:
	@$(call require_kubeconfig,$(KUBECONFIG))

.PHONY: _need-deploy-kubeconfig
_need-deploy-kubeconfig:
	@$(call require_kubeconfig,$(DEPLOY_KUBECONFIG))

.PHONY: need-kubectl
need-kubectl: $(call provide,$(KUBECTL))

##@ Images with a container engine (CONTAINER_TOOL=docker|podman|buildah)

# pushable returns the image $(1). A name without a slash would go to Docker's official images, so make stops instead.
pushable = $(if $(findstring /,$(1)),$(1),$(error The image $(1) has no registry. Set $(2)=REGISTRY/NAME:TAG))
OPERATOR_BUILD_FLAGS = $(CONTAINER_BUILD_FLAGS) --build-arg VERSION=$(VERSION)
GENERATE_BUNDLE      = $(GO) -C tools/bundle run . --repository=../.. --version=$(VERSION)

.PHONY: docker-build
docker-build: ## Build the operator's image IMG=name:tag
	$(CONTAINER_TOOL) build $(OPERATOR_BUILD_FLAGS) --tag $(OPERATOR_IMAGE) .

.PHONY: docker-push
docker-push: ## Push the image IMG=name:tag
	$(CONTAINER_TOOL) push $(call pushable,$(OPERATOR_IMAGE),IMG)

# Docker's default builder may be unable to build for several platforms. With the added --platform, Go cross-compiles
# and needs no emulator.
.PHONY: docker-buildx
docker-buildx: ## Build and push IMG for PLATFORMS=linux/amd64,linux/arm64; needs Docker
	mkdir -p dist
	sed 's/^FROM \(.* AS build\)$$/FROM --platform=$$BUILDPLATFORM \1/' Dockerfile >dist/cross.Dockerfile
	$(CONTAINER_TOOL) buildx inspect datapower-operator >/dev/null 2>&1 || \
		$(CONTAINER_TOOL) buildx create --name datapower-operator
	$(CONTAINER_TOOL) buildx build --builder datapower-operator --file dist/cross.Dockerfile --platform $(PLATFORMS) --push \
		$(OPERATOR_BUILD_FLAGS) --tag $(call pushable,$(OPERATOR_IMAGE),IMG) .

.PHONY: bundle
bundle: ## Generate bundle/ for OLM from config/, with IMG and VERSION
	$(GENERATE_BUNDLE) --image=$(NAMED_IMAGE)

.PHONY: bundle-build
bundle-build: ## Build the image BUNDLE_IMG from bundle/
	$(CONTAINER_TOOL) build $(CONTAINER_BUILD_FLAGS) --file bundle.Dockerfile --tag $(BUNDLE_IMG) .
	@. hack/packaging.sh; echo "The bundle installs $$(bundled_image). To change that image, run make bundle IMG=NAME:TAG."

.PHONY: bundle-push
bundle-push: ## Push the image BUNDLE_IMG
	$(CONTAINER_TOOL) push $(call pushable,$(BUNDLE_IMG),BUNDLE_IMG)

.PHONY: catalog-build
catalog-build: $(BIN)/olm/opm ## Build the image CATALOG_IMG, a file-based catalogue that offers bundle/ as BUNDLE_IMG
	hack/catalog.sh $(call pushable,$(BUNDLE_IMG),BUNDLE_IMG)
	$(CONTAINER_TOOL) build $(CONTAINER_BUILD_FLAGS) --tag $(CATALOG_IMG) dist/catalog

.PHONY: catalog-push
catalog-push: ## Push the image CATALOG_IMG
	$(CONTAINER_TOOL) push $(call pushable,$(CATALOG_IMG),CATALOG_IMG)
