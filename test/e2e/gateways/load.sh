#!/bin/bash
# Sends requests through the Service shop, on new and on kept connections side by side, and never repeats one. It needs
# only bash, so it runs in any gateway's image. Each line of its output has the totals so far. After a failure, the line
# also has the time and the cause.
export LC_ALL=C TZ=UTC0
trap '' PIPE
exec 2>/dev/null
service=/dev/tcp/$SHOP_SERVICE_HOST/$SHOP_SERVICE_PORT

# request PATH CONNECTION: sends a request on descriptor 3, and reads the whole response. It fails unless the response
# greets the shop. It sets the variable closing if the gateway announces that it closes the connection, and the variable
# cause if it fails.
request() {
  local status line length=0 chunked='' body=''
  closing='' cause='no response'
  printf 'GET %s HTTP/1.1\r\nHost: shop\r\nConnection: %s\r\n\r\n' "$1" "$2" >&3 || return
  read -r -t 10 _ status _ <&3 || return
  cause='an incomplete response'
  while :; do
    read -r -t 10 line <&3 || return
    line=${line%$'\r'}
    case ${line,,} in
    '') break ;;
    content-length:*) length=$((${line#*:})) ;;
    transfer-encoding:*chunked) chunked=yes ;;
    connection:*close) closing=yes ;;
    esac
  done
  if [ -n "$chunked" ]; then
    read_chunks || return
  elif ((length > 0)); then
    read -r -t 10 -N "$length" body <&3 || return
  fi
  cause="a wrong response with the status $status"
  [[ $status == 200 && $body == *'"shop"'* ]]
}

read_chunks() {
  local size=1 chunk
  while ((size > 0)); do
    read -r -t 10 size <&3 || return
    size=$((16#${size%%[!0-9a-fA-F]*}))
    read -r -t 10 -N $((size + 2)) chunk <&3 || return
    body+=${chunk:0:size}
  done
}

request_on_new_connection() {
  cause='no connection'
  request / close 3<>"$service"
}

# new_connections sends 100 requests a second.
new_connections() {
  local sent=0 failed i last_cause
  while :; do
    for ((i = 0, failed = 0; i < 10; i++, sent++)); do
      request_on_new_connection || failed=$((failed + 1)) last_cause=$cause
    done
    echo "new $i $failed $last_cause"
    ((sent < 100 * SECONDS)) || sleep 0.1
  done
}

# use_connection sends requests until the gateway closes the connection between two of them, which is no failure. The
# simulator takes the time that the path names, so the connection is usually busy when a gateway exits.
use_connection() {
  while :; do
    request '/?take=250ms' keep-alive || return
    echo 'kept 1 0'
    [ -z "$closing" ] || return 0
    read -r -t 0.05 -N 1 _ <&3
    (($? > 128)) || return 0 # Only a timeout means that the connection is still open.
  done
}

kept_connection() {
  while :; do
    cause='no connection'
    use_connection 3<>"$service" || { echo "kept 1 1 $cause" && sleep 0.1; }
  done
}

# print_totals prints a line each second, and at once after a failure.
print_totals() {
  local -A sent=([new]=0 [kept]=0) failed=([new]=0 [kept]=0)
  local printed=0 kind more failures cause remark
  while read -r kind more failures cause; do
    sent[$kind]=$((${sent[$kind]} + more))
    failed[$kind]=$((${failed[$kind]} + failures))
    if ((SECONDS > printed || failures > 0)); then
      printed=$SECONDS remark=''
      ((failures == 0)) || printf -v remark '; at %(%T)T, a %s connection got %s' -1 "$kind" "$cause"
      echo "in $SECONDS s, ${failed[new]} of ${sent[new]} requests failed on new connections," \
        "and ${failed[kept]} of ${sent[kept]} on kept connections$remark"
    fi
  done
}

until request_on_new_connection; do sleep 1; done
SECONDS=0
{
  new_connections &
  for _ in {1..9}; do kept_connection & done # With so many, each of three gateways almost always has one.
  wait
} | print_totals
