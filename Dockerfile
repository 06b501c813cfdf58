# The operator's image, which `make docker-build` builds. `make image` builds the same files without a container engine.
ARG GO_IMAGE=docker.io/library/golang:1.27
# `make docker-buildx` adds --platform=$BUILDPLATFORM to this line. Docker's classic builder does not set that variable.
FROM $GO_IMAGE AS build
WORKDIR /source
COPY go.mod go.sum ./
RUN go mod download
COPY api api
COPY cmd cmd
COPY config/crd config/crd
COPY hack/internal/notices hack/internal/notices
COPY helm-operator helm-operator
COPY internal internal
COPY sidecar sidecar
COPY webhooks webhooks
ARG TARGETARCH
ARG VERSION=0.9.0
ENV CGO_ENABLED=0 GOFLAGS="-trimpath -buildvcs=false -gcflags=all=-dwarf=false"
RUN GOARCH=$TARGETARCH go build -o /out/ \
      -ldflags "-s -w -buildid= -X github.com/datapower-operator/datapower-operator/internal/program/version.linked=$VERSION" \
      ./cmd/helm-operator ./cmd/sidecar && \
    go run ./hack/internal/notices -arch="$TARGETARCH" ./cmd/helm-operator ./cmd/sidecar >/out/THIRD_PARTY_LICENSES
# The charts come last, so that an edited chart compiles nothing. In the clone, only their owner may be able to read them.
COPY LICENSE watches.yaml /files/
COPY helm-charts /files/helm-charts
RUN chmod -R a+rX /files

FROM scratch
ARG VERSION=0.9.0
LABEL org.opencontainers.image.version=$VERSION
COPY --from=build /out/ /
COPY --from=build /files/ /
ENV PATH=/
WORKDIR /
USER 65532:65532
ENTRYPOINT ["/helm-operator"]
