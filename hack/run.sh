#!/usr/bin/env bash
# Installs the CRDs and runs the operator's programs in the foreground against KUBECONFIG.
# Arguments for both programs go into RUN_FLAGS.
set -euo pipefail
cd "$(dirname "$0")/.."
# shellcheck source=hack/lib.sh
. hack/lib.sh

need_cluster
install_crds
# An ODA Canvas has its own CRD of ExposedAPI.
kubectl get crd exposedapis.oda.tmforum.org >/dev/null 2>&1 || kubectl apply --server-side -k config/crd/oda

need_namespace
# Two operators would write the same objects.
[ "$KUBECONFIG" != "$PWD/.cluster/kubeconfig" ] || hack/operator.sh stop

pids=()
stop() {
  trap - INT TERM EXIT
  say "stopping"
  [ ${#pids[@]} -eq 0 ] || kill "${pids[@]}" 2>/dev/null || true
  wait || true
  forget_webhooks || true
}
trap stop INT TERM EXIT

simulated=$(kubectl get nodes -o 'jsonpath={.items[*].metadata.annotations.kwok\.x-k8s\.io/node}')
if [ -n "$simulated" ]; then
  log=.cluster/operator/gateway.log
  mkdir -p "${log%/*}"
  : >"$log"
  bin/gateway --fleet --kubeconfig="$KUBECONFIG" >"$log" 2>&1 &
  pids+=($!)
  use_simulator "$log"
  say "the nodes are simulated, and so are the gateways"
fi

for program in helm-operator sidecar; do
  # shellcheck disable=SC2046,SC2086 # flags are words
  bin/$program --leader-elect=false --metrics-bind-address=0 --health-probe-bind-address=0 \
    $([ $program != sidecar ] || sidecar_flags) ${RUN_FLAGS:-} &
  pids+=($!)
done
say "running helm-operator and sidecar against $KUBECONFIG; Ctrl-C stops them"
wait -n "${pids[@]}" || true
say "a program ended; stopping the other"
