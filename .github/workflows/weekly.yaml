# The rows of make test-all LONG=1, and the search for known vulnerabilities, each week.
name: Weekly
on:
  schedule:
    - cron: "17 2 * * 1"
  workflow_dispatch:
permissions:
  contents: read
jobs:
  rows:
    uses: ./.github/workflows/rows.yaml
    with: {occasions: ci release publish weekly, long: true}

  vulncheck:
    uses: ./.github/workflows/vulncheck.yaml

  # The real node needs root and cgroup v1, which GitHub's own runners lack.
  real-node:
    if: vars.E2E_RUNNER != ''
    runs-on: ${{ vars.E2E_RUNNER }}
    timeout-minutes: 90
    steps:
      - uses: actions/checkout@08c6903cd8c0fde910a37f88322edcfb5dd907a8 # v5.0.0
        with: {fetch-depth: 0, persist-credentials: false}
      - uses: ./.github/actions/setup
      - shell: bash
        run: hack/test-rows.sh local | cut -d' ' -f2- | xargs -L 1 make
      - run: make e2e KUBERNETES=source
