#!/usr/bin/env bash
# test-all.sh [OCCASION]: runs every row of hack/test-rows.txt, or the rows of one occasion, also after a failure. It ends
# with a table that has each result and the command that runs the row alone. The logs are in dist/test-all.
# With RESUME=1, a row is skipped if it has passed for the same commit and the working tree has no changes.
set -euo pipefail
cd "$(dirname "$0")/.."
export CI=true # a skipped test fails its row
out=${TEST_ALL_LOGS:-dist/test-all}
if [ -n "${PACKAGES:-}${TEST_FLAGS:-}" ]; then
  echo "This target runs whole rows. Give PACKAGES and TEST_FLAGS to a single target, such as make test-slow." >&2
  exit 2
fi

listed=$(LONG='' hack/test-rows.sh "$@" | cut -d' ' -f1 | uniq)
rows=()
while read -r row; do rows+=("$row"); done <<<"$listed"

# clean_commit prints the commit that is checked out. It fails if the working tree has changes.
clean_commit() { [ -z "$(git status --porcelain)" ] && git rev-parse HEAD; }

# run_row NAME sets result and seconds. It stores the commit and the time of a row that passes.
run_row() {
  local file=$out/$1${LONG:+-long} begin=$SECONDS commit passed_commit
  commit=$(clean_commit) || commit=
  if [ "${RESUME:-}" = 1 ] && [ -e "$file.passed" ]; then
    read -r passed_commit seconds <"$file.passed"
    if [ "$passed_commit" = "$commit" ]; then
      result='passed before'
      return
    fi
  fi
  rm -f "$file.passed"
  printf '\n==== make row NAME=%s\n' "$1"
  result=passed
  make row NAME="$1" 2>&1 | tee "$file.log" || result=FAILED
  seconds=$((SECONDS - begin))
  if [ $result = passed ] && [ -n "$commit" ] && [ "$(clean_commit)" = "$commit" ]; then
    echo "$commit $seconds" >"$file.passed"
  fi
}

mkdir -p "$out"
table=() failures=0
for row in "${rows[@]}"; do
  run_row "$row"
  [ "$result" != FAILED ] || failures=$((failures + 1))
  table+=("$(printf '%-14s %3d:%02d  make row NAME=%s' "$result" $((seconds / 60)) $((seconds % 60)) "$row${LONG:+ LONG=1}")")
done

printf '\n%-14s %6s  %s\n' RESULT MIN:S COMMAND
printf '%s\n' "${table[@]}"
printf '\n%d of %d rows failed. The logs are in %s.\n' $failures ${#rows[@]} "$out"
[ $failures = 0 ]
