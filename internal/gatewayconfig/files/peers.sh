#!/bin/bash
# Prints this pod's settings of a gateway-peering object: its priority, and all other pods as peers.
#
#   peers.sh HEALTH-PORT "MONITOR-PORT..." [NODE-PROGRAM]
#
# A member that reaches no peer founds a group, so pods that start together would found one each. Therefore a pod waits
# until another pod is a member. If no member comes, the waiting pods take turns in the order of their addresses.
# The wall clock assigns the turns, so the pods agree on them even if their scripts began at different times.
set -eu

health_port=$1
monitor_ports=$2
node=${3-}
ordinal=${DATAPOWER_OPERATOR_POD_NAME##*-}
dns_seconds=120
# A turn is the time that a gateway gets to start and to open its monitor ports.
turn_seconds=120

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

# Sends a request, which is a format of printf, and prints the first bytes of the response.
ask() { # PEER PORT REQUEST BYTES
  # shellcheck disable=SC2016
  timeout 2 bash -c 'exec 3<>"/dev/tcp/$0/$1" && printf "$2" >&3 && read -rn "$3" <&3 && echo "$REPLY"' "$@" 2>/dev/null
}

is_member() { # PEER
  local port
  for port in $monitor_ports; do
    [[ $(ask "$1" "$port" "$client_hello" 1) == [$'\x15\x16'] ]] || return 1
  done
}

is_running() { # PEER
  [[ $(ask "$1" "$health_port" "GET / HTTP/1.1\r\nHost: $1:$health_port\r\n\r\n" 12) == HTTP/1.?\ 200 ]]
}

# Fails if a peer is a member. Otherwise it counts the peers that run without the peering, the peers that are starting,
# and the starting peers whose turn comes first. A peer that was seen starting keeps that state: it may be the founder.
survey() {
  local peer
  running=0 starting=0 ahead=0
  for peer in $peers; do
    if is_member "$peer"; then return 1; fi
    if [[ $seen_starting != *" $peer "* ]] && is_running "$peer"; then
      running=$((running + 1))
      continue
    fi
    starting=$((starting + 1))
    [[ $peer > $DATAPOWER_OPERATOR_POD_IP ]] || ahead=$((ahead + 1))
    [[ $seen_starting == *" $peer "* ]] || seen_starting+="$peer " changed_at=$SECONDS
  done
}

until resolve; do
  ((SECONDS < dns_seconds)) || exit 1
  sleep 1
done

# Succeeds if a turn has just begun and belongs to this pod.
own_turn_begins() {
  local previous=$turn
  turn=$(($(date +%s) / turn_seconds))
  ((turn != ${previous:-$turn} && turn % (starting + 1) == ahead))
}

seen_starting=' ' announced='' turn=''
while survey; do
  if ((ordinal == 0 && running == 0)); then break; fi # At a cold start, pod 0 founds the group at once.
  if [[ "$starting $ahead" != "$announced" ]]; then
    announced="$starting $ahead" changed_at=$SECONDS
    say "waiting up to $(((starting > 0 ? starting + 2 : 1) * turn_seconds)) seconds for another member of the peering"
  fi
  # After each change, a pod waits for a whole turn, because a founder may have started just before the change.
  if { own_turn_begins || ((starting == 0)); } && ((SECONDS - changed_at >= turn_seconds)); then
    say "no other member listens: this gateway may found the group"
    break
  fi
  sleep 1
  resolve || :
done

echo "  priority $((ordinal < 255 ? ordinal + 1 : 255))"
for peer in $peers; do
  echo "  peer $peer"
done
