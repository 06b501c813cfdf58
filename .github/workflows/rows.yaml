# Runs rows of hack/test-rows.txt. Each command of a row has its own job.
name: Rows
on:
  workflow_call:
    inputs:
      occasions:
        description: The occasions whose commands run, such as "ci weekly".
        type: string
        required: true
      long:
        description: Whether the longer runs are added, as with LONG=1.
        type: boolean
        default: false
permissions:
  contents: read
jobs:
  list:
    runs-on: ubuntu-24.04
    timeout-minutes: 5
    outputs:
      commands: ${{ steps.list.outputs.commands }}
    steps:
      - uses: actions/checkout@08c6903cd8c0fde910a37f88322edcfb5dd907a8 # v5.0.0
        with: {persist-credentials: false}
      - id: list
        shell: bash
        env:
          OCCASIONS: ${{ inputs.occasions }}
          LONG: ${{ inputs.long && '1' || '' }}
        run: |
          commands=$(hack/test-rows.sh "$OCCASIONS" |
            jq --raw-input --null-input --compact-output '[inputs | capture("^(?<row>[^ ]+) (?<arguments>.+)")]')
          echo "commands=$commands" >>"$GITHUB_OUTPUT"

  make:
    name: "${{ matrix.row }}: make ${{ matrix.arguments }}"
    needs: [list]
    strategy:
      fail-fast: false
      matrix:
        include: ${{ fromJSON(needs.list.outputs.commands) }}
    runs-on: ubuntu-24.04 # has Docker, so make e2e starts kind
    timeout-minutes: 90
    steps:
      - uses: actions/checkout@08c6903cd8c0fde910a37f88322edcfb5dd907a8 # v5.0.0
        with: {fetch-depth: 0, persist-credentials: false} # tests compare with earlier releases
      - uses: ./.github/actions/setup
        with: # The caches of all rows would exceed GitHub's quota, and evict the caches of pull requests.
          cache: ${{ inputs.occasions == 'ci' && matrix.row || '' }}
      - if: matrix.arguments != 'check' && matrix.arguments != 'lint' && matrix.arguments != 'check-macos'
        run: sudo make need-slow
      - name: Allow the network namespace of the test
        if: matrix.arguments == 'test-argocd'
        run: sudo sysctl kernel.apparmor_restrict_unprivileged_userns=0
      - run: make ${{ matrix.arguments }}
      - if: failure() && matrix.arguments == 'test-fuzz'
        uses: actions/upload-artifact@b7c566a772e6b6bfb58ed0dc250532a479d7789f # v6.0.0
        with:
          name: failing-inputs
          path: "**/testdata/fuzz"
