# make lint runs these linters only on the lines that are new or changed since the commit below. They have a file of
# their own because new-from-rev applies to all linters of a file, and those of .golangci.yml check all code.
version: "2"
run:
  build-tags: [integration, slow, sentinel, extended, e2e, manual]
issues:
  # This commit has moved the packages. Git would show a moved file as new if the comparison began earlier.
  new-from-rev: 4bf7d283
  max-issues-per-linter: 0
  max-same-issues: 0
linters:
  default: none
  enable:
    - gocognit # reports a function at its first line, so it checks new functions and those with a changed signature
    - lll
  settings:
    gocognit: {min-complexity: 20}
    lll: {line-length: 120, tab-width: 4}
  exclusions:
    generated: strict
    rules:
      - {source: '^\s*// \+kubebuilder:', linters: [lll]} # a marker cannot be wrapped
