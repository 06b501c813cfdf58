#!/usr/bin/env bash
# test-rows.sh [OCCASION...]: prints the row's name and the arguments of make for each line of test-rows.txt, or for the
# lines of some occasions. The lines of the occasion long are left out, unless LONG is 1 or an argument names it.
set -euo pipefail
ordinary='ci release publish weekly local'
known="$ordinary long"
wanted=${*:-$ordinary}

case ${LONG:-} in
  '') ;;
  1) wanted+=' long' ;;
  *) echo "LONG is '$LONG'. Set it to 1, or leave it out." >&2 && exit 2 ;;
esac

need_occasion() {
  [[ " $known " != *" $1 "* ]] || return 0
  echo "hack/test-rows.txt defines no occasion '$1'. Use one of these occasions: $known." >&2
  exit 2
}

for occasion in $wanted; do need_occasion "$occasion"; done
grep -vE '^[[:space:]]*(#|$)' "$(dirname "$0")/test-rows.txt" | while read -r occasion name arguments; do
  need_occasion "$occasion"
  if [ -z "$arguments" ]; then
    echo "The line '$occasion $name' of hack/test-rows.txt needs an occasion, a name and the arguments of make." >&2
    exit 2
  fi
  if [[ " $wanted " == *" $occasion "* ]]; then echo "$name $arguments"; fi
done
