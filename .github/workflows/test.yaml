# The CI gate, for each pull request. It has the commands of .ci/run, and builds the Dockerfiles.
name: Test
on:
  pull_request:
  push:
    branches: [main]
permissions:
  contents: read
concurrency:
  group: test-${{ github.ref }}
  cancel-in-progress: ${{ github.event_name == 'pull_request' }}
jobs:
  gate:
    uses: ./.github/workflows/rows.yaml
    with: {occasions: ci}

  dockerfiles:
    name: make docker-build bundle-build, DOCKER_BUILDKIT=${{ matrix.buildkit }}
    strategy:
      fail-fast: false
      matrix:
        buildkit: ["0", "1"] # Docker uses its classic builder if the plugin buildx is missing.
    runs-on: ubuntu-24.04
    timeout-minutes: 30
    env:
      DOCKER_BUILDKIT: ${{ matrix.buildkit }}
      IMG: localhost/datapower-operator:test
    steps:
      - uses: actions/checkout@08c6903cd8c0fde910a37f88322edcfb5dd907a8 # v5.0.0
        with: {persist-credentials: false}
      - run: make docker-build bundle-build
      - run: |
          docker run --rm --network=none "$IMG" --version
          docker run --rm --network=none --entrypoint=/sidecar "$IMG" --version
