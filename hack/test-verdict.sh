#!/usr/bin/env bash
# gotestsum calls this script after the tests, and passes the counts and its JSON file in variables. The script makes
# sure that a green run has run its tests.
set -euo pipefail
trap 'rm "$GOTESTSUM_JSONFILE"' EXIT

# idle_packages prints each package that is "ok" without a test, as after a TestMain that returns early. A package
# in which -run matches no test is not idle. Go prints "no tests to run" for such a package.
idle_packages() {
  awk '
    match($0, /"Package":"[^"]+/) { package = substr($0, RSTART + 11, RLENGTH - 11) }
    /"Action":"run"/ { hasRun[package] = 1 }
    /"Output":"ok  / && !/no tests to run/ && !hasRun[package] { print package }' "$GOTESTSUM_JSONFILE"
}

idle=$(idle_packages)
if [ -n "$idle" ]; then
  echo "These packages have run none of their tests. Check their TestMain: $idle" >&2
  exit 1
fi
if [ "$TESTS_TOTAL" = 0 ]; then
  echo "No test has run. Correct the errors above, or check PACKAGES and TEST_FLAGS." >&2
  exit 1
fi
if [ -n "${CI:-}" ] && [ "$TESTS_SKIPPED" != 0 ]; then
  echo "A skipped test fails the run, because CI is set. Provide what the test needs, or move the test to another row." >&2
  exit 1
fi
