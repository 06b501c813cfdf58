##@ Compatibility

# Each release keeps the Go names of the one before, so a comparison with the newest release covers all of them.
.PHONY: check-released
check-released: build $(BIN)/apidiff ## Fail if a released flag, value, field, metric, reason or exported Go name is gone
	$(GO) run ./hack/internal/released
	hack/apidiff.sh 88d292a

$(BIN)/apidiff: tools/apidiff/go.sum
	cd tools/apidiff && $(GO) build -o $@ golang.org/x/exp/cmd/apidiff
