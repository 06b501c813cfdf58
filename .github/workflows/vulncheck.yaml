# Searches for known vulnerabilities, each week and before each release.
name: Vulnerabilities
on:
  workflow_call:
permissions:
  contents: read
jobs:
  vulncheck:
    runs-on: ubuntu-24.04
    timeout-minutes: 30
    steps:
      - uses: actions/checkout@08c6903cd8c0fde910a37f88322edcfb5dd907a8 # v5.0.0
        with: {persist-credentials: false}
      - uses: ./.github/actions/setup
      - run: make vulncheck
