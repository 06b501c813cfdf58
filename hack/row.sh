#!/usr/bin/env bash
# Runs the row of test-rows.txt that the variable NAME names. make row calls this script.
set -euo pipefail
cd "$(dirname "$0")/.."
wanted=${NAME:-}

# make passes each variable of its command line on, in the environment and in MAKEFLAGS. The row must not inherit NAME.
unset NAME
flags=${MAKEFLAGS:-}
export MAKEFLAGS=${flags/ NAME=$wanted/}

listed=$(hack/test-rows.sh)
arguments=$(awk -v wanted="$wanted" '$1 == wanted { $1 = ""; print }' <<<"$listed")
if [ -z "$arguments" ]; then
  echo "NAME is '$wanted'. Set it to one of these rows, which test/README.md describes:" >&2
  cut -d' ' -f1 <<<"$listed" | paste -s -d' ' - | fold -s -w 100 >&2
  exit 2
fi
# shellcheck disable=SC2086 # the arguments are words
exec make $arguments
