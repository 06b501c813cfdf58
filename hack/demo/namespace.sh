# shellcheck shell=bash
# The namespace of the demo's resources. DEMO_NAMESPACE changes its name.

ns=${DEMO_NAMESPACE:-datapower-demo}

# check_namespace fails if the namespace belongs to the user, because the demo deletes the namespace.
check_namespace() {
  local label
  label=$(kubectl get namespace "$ns" -o 'jsonpath={.metadata.labels.datapower-demo}' 2>/dev/null) || return 0
  [ "$label" = true ] || fail "The namespace $ns exists, and no demo created it. Set DEMO_NAMESPACE to another name."
}

# new_namespace creates the namespace. It first deletes that of an earlier demo, which needs a running operator.
new_namespace() {
  if [ -n "$(kubectl get namespace -l "datapower-demo=true,kubernetes.io/metadata.name=$ns" -o name)" ]; then
    hack/quietly.sh "Deleting the namespace of the previous demo" kubectl delete namespace "$ns" --timeout=3m
  fi
  kubectl create namespace "$ns" >/dev/null
  kubectl label namespace "$ns" datapower-demo=true >/dev/null
}

# explain_failure LOGS prints the latest warnings, and says where the operator's logs are.
explain_failure() {
  kubectl -n "$ns" events --types=Warning | tail || true
  say "The operator's logs: $1"
} >&2
