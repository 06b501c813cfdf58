#!/bin/sh
# The startup probe: succeeds when the health check listens and await-domains.sh has ended.
#
#   started.sh PORT
set -eu

waiting=${TMPDIR:-/tmp}/datapower-operator-waiting

fail() {
  echo "$*"
  exit 1
}

# State 0A is LISTEN.
grep -qs ":$(printf %04X "$1") 0*:0000 0A " /proc/net/tcp /proc/net/tcp6 || fail "port $1 is not open yet"
[ ! -e "$waiting" ] || fail "$(cat "$waiting")"
