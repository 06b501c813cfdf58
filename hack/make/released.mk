##@ Compatibility

NEWEST_RELEASE = $(shell . hack/lib.sh && release_commit newest)

# Each release keeps the Go names of the one before, so a comparison with the newest release covers all of them.
.PHONY: check-released
check-released: build $(BIN)/apidiff ## Fail if a released flag, value, field, metric, reason or exported Go name is gone, or a new one is not listed
	$(GO) run ./hack/internal/released
	$(GO) run ./hack/internal/exported
	hack/apidiff.sh $(NEWEST_RELEASE)

.PHONY: update-exported
update-exported: ## Rewrite the list of exported Go names; each added name is permanent after the next release
	$(GO) run ./hack/internal/exported -update
