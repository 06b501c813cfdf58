#!/usr/bin/env bash
# demo.sh [local|existing]: creates gateways from the samples, breaks objects and shows their repair.
#   local     on the cluster of make cluster-up, whose nodes are simulated; the operator runs on this machine
#   existing  on the cluster of KUBECONFIG, in real pods that need 1 CPU and 5 Gi of memory. LOAD_IMAGE is a command
#             that loads an image archive into the cluster's nodes; kind and minikube need none
# Both leave the cluster running, so that you can explore it.
set -euo pipefail
cd "$(dirname "$0")/.."
mode=${1:-local}
[ "$mode" = existing ] || KUBECONFIG=$PWD/.cluster/kubeconfig
# shellcheck source=hack/lib.sh
. hack/lib.sh

ns=${DEMO_NAMESPACE:-datapower-demo}
step=0

bold='' colour='' plain='' # no colours in logs
if [ -t 1 ]; then
  bold=$'\033[1m' colour=$'\033[36m' plain=$'\033[0m'
fi

title() {
  step=$((step + 1))
  printf '\n%s%d. %s%s\n' "$bold" "$step" "$*" "$plain"
}

# show CMD...: print a command, then run it.
show() {
  printf '%s$ %s%s\n' "$colour" "$*" "$plain"
  "$@"
}

k() { show kubectl -n "$ns" "$@"; }

# until_true TEXT CMD...: wait for a command to succeed, at most three minutes.
until_true() {
  local text=$1 deadline=$((SECONDS + 180))
  shift
  while [ $SECONDS -lt $deadline ]; do
    if "$@" >/dev/null 2>&1; then
      say "   $text"
      return
    fi
    sleep 0.5
  done
  say "   still not: $text"
  kubectl -n "$ns" get events --sort-by=.lastTimestamp | tail -20
  [ "$mode" = existing ] || say "the logs are in .cluster/operator/"
  exit 1
}

# reports OBJECT JSONPATH PATTERN: does a field match a regular expression?
reports() { [[ $(kubectl -n "$ns" get "$1" -o "jsonpath={$2}") =~ $3 ]]; }

install_crds() {
  show kubectl apply --server-side -k config/crd
  # The second wait fails for a CRD without conditions.
  kubectl wait --for=jsonpath='{.status.conditions[0].type}' --timeout=60s -f config/crd/bases >/dev/null
  kubectl wait --for=condition=Established --timeout=60s -f config/crd/bases >/dev/null
}

repair_service() {
  title "Delete the Service of $1: the operator creates it again"
  local uid
  uid=$(kubectl -n "$ns" get service "$1-headless" -o 'jsonpath={.metadata.uid}')
  k delete service "$1-headless"
  # shellcheck disable=SC2016 # expanded by the inner shell
  until_true "$1-headless is back" sh -c 'now=$(kubectl -n "$0" get service "$1-headless" -o "jsonpath={.metadata.uid}") && [ "$now" != "$2" ]' "$ns" "$1" "$uid"
  k get service "$1-headless"
}

undo_edit() {
  title "Edit the StatefulSet of $1 behind the operator's back: the edit is undone"
  k patch statefulset "$1" --type=json -p '[{"op":"replace","path":"/spec/template/spec/containers/0/image","value":"registry.invalid/rogue:1"}]'
  # shellcheck disable=SC2016
  until_true "the image is the right one again" sh -c 'kubectl -n "$0" get statefulset "$1" -o "jsonpath={.spec.template.spec.containers[0].image}" | grep -q cp.icr.io/' "$ns" "$1"
  k get events --field-selector reason=DriftCorrected
}

refuse_bad_input() {
  title "Bad input is refused and changes nothing"
  if k patch dp "$1" --type=merge -p '{"spec":{"license":{"accept":false}}}'; then
    fail "a licence that is not accepted should have been refused"
  fi
  if k patch dp "$1" --type=merge -p '{"spec":{"resources":{"limits":{"memory":"1Gi"}}}}'; then
    fail "too little memory should have been refused"
  fi
}

reject_bad_change() {
  title "A change names a missing certificate: spec.rolloutGate stops it at the first gateway, and restores that one"
  local summary='.status.conditions[?(@.type=="Ready")].message' others
  uids() { kubectl -n "$ns" get pod gated-0 gated-1 -o 'jsonpath={.items[*].metadata.uid}'; }
  others=$(uids)
  k patch configmap gated -p '{"data":{"partner.cfg":"crypto\n  certificate partner cert:///missing.pem\nexit\n"}}'
  until_true "the rollout is stopped, and all gateways run the previous revision" \
    reports dp/gated "$summary" 'ready: 3/3, updated: 0/3.*is stopped.*partner'
  k get dp gated
  k get pods -l datapower.ibm.com/service=gated
  say "take the change back:"
  k patch configmap gated -p '{"data":{"partner.cfg":null}}'
  k wait --for=condition=Ready dp/gated --timeout=3m
  [ "$(uids)" = "$others" ] || fail "the other gateways should not have been replaced"
}

new_namespace() {
  show kubectl create namespace "$ns"
  kubectl label namespace "$ns" datapower-demo=true >/dev/null
}

need_cluster
if kubectl get namespace "$ns" >/dev/null 2>&1; then
  [ "$(kubectl get namespace "$ns" -o 'jsonpath={.metadata.labels.datapower-demo}')" = true ] ||
    fail "the namespace $ns exists, and no demo created it: set DEMO_NAMESPACE to another name"
  say "removing what an earlier demo left"
  kubectl delete namespace "$ns" --timeout=3m
fi

if [ "$mode" = existing ]; then
  title "Install the operator in the cluster $(kubectl config current-context)"
  loader=$(image_loader)
  install_crds
  for archive in dist/datapower-operator.tar dist/datapower-gateway-standin.tar; do
    # shellcheck disable=SC2086 # a command with its arguments
    show $loader $archive
  done
  show kubectl apply --server-side -f - < <(IMAGE=datapower-operator:${VERSION:-0.1.0} hack/manifests.sh)
  short_version_list
  show kubectl -n datapower-system rollout status deployment/datapower-operator --timeout=3m
  new_namespace

  title "Create a DataPowerService"
  say "A simulator with the name of DataPower's image runs in the pods: the real one needs an entitlement."
  say "config/samples/service-minimal.yaml, with as little CPU and memory as a gateway can have:"
  awk '1; /^  replicas: 1$/ {print "  resources: {requests: {cpu: 100m, memory: 2Gi}, limits: {cpu: 500m, memory: 2Gi}}"}' \
    config/samples/service-minimal.yaml |
    k apply -f -
  k wait --for=condition=Ready dp/gateway --timeout=5m
  k get dp,pods

  title "Scale it"
  k scale dp/gateway --replicas=2
  k wait --for=jsonpath='{.status.readyReplicas}'=2 statefulset/gateway --timeout=5m
  k get dp,pods

  repair_service gateway
  undo_edit gateway
  refuse_bad_input gateway

  title "Done"
  cat <<EOF
The operator and the gateways keep running. To explore them:

  kubectl -n $ns describe dp gateway
  kubectl explain dp.spec.domains

To remove everything:

  kubectl delete namespace $ns
  make undeploy uninstall CLUSTER=existing
EOF
  exit
fi

hack/operator.sh stop
title "Install the CRDs and start the operator (helm-operator and sidecar, on this machine)"
install_crds
need_namespace
short_version_list
show hack/operator.sh start
new_namespace

title "Apply the samples"
say "Pods and gateways are simulated: IBM's image does not run here."
k apply -k config/samples
k apply -f hack/demo-gate.yaml
k wait --for=condition=Ready dp --all --timeout=3m
k patch dpm peers --type=merge -p '{"spec":{"lifecycleDebounceMs":2000}}' # the demo is in a hurry
k get dp

title "What became of one of them"
k get statefulset,service,configmap,serviceaccount,poddisruptionbudget,networkpolicy,datapowermonitor -l datapower.ibm.com/service=orders
k get pods -l datapower.ibm.com/service=orders -o wide
k describe dp orders | sed -n '/^Status:/,$p' | sed '/^    Available:/,/^    Reconciled:/{/^    Reconciled:/!d}'

title "Scale it as one scales anything"
k scale dp/orders --replicas=5
k wait --for=jsonpath='{.status.replicas}'=5 dp/orders --timeout=3m
k wait --for=condition=Ready dp/orders --timeout=3m
k get dp orders

title "spec.peering joins three gateways. One goes for good, and the others' peering is reset"
k get dp peers -o 'jsonpath={.spec.peering}{"\n"}'
k wait --for=condition=PeeringHealthy dpm/peers --timeout=3m
k scale dp/peers --replicas=2
until_true "the monitor has reset the peering that listed it" reports dpm/peers .status.lastWork.result Healed
k get dpm
k describe dpm peers | sed -n '/^Status:/,$p'

reject_bad_change
repair_service orders
undo_edit orders

title "Delete a Secret that the gateways need: the service says what is missing and keeps running"
k wait --for=jsonpath='{.status.phase}'=Running dp/orders --timeout=3m
saved=$(kubectl -n "$ns" get secret orders-admin -o yaml | sed -E '/^  (uid|resourceVersion|creationTimestamp):/d')
k delete secret orders-admin
k wait --for=condition=Pending dp/orders --timeout=3m
k get dp orders
k get pods -l datapower.ibm.com/service=orders
say "put it back:"
printf '%s\n' "$saved" | show kubectl -n "$ns" apply -f -
until_true "orders is running again" reports dp/orders .status.phase Running

title "Change a password: the pods roll"
generation=$(kubectl -n "$ns" get statefulset orders -o 'jsonpath={.metadata.generation}')
k patch secret orders-operator -p '{"stringData":{"password":"another"}}'
# shellcheck disable=SC2016
until_true "the StatefulSet rolls its pods" sh -c '[ "$(kubectl -n "$0" get statefulset orders -o "jsonpath={.metadata.generation}")" != "$1" ]' "$ns" "$generation"
k wait --for=condition=Ready dp/orders --timeout=3m

refuse_bad_input orders

title "Done"
k get dp
cat <<EOF

The cluster and the operator keep running. To explore them:

  export KUBECONFIG=$KUBECONFIG
  export PATH=$cluster_bin:\$PATH
  kubectl -n $ns get dp,pods
  kubectl -n $ns describe dp orders
  kubectl explain dp.spec.domains

The pods are simulated. 'kubectl logs', 'kubectl port-forward' and the plugin's commands that ask gateways need real ones:
README.md says how to run the demo with them.

The operator's logs are in .cluster/operator/. If one of its programs ends, 'hack/operator.sh start' starts it again.
To stop everything: make cluster-down
EOF
