#!/usr/bin/env bash
# fuzz.sh DURATION PACKAGE...: fuzzes each fuzz function of the packages for that long, also after a failure.
# Go writes a failing input into the package's folder testdata/fuzz. Commit that file with the fix.
set -euo pipefail
cd "$(dirname "$0")/.."
duration=$1
shift
if ! [[ $duration =~ ^(([0-9.]+(ms|s|m|h))+|[0-9]+x)$ ]]; then
  echo "FUZZ_TIME is '$duration'. Set it to a duration such as 20s or 5m." >&2
  exit 2
fi
tags=-tags=integration,slow,sentinel,extended
# Fuzzing compiles all packages again. The compiler is faster when it collects less garbage.
fast='-toolexec=env GOGC=1600 GOMEMLIMIT=1GiB'

# go test -list would link the tests of every package, which takes minutes.
files=$(go list $tags \
  -f '{{range .TestGoFiles}}{{$.Dir}}/{{println .}}{{end}}{{range .XTestGoFiles}}{{$.Dir}}/{{println .}}{{end}}' "$@")
passed=0 failed=0
while read -r file; do
  [ -n "$file" ] || continue
  names=$(sed -nE 's/^func (Fuzz[[:alnum:]_]*)\(.*/\1/p' "$file")
  for name in $names; do
    printf '\n==== %s in %s\n' "$name" "${file#"$PWD"/}"
    # By default, Go may spend a minute on minimizing one new input, and would do little else in a short run.
    if go test $tags "$fast" -vet=off -run='^$' -fuzz="^$name\$" -fuzztime="$duration" -fuzzminimizetime=100x \
      "${file%/*}" </dev/null; then
      passed=$((passed + 1))
    else
      failed=$((failed + 1))
    fi
  done
done <<<"$files"

if [ $((passed + failed)) = 0 ]; then
  echo "There is no fuzz function in $*. Name other PACKAGES." >&2
  exit 2
fi
printf '\nfuzz: %d passed, %d failed\n' $passed $failed
[ $failed = 0 ]
