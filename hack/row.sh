#!/usr/bin/env bash
# Runs each command of the row of test-rows.txt that the variable NAME names, also after a failure. make row calls this
# script.
set -euo pipefail
cd "$(dirname "$0")/.."
wanted=${NAME:-}

# make passes each variable of its command line on, in the environment and in MAKEFLAGS. The row must not inherit NAME.
unset NAME
flags=${MAKEFLAGS:-}
export MAKEFLAGS=${flags/ NAME=$wanted/}

listed=$(hack/test-rows.sh)
commands=()
while read -r name arguments; do
  if [ "$name" = "$wanted" ]; then commands+=("$arguments"); fi
done <<<"$listed"
if [ ${#commands[@]} = 0 ]; then
  echo "NAME is '$wanted'. Set it to one of these rows, which test/README.md describes:" >&2
  cut -d' ' -f1 <<<"$listed" | uniq | paste -s -d' ' - >&2
  exit 2
fi

table=() status=0
for arguments in "${commands[@]}"; do
  printf '\n==== make %s\n' "$arguments"
  begin=$SECONDS result=passed
  # shellcheck disable=SC2086 # the arguments are words
  make $arguments || result=FAILED
  [ $result = passed ] || status=1
  table+=("$(printf '%-6s %5d s  make %s' $result $((SECONDS - begin)) "$arguments")")
done
echo
printf '%s\n' "${table[@]}"
exit $status
