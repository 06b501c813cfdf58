#!/bin/sh
# Waits in the background until all domains have loaded. Meanwhile it keeps a file that makes started.sh fail.
#
#   await-domains.sh PORT
#
# The first and the last command of each domain create a folder as a signal. Signals may never come: the firmware may
# refuse the command, or a configuration saved on a volume may disable a domain. So the wait also ends when no domain
# has been loading for a minute, or after ten minutes.
set -eu

port=$1
root=${DRROOT:-/opt/ibm/datapower/drouter}
checker=${HEALTH_CHECKER:-/usr/local/bin/datapower-health-check}
waiting=${TMPDIR:-/tmp}/datapower-operator-waiting
loading=datapower-operator-loading
loaded=datapower-operator-loaded

say() { printf 'datapower-operator: %s\n' "$*" >&2; }

port_is_open() { grep -qs ":$(printf %04X "$port") 0*:0000 0A " /proc/net/tcp /proc/net/tcp6; }

remove_signals() {
  for signal in $loading $loaded; do
    rmdir "$root/local/$signal" "$root"/local/*/"$signal" "$root"/local/.*/"$signal" 2>/dev/null || :
  done
}

# Sets pending to the domains that have not loaded, and busy if one of them is loading.
inspect_domains() {
  pending='' busy=''
  for domain in $domains; do
    folder=$root/local/$domain
    [ "$domain" != default ] || folder=$root/local
    [ ! -d "$folder/$loaded" ] || continue
    pending="$pending $domain"
    [ ! -d "$folder/$loading" ] || busy=yes
  done
}

# There is no fallback here. A slow gateway looks the same, and it still needs the port.
await_default_domain() {
  seconds=0
  until port_is_open || [ -d "$root/local/$loaded" ]; do
    [ $seconds -ne 600 ] || say "error: after ten minutes, the gateway has neither opened port $port nor signalled" \
      "that its default domain has loaded: look for errors about datapower-operator-health-check and mkdir in this log"
    sleep 1
    seconds=$((seconds + 1))
  done
}

await_domains() {
  seconds=0 deadline=60
  while [ $seconds -lt $deadline ] && [ $seconds -lt 600 ]; do
    inspect_domains
    if [ -z "$pending" ] && port_is_open; then return; fi
    echo "these domains have not loaded yet:$pending" >"$waiting"
    [ -z "$busy" ] || deadline=$((seconds + 60))
    sleep 1
    seconds=$((seconds + 1))
  done
  [ -z "$pending" ] ||
    say "warning: the pod becomes ready although these domains have not signalled that they have loaded:$pending"
}

# IBM's charts start this program in the same way for their liveness probe.
replace_health_service() {
  problem="the gateway has loaded its default domain, but its health service has not opened port $port"
  if [ -x "$checker" ]; then
    say "warning: $problem, so $checker answers the probes"
    "$checker" "-port=$port" &
  else
    say "error: $problem: look for errors about datapower-operator-health-check in this log"
  fi
}

domains=default
for folder in "$root"/config/* "$root"/config/.[!.]* "$root"/config/..?*; do
  name=${folder##*/}
  if grep -qsxF "mkdir local:///$loaded" "$folder/$name.cfg"; then domains="$domains $name"; fi
done
remove_signals # An earlier container may have left them on a volume.
echo "the default domain has not loaded yet" >"$waiting"
(
  trap 'remove_signals; rm -f "$waiting"' EXIT
  await_default_domain
  await_domains
  port_is_open || replace_health_service
) &
