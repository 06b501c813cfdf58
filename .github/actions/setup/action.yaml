name: Set up
description: The current patch release of the Go version in go.mod, and conda for downloads
inputs:
  cache:
    description: The name of the job's cache. Each job compiles other packages, so jobs do not share a cache.
    default: ""
runs:
  using: composite
  steps:
    - id: go
      shell: bash
      run: | # with go-version-file the action would install the .0 release that go.mod names
        version=$(sed -nE 's/^go ([0-9]+\.[0-9]+).*/\1/p' go.mod)
        echo "version=$version" >>"$GITHUB_OUTPUT"
        if [ -n "${CONDA:-}" ]; then echo "$CONDA/condabin" >>"$GITHUB_PATH"; fi
    - id: setup
      uses: actions/setup-go@44694675825211faa026b3c33043df3e48a5fa00 # v6.0.0
      with:
        go-version: ${{ steps.go.outputs.version }}
        check-latest: true
        cache: false
    - if: inputs.cache != '' && github.ref_type != 'tag' # a release is built from sources alone
      uses: actions/cache@27d5ce7f107fe9357f9df03efb73ab90386fccae # v5.0.5
      with:
        key: ${{ inputs.cache }}-${{ steps.setup.outputs.go-version }}-${{ hashFiles('**/go.sum', 'hack/download.sh') }}
        path: |
          ~/go/pkg/mod
          ~/.cache/go-build
          ~/.cache/datapower-operator
