#!/usr/bin/env bash
# operator.sh start|stop: runs two replicas of the operator's programs in the background on the local cluster.
# "start" starts only the processes that are not running. It also runs bin/gateway, which simulates the gateways of
# simulated pods.
#
# For each process, .cluster/operator has the log (NAME.log) and the process ID (NAME.pid). For the operator's
# processes, it also has the URL of the metrics (NAME.url). The names of the second replica end in "-2".
set -euo pipefail
cd "$(dirname "$0")/.."
# Ignore KUBECONFIG of the environment: it may be another cluster.
KUBECONFIG=$PWD/.cluster/kubeconfig
# shellcheck source=hack/lib.sh
. hack/lib.sh

state=.cluster/operator
pods=hack/demo/operator-pods.yaml

# running NAME succeeds if the process that this script started is still running. The function compares no
# paths, because the checkout or its folder bin may be a symbolic link.
running() {
  local pid program
  pid=$(cat "$state/$1.pid" 2>/dev/null) || return 1
  program=$(readlink "/proc/$pid/exe" 2>/dev/null) || return 1
  program=${program% (deleted)}
  [ "${program##*/}" = "${1%-2}" ] && [ "/proc/$pid/cwd" -ef . ]
}

# free_port prints an unused TCP port. The range is below the ports that the kernel and test/cluster/ports assign.
free_port() {
  local port
  while true; do
    port=$((10000 + RANDOM % 10000))
    grep -qs -e ":$(printf %04X $port) " -e ":$port/" /proc/net/tcp /proc/net/tcp6 "$state"/*.url || break
  done
  say $port
}

start_gateways() {
  local log=$state/gateway.log node=.cluster/run/node socket=
  if ! running gateway; then
    : >"$log" # it may name the proxy of the last run
    if [ ! -S $node/containerd.sock ]; then # Without a real node, the simulator serves kubectl port-forward.
      socket=$node/egress.sock
      mkdir -p $node
      rm -f $socket
    fi
    setsid bin/gateway --fleet --kubeconfig="$KUBECONFIG" --egress-socket="$socket" >"$log" 2>&1 </dev/null &
    echo $! >"$state/gateway.pid"
  fi
  use_simulator "$log"
}

# start_program NAME [FLAG...] starts one process of the operator. As in a pod, the metrics need a token and use the
# certificate of the webhooks.
start_program() {
  local name=$1 address
  shift
  if running "$name"; then
    return
  fi
  address=127.0.0.1:$(free_port)
  say "https://$address/metrics" >"$state/$name.url"
  setsid "bin/${name%-2}" --metrics-bind-address="$address" --health-probe-bind-address=0 "$@" \
    >"$state/$name.log" 2>&1 </dev/null &
  echo $! >"$state/$name.pid"
}

# start_replica SUFFIX starts both programs. No Service is in front of the sidecars, so the sidecar that becomes the
# leader registers the webhooks with its own URL.
start_replica() {
  # The Deployment sets the same variables. NAMESPACED_NAME is the ClusterRole that owns the webhook configurations.
  local -x POD_NAME=datapower-operator${1:--1} POD_NAMESPACE=datapower-system
  local -x NAMESPACED_NAME=datapower-system.datapower-operator
  start_program "helm-operator$1"
  # shellcheck disable=SC2046 # flags are words
  start_program "sidecar$1" $(sidecar_flags)
}

start() {
  mkdir -p "$state"
  need_namespace
  kubectl apply -f config/rbac/role-cluster.yaml -f config/rbac/service-account.yaml -f $pods >/dev/null
  start_gateways
  # The second replica starts after the election, so that the first replica leads and its logs show the work.
  start_replica ''
  wait_for_webhooks
  wait_for_leader helm-operator
  wait_for_leader sidecar
  start_replica -2
}

# wait_for_leader PROGRAM waits at most 30 s until a replica holds the program's Lease.
wait_for_leader() {
  local holder
  for _ in $(seq 150); do
    holder=$(kubectl -n datapower-system get lease "datapower-$1" --ignore-not-found -o 'jsonpath={.spec.holderIdentity}')
    [ -z "$holder" ] || return 0
    sleep 0.2
  done
  fail "$1 has no leader; the log is $state/$1.log"
}

# Until the webhooks are registered, resources are rejected or not validated. Wait at most 30 s.
wait_for_webhooks() {
  for _ in $(seq 150); do
    if kubectl get validatingwebhookconfiguration datapower-system.datapowerservices.validator.datapower.ibm.com >/dev/null 2>&1 &&
      [ "$(kubectl get crd datapowerservices.datapower.ibm.com -o 'jsonpath={.spec.conversion.strategy}')" = Webhook ] &&
      kubectl -n default apply --dry-run=server -f config/samples/service-minimal.yaml >/dev/null 2>&1; then
      return
    fi
    sleep 0.2
  done
  fail "the webhooks do not answer; the log is $state/sidecar.log"
}

# terminate NAME... stops processes, and kills each process that still runs after 10 s.
terminate() {
  local name
  for name; do
    if running "$name"; then
      kill "$(cat "$state/$name.pid")"
    fi
  done
  for name; do
    for _ in $(seq 100); do
      running "$name" || break
      sleep 0.1
    done
    if running "$name"; then
      kill -KILL "$(cat "$state/$name.pid")"
    fi
    rm -f "$state/$name.pid" "$state/$name.url"
  done
}

stop() {
  # The standby replica stops first, so that it does not take over.
  terminate helm-operator-2 sidecar-2
  terminate helm-operator sidecar gateway
  [ -e "$KUBECONFIG" ] || return 0
  { forget_webhooks && kubectl delete --ignore-not-found -f $pods; } >/dev/null 2>&1 || true # the cluster may be gone
}

case ${1:-} in
  start) start ;;
  stop) stop ;;
  *) fail "usage: $0 start|stop" ;;
esac
