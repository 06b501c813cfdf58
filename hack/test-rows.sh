#!/usr/bin/env bash
# test-rows.sh [PLACE...]: prints the name and the arguments of make for each row of test-rows.txt, or for the rows of
# some places.
set -euo pipefail
known='ci release weekly local'
wanted=${*:-$known}

need_place() {
  [[ " $known " != *" $1 "* ]] || return 0
  echo "hack/test-rows.txt defines no place '$1'. Use one of these places: $known." >&2
  exit 2
}

for place in $wanted; do need_place "$place"; done
grep -vE '^[[:space:]]*(#|$)' "$(dirname "$0")/test-rows.txt" | while read -r place name arguments; do
  need_place "$place"
  if [ -z "$arguments" ]; then
    echo "The line '$place $name' of hack/test-rows.txt needs a place, a name and the arguments of make." >&2
    exit 2
  fi
  if [[ " $wanted " == *" $place "* ]]; then echo "$name $arguments"; fi
done
