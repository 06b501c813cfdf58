# Runs rows of hack/test-rows.txt, each in its own job.
name: Rows
on:
  workflow_call:
    inputs:
      places:
        description: The places whose rows run, such as "ci weekly".
        type: string
        required: true
permissions:
  contents: read
jobs:
  list:
    runs-on: ubuntu-24.04
    timeout-minutes: 5
    outputs:
      rows: ${{ steps.list.outputs.rows }}
    steps:
      - uses: actions/checkout@08c6903cd8c0fde910a37f88322edcfb5dd907a8 # v5.0.0
        with: {persist-credentials: false}
      - id: list
        shell: bash
        env:
          PLACES: ${{ inputs.places }}
        run: |
          rows=$(hack/test-rows.sh "$PLACES" | cut -d' ' -f1 | jq --raw-input --null-input --compact-output '[inputs]')
          echo "rows=$rows" >>"$GITHUB_OUTPUT"

  make:
    name: make row NAME=${{ matrix.row }}
    needs: list
    strategy:
      fail-fast: false
      matrix:
        row: ${{ fromJSON(needs.list.outputs.rows) }}
    runs-on: ubuntu-24.04 # has Docker, so make e2e starts kind
    timeout-minutes: 90
    steps:
      - uses: actions/checkout@08c6903cd8c0fde910a37f88322edcfb5dd907a8 # v5.0.0
        with: {fetch-depth: 0, persist-credentials: false} # tests compare with earlier releases
      - uses: ./.github/actions/setup
        with: # The caches of all rows would exceed GitHub's quota, and evict the caches of pull requests.
          cache: ${{ inputs.places == 'ci' && matrix.row || '' }}
      - if: matrix.row != 'check' && matrix.row != 'lint' && matrix.row != 'macos'
        run: sudo make need-slow
      - name: Allow the network namespace of the test
        if: matrix.row == 'argocd'
        run: sudo sysctl kernel.apparmor_restrict_unprivileged_userns=0
      - run: make row NAME=${{ matrix.row }}
      - if: failure() && matrix.row == 'fuzz'
        uses: actions/upload-artifact@b7c566a772e6b6bfb58ed0dc250532a479d7789f # v6.0.0
        with:
          name: failing-inputs
          path: "**/testdata/fuzz"
