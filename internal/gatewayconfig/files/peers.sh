#!/bin/bash
# Prints this pod's settings of a gateway-peering object: all other pods as peers.
#
#   peers.sh HEALTH-PORT "MONITOR-PORT..." [NODE-PROGRAM]
#
# A gateway that reaches no peer founds a group, so pods that start together would found one each. Therefore the script
# ends only when the sidecar's sign permits the start. The Go package peeringstart explains the signs.
#
# All members keep the default priority. An election then prefers the member with the most data. With different
# priorities, a member that has just restarted could win, and the other members would copy its empty store.
set -eu

monitor_ports=$2
node=${3-}
ordinal=${DATAPOWER_OPERATOR_POD_NAME##*-}
downward_api=${PEERING_VOLUME:-/etc/datapower-operator-peering}
dns_seconds=120 grace_seconds=30 timeout_seconds=240

# A proxy of a service mesh accepts connections to closed ports, too. So only a response shows that a port is open.
# Every TLS server responds to this ClientHello, either with a handshake record (0x16) or with an alert (0x15).
client_hello='\x16\x03\x01\x00\x2d\x01\x00\x00\x29\x03\x03%032d\x00\x00\x02\xc0\x2b\x01\x00'

say() { printf 'datapower-operator: %s\n' "$*" >&2; }

if command -v getent >/dev/null; then
  look_up() { getent ahostsv4 "$1"; }
else
  say "the image lacks getent, so $node looks up the peers"
  look_up() {
    "$node" -e 'require("dns").lookup(process.argv[1], {family: 4, all: true},
      (error, all) => error || all.forEach((one) => console.log(one.address)))' "$1"
  }
fi

# Sets peers. It fails unless the response includes this pod, which shows that it is recent.
resolve() {
  local address others='' listed=''
  while read -r address _; do
    if [[ $address == "$DATAPOWER_OPERATOR_POD_IP" ]]; then
      listed=yes
    elif [[ "$others " != *" $address "* ]]; then
      others+=" $address"
    fi
  done <<<"$(look_up "$DATAPOWER_OPERATOR_PEERS")"
  [[ $listed ]] && peers=$others
}

responds() { # PEER PORT
  local first
  # shellcheck disable=SC2016
  first=$(timeout 2 bash -c 'exec 3<>"/dev/tcp/$0/$1" && printf "$2" >&3 && read -rn 1 <&3 && echo "$REPLY"' \
    "$1" "$2" "$client_hello" 2>/dev/null) || :
  [[ $first == [$'\x15\x16'] ]]
}

# Succeeds if one of the peers responds on all monitor ports.
member_responds() {
  local peer port
  for peer in $peers; do
    for port in $monitor_ports; do
      responds "$peer" "$port" || continue 2
    done
    return 0
  done
  return 1
}

# Sets word from a sign for this container, and signed_at to the time at which that sign arrived. The kubelet creates
# the termination log just before each container, so the sign of an earlier container names an earlier time.
read_sign() {
  local text new_word pod container
  text=$(cat "$downward_api/sign" 2>/dev/null) || :
  read -r new_word pod container _ <<<"$text"
  [[ $text != "$sign" && $new_word =~ ^(wait|join|next|found)$ && $container =~ ^[1-9][0-9]*$ ]] || return 0
  [[ $pod == "$(cat "$downward_api/uid")" ]] && ((container >= created)) || return 0
  sign=$text word=$new_word signed_at=$SECONDS
}

# Succeeds if the gateway may start. Either way, it sets reason.
may_start() {
  local silence=$((SECONDS - signed_at)) joins_after=0
  case $word in
  found) reason="the operator has named this gateway as the founder of the peering" && return 0 ;;
  wait) joins_after=$timeout_seconds reason="waiting until another gateway has started, so that the peering has one group" ;;
  join | next) reason="waiting for a member of the peering to respond" ;;
  *) joins_after=$grace_seconds reason="waiting for the operator's sidecar to say which gateway of the peering starts first" ;;
  esac
  if ((silence >= joins_after)) && member_responds; then
    reason="a member of the peering responds, so this gateway starts"
  elif [[ $word == next ]] && ((silence >= grace_seconds)); then
    reason="no member of the peering responds, and it is this gateway's turn: it may found the group"
  elif ((ordinal == 0 && silence >= timeout_seconds)); then
    reason="the operator has given no sign for $timeout_seconds seconds, so this gateway founds the group"
  else
    return 1
  fi
}

until resolve; do
  ((SECONDS < dns_seconds)) || exit 1
  sleep 1
done

created=$(date -r "${TERMINATION_LOG:-/dev/termination-log}" +%s) || created=0
sign='' word='' signed_at=$SECONDS announced=''
until read_sign && may_start; do
  [[ $reason == "$announced" ]] || say "$reason"
  announced=$reason
  sleep 1
  resolve || :
done
say "$reason"

for peer in $peers; do
  echo "  peer $peer"
done
