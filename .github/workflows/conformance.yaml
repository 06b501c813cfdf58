# Runs `make conformance` on kind with IBM's free image. Whoever starts it accepts IBM's licence. See docs/conformance.md.
name: Conformance
on:
  workflow_dispatch:
    inputs:
      image:
        description: The gateway's image
        default: icr.io/cpopen/datapower/datapower-limited:10.6.0.11
        required: true
      license:
        description: ID of the image's licence (L-...). By entering it you confirm that you have read and accept it.
        required: true
      steps:
        description: A regular expression that selects steps. A dot selects all steps, which take hours.
        default: short
        required: true
permissions:
  contents: read
jobs:
  conformance:
    runs-on: ubuntu-24.04
    timeout-minutes: 200
    env:
      GATEWAY_IMAGE: ${{ inputs.image }}
      ACCEPT_LICENSE: ${{ inputs.license }}
      STEPS: ${{ inputs.steps }}
    steps:
      - uses: actions/checkout@08c6903cd8c0fde910a37f88322edcfb5dd907a8 # v5.0.0
        with:
          persist-credentials: false
      - uses: ./.github/actions/setup
      - run: make conformance
      - if: always()
        uses: actions/upload-artifact@b7c566a772e6b6bfb58ed0dc250532a479d7789f # v6.0.0
        with:
          name: conformance
          path: dist/conformance
