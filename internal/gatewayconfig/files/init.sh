#!/bin/sh
# Installs the files of this pod's revision, then becomes the gateway.
#
#   init.sh [START-PROGRAM [ARGUMENT...]]
#
# The operator has checked and assembled the files; the Go package internal/gatewayconfig describes their layout.
# No value of a Secret passes through a variable or an argument, so spec.debug cannot print one.
set -eu

# The prefix keeps variables apart from those of spec.env, which the gateway inherits.
dp_drouter=${DRROOT:-/opt/ibm/datapower/drouter}
dp_secure=${SECUREROOT:-/opt/ibm/datapower/root/secure}
dp_node=${dp_secure%/*}/node
dp_revision=${0%/*}
dp_begin='# BEGIN datapower-operator (replaced at every start)'
dp_end='# END datapower-operator'
dp_work='' dp_debug='' dp_health_port='' dp_health_listener='' dp_soft_timeout='' dp_monitor_ports=''

say() { printf 'datapower-operator: %s\n' "$*" >&2; }

die() {
  say "error: $*"
  printf '%s\n' "$*" 2>/dev/null >"${TERMINATION_LOG:-/dev/termination-log}" || :
  exit 1
}

need() { # PROGRAM...
  for dp_program; do
    command -v "$dp_program" >/dev/null || die "the image lacks the program $dp_program: use an image that has it"
  done
}

# Runs COMMAND in a subshell that stops at its first error, which becomes part of the termination message.
step() { # WHAT COMMAND [ARGUMENT...]
  set +e
  (
    set -e
    shift
    umask 007 # On a volume the group stays when the user changes.
    export LC_ALL=C
    "$@"
  ) 2>"$dp_work/errors"
  dp_status=$?
  set -e
  cat "$dp_work/errors" >&2
  [ $dp_status -eq 0 ] || die "cannot $1: $(grep -v '^+' "$dp_work/errors" | sed -n '$p')"
}

unpack() {
  for first in "$dp_revision"/*.tgz.000; do
    cat "${first%000}"* | tar -xzmof - -C "$dp_work" && continue
    [ -x "$dp_node" ] || return 1
    say "tar cannot unpack ${first##*/}, so $dp_node unpacks it"
    "$dp_node" "$dp_revision/unpack.js" "$dp_work" "${first%000}"*
  done
}

# The gateway saves all accounts in auto-user.cfg. The revision replaces that file, so that a removed user cannot return.
report_removed_users() {
  [ -e "$dp_drouter/config/auto-user.cfg" ] || return 0
  grep -h '^user ' "$dp_work"/config/*.cfg "$dp_work"/startup/default/*.cfg >"$dp_work/users"
  grep '^user ' "$dp_drouter/config/auto-user.cfg" | grep -vxFf "$dp_work/users" | while IFS= read -r user; do
    say "$user is not in spec.users: the account is removed"
  done
}

# Prints the paths of the lists of installed files in a folder and below it.
find_lists() { # FOLDER
  [ ! -f "$1/.datapower-operator.files" ] || printf '%s\n' "$1/.datapower-operator.files"
  for below in "$1"/*/ "$1"/.[!.]*/ "$1"/..?*/; do
    [ ! -d "$below" ] || find_lists "${below%/}"
  done
}

# Copies a folder. On volumes it first removes the files that the previous revision listed and this one lacks.
install_folder() { # PARENT NAME
  [ -d "$dp_work/$2" ] || return 0
  mkdir -p "$1/$2"
  (cd "$dp_work" && find_lists "$2") | while IFS= read -r list; do
    mkdir -p "$1/${list%/*}"
    cd "$1/${list%/*}"
    [ ! -f "$1/$list" ] || grep -vxF -e / -f "$dp_work/$list" "$1/$list" | while IFS= read -r file; do
      [ ! -f "./$file" ] || rm -f "./$file"
      rmdir -p "./${file%/*}" 2>/dev/null || :
    done
    cp -f "$dp_work/$list" "$1/$list"
  done
  cp -Rf "$dp_work/$2/." "$1/$2/"
}

# Writes a start-up file: our two marked blocks, and between them what a volume or the image has saved.
write_startup() { # FILE SECTIONS
  : >>"$2/saved.sed"
  : >"$2/saved"
  [ ! -e "$1" ] || sed -e "/^$dp_begin\$/,/^$dp_end\$/d" -f "$2/saved.sed" "$1" >"$2/saved"
  {
    if [ -e "$2/1-first.cfg" ]; then
      echo "$dp_begin"
      sed -e "/^# @PEERS@\$/r $dp_work/peers" -e '/^# @PEERS@$/d' "$2/1-first.cfg"
      echo "$dp_end"
    fi
    [ ! -s "$2/saved" ] || grep -a '' "$2/saved" # Unlike cat, it ends the last line.
    if [ -e "$2/2-spec.cfg" ]; then
      echo "$dp_begin"
      [ "${2##*/}" != default ] || sed -n 's/^user /top; configure terminal; no user /p' "$2/saved"
      cat "$2"/[2-4]-*.cfg
      echo "$dp_end"
    fi
  } >"${1%/*}/.datapower-operator.new"
  mv -f "${1%/*}/.datapower-operator.new" "$1"
}

install_files() {
  rm -rf "$dp_drouter/temporary/config" || say "warning: cannot remove the generated configuration of an earlier container"
  report_removed_users
  for name in config local; do install_folder "$dp_drouter" $name; done
  for name in usrcerts sharedcerts; do install_folder "$dp_secure" $name; done
  write_startup "$dp_drouter/config/auto-startup.cfg" "$dp_work/startup/default"
  for folder in "$dp_drouter"/config/* "$dp_drouter"/config/.[!.]* "$dp_drouter"/config/..?*; do
    name=${folder##*/}
    [ "$name" != default ] || continue
    # A domain that left the spec has no sections, and so loses our blocks with their passwords.
    if grep -qsxF "$dp_begin" "$folder/$name.cfg"; then mkdir -p "$dp_work/startup/$name"; fi
    [ ! -d "$dp_work/startup/$name" ] || write_startup "$folder/$name.cfg" "$dp_work/startup/$name"
  done
}

need cat cp grep mkdir mktemp mv rm rmdir sed sleep
for dp_program in "${dp_drouter%/*}/start.sh" "${dp_drouter%/opt/ibm/*}/start.sh" "${dp_secure%/*}/drouter"; do
  if [ $# -eq 0 ] && [ -x "$dp_program" ]; then set -- "$dp_program"; fi
done
[ $# -gt 0 ] || die "the image has no known start program: use a DataPower image, or set the chart value startCommand"
need "$1"
dp_work=$(mktemp -d) || die "cannot create a temporary folder: make /tmp writable"
trap 'rm -rf "$dp_work"' EXIT
trap 'exit 143' TERM # Process 1 ignores signals without a handler.
step "unpack the revision" unpack
# shellcheck source=/dev/null
. "$dp_work/settings"
if [ "$dp_debug" = true ]; then PS4='+ datapower-operator: ' && set -x; fi

if [ -n "$dp_monitor_ports" ]; then
  need bash date timeout
  [ -x "$dp_node" ] || need getent
  bash "$dp_revision/peers.sh" "$dp_health_port" "$dp_monitor_ports" "$dp_node" >"$dp_work/peers" &
  wait $! || die "DNS does not list this pod in ${DATAPOWER_OPERATOR_PEERS-}: check that Service, and that NetworkPolicies allow DNS"
fi
step "install the files of the revision" install_files

dp_index=0
while [ -e "$dp_work/initcmd/$dp_index" ]; do
  PATH=${EXTRAROOT:-/usr/local/extra}:$PATH sh "$dp_work/initcmd/$dp_index" </dev/null ||
    die "spec.initCmds[$dp_index] failed with status $?: see the container's log"
  dp_index=$((dp_index + 1))
done
if [ "$dp_health_listener" = true ]; then
  sh "$dp_revision/await-domains.sh" "$dp_health_port" </dev/null
fi
if [ "$dp_soft_timeout" -gt 0 ]; then
  sh "$dp_revision/watchdog.sh" "$dp_health_port" "$dp_soft_timeout" </dev/null &
fi
rm -rf "$dp_work"
exec "$@"
