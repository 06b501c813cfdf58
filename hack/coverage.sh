#!/usr/bin/env bash
# Runs the tests of make test, and measures which statements of the product they execute. The programs that integration
# tests start are measured too, unless a test kills them. make coverage calls this script, and passes on its variables.
set -euo pipefail
cd "$(dirname "$0")/.."
out=$PWD/dist/coverage
product=./api/...,./cmd/...,./helm-operator/...,./internal/...,./sidecar/...,./webhooks/...
case ${TIER:-core} in
  core) target='test' ;;
  unit | race | slow | go | extended) target=test-$TIER ;;
  slow/*) target=test-slow && export SLOW_ONLY=${TIER#slow/} ;;
  *) echo "TIER is '$TIER'. Set it to unit, slow, go or extended, or leave it out." >&2 && exit 2 ;;
esac
flags=${TEST_FLAGS:-}
flags=${flags//\$/\$\$} # The second make expands the flags again.

rm -rf "$out" coverage.out
mkdir -p "$out/bin" "$out/data"
echo "building the operator's programs with coverage counters"
go build -ldflags '-s -w' -cover -coverpkg=$product -o "$out/bin/" ./cmd/...
ln -s "$PWD/bin/helm" "$out/bin/helm"

# go test gives each package a temporary folder for the counters, and deletes it. The flag -exec sends the counters of
# the programs to our folder instead, and -test.gocoverdir does the same for the tests.
make "$target" --old-file=test-tools TEST_FLAGS="$flags -cover -coverpkg=$product \
  -exec='env GOCOVERDIR=$out/data DATAPOWER_BIN=$out/bin' -args -test.gocoverdir=$out/data"

go tool covdata textfmt -i="$out/data" -o="$out/with-generated.out"
grep -v /zz_generated "$out/with-generated.out" >coverage.out
go tool cover -html=coverage.out -o "$out/index.html"

# Each line of the profile has a block of a file, the number of its statements, and how often it ran.
printf '\nStatement coverage. Generated code and packages that no test loads are not counted.\n'
awk -v module="$(go list -m)/" 'NR > 1 {
    folder = substr($1, length(module) + 1); sub("/.*", "", folder)
    all[folder] += $2; total += $2
    if ($3 > 0) { executed[folder] += $2; totalExecuted += $2 }
  }
  END {
    row = "  %-14s %5.1f%% of %d\n"
    for (folder in all) printf row, folder, 100 * executed[folder] / all[folder], all[folder] | "sort"
    close("sort")
    printf row, "total", 100 * totalExecuted / total, total
  }' coverage.out
echo "The profile is coverage.out. Open dist/coverage/index.html to see each line."
