#!/usr/bin/env bash
# deploy.sh install|deploy|undeploy|uninstall [SELECTOR]: runs the make target of that name against KUBECONFIG.
# SELECTOR is the argument with which make selects the same cluster again. manifests.sh lists the other variables.
set -euo pipefail
cd "$(dirname "$0")/.."
kubectl=${KUBECTL:-kubectl}

refuse() {
  printf '%s\n' "$*" >&2
  exit 2
}

print_removal() {
  printf 'To remove the operator, run: make undeploy'
  printf ' %q' "$1" ${NAMESPACE:+"NAMESPACE=$NAMESPACE"} ${WATCH_NAMESPACE:+"WATCH_NAMESPACE=$WATCH_NAMESPACE"} |
    sed 's/\\,/,/g' # A comma needs no quoting.
  echo
}

print_kept_namespace() {
  echo "The namespace $1 stays, with any chart values, gateways and volumes in it."
  printf 'To delete all of that too, run: KUBECONFIG=%q kubectl --context %q delete namespace %s\n' \
    "${KUBECONFIG:-}" "$context" "$1"
}

command -v "$kubectl" >/dev/null || refuse "$kubectl is not on the PATH. Install kubectl."
context=$("$kubectl" config current-context 2>/dev/null) ||
  refuse "$KUBECONFIG has no current context. Select one with kubectl config use-context."
echo "Using the context $context of $KUBECONFIG."

# Someone may select another context while this script runs.
in_context() { "$kubectl" "$1" --context "$context" "${@:2}"; }

case $1 in
  install) in_context apply --server-side -k config/crd ;;
  uninstall) in_context delete --ignore-not-found -k config/crd ;;
  deploy)
    manifests=$(hack/manifests.sh) # An invalid variable stops the script here, before anything has changed.
    in_context apply --server-side -k config/crd
    in_context apply --server-side -f - <<<"$manifests"
    echo "Deployed ${IMAGE:-$(awk -f hack/operator-image.awk <<<"$manifests")} to the context $context."
    print_removal "$2"
    ;;
  undeploy)
    manifests=$(hack/manifests.sh --without-namespace)
    in_context delete --ignore-not-found -f - <<<"$manifests"
    print_kept_namespace "${NAMESPACE:-datapower-system}"
    ;;
  *) refuse "usage: $0 install|deploy|undeploy|uninstall [SELECTOR]" ;;
esac
