#!/usr/bin/env bash
# quietly.sh TEXT COMMAND...: runs a command behind one line of progress. If the command fails, its output is printed.
set -euo pipefail

log=$(mktemp)
trap 'rm -f "$log"' EXIT

printf '%s ... ' "$1"
shift
if "$@" >"$log" 2>&1; then
  echo "$SECONDS s"
else
  status=$?
  echo failed
  cat "$log" >&2
  exit $status
fi
