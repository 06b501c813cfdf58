# The tiers of CONTRIBUTING.md, for each pull request and before each release.
name: Test
on:
  pull_request:
  push:
    branches: [main]
  workflow_call:
permissions:
  contents: read
concurrency:
  group: test-${{ github.ref }}
  cancel-in-progress: ${{ github.event_name == 'pull_request' }}
jobs:
  make:
    strategy:
      fail-fast: false
      matrix:
        target:
          - test
          - check
          - check-macos
          - test-race
          - test-race-rollouts
          - test-demo
          - test-slow
          - test-extended
          - test-tools
          - test-versions
          - test-istio
          - vulncheck
    runs-on: ubuntu-24.04
    timeout-minutes: 60
    steps:
      - uses: actions/checkout@08c6903cd8c0fde910a37f88322edcfb5dd907a8 # v5.0.0
        with: {fetch-depth: 0, persist-credentials: false} # tests compare with earlier releases
      - uses: ./.github/actions/setup
        with: {cache: "${{ matrix.target }}"}
      - if: matrix.target == 'test-slow' || matrix.target == 'test-extended'
        run: sudo make need-slow
      - run: make ${{ matrix.target }}

  # The tests in real pods: installation by manifests and Helm, and by OLM.
  kind:
    strategy:
      fail-fast: false
      matrix:
        test: [manifests, olm]
    runs-on: ubuntu-24.04 # has Docker
    timeout-minutes: 60
    steps:
      - uses: actions/checkout@08c6903cd8c0fde910a37f88322edcfb5dd907a8 # v5.0.0
        with: {fetch-depth: 0, persist-credentials: false} # the test upgrades from an earlier release
      - uses: ./.github/actions/setup
        with: {cache: "e2e-${{ matrix.test }}"}
      - run: sudo hack/need.sh redis-server redis-server busybox-static busybox
      - run: go install sigs.k8s.io/kind@v0.33.0 # its default node has Kubernetes 1.37
      - run: kind create cluster --wait 5m
      - run: make e2e CLUSTER=existing E2E_ONLY=${{ matrix.test }}

  # The real node needs root and cgroup v1, which GitHub's own runners lack. Code from forks never runs on this machine.
  real-node:
    if: vars.E2E_RUNNER != '' && (github.event_name != 'pull_request' || github.event.pull_request.head.repo.full_name == github.repository)
    runs-on: ${{ vars.E2E_RUNNER }}
    timeout-minutes: 90
    steps:
      - uses: actions/checkout@08c6903cd8c0fde910a37f88322edcfb5dd907a8 # v5.0.0
        with: {fetch-depth: 0, persist-credentials: false}
      - uses: ./.github/actions/setup
      - run: make test-node e2e KUBERNETES=source
