# The CI gate, for each pull request. It has the commands of .ci/run.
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
    with: {places: ci}
