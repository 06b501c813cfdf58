#!/usr/bin/env bash
# gotestsum calls this script after the tests, and passes the counts in variables. A green run must mean that tests ran.
set -euo pipefail

if [ "$TESTS_TOTAL" = 0 ]; then
  echo "No test has run. Correct the errors above, or check PACKAGES and TEST_FLAGS." >&2
  exit 1
fi
if [ -n "${CI:-}" ] && [ "$TESTS_SKIPPED" != 0 ]; then
  echo "A skipped test fails the run, because CI is set. Provide what the test needs, or move the test to another row." >&2
  exit 1
fi
