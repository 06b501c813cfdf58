# shellcheck shell=bash
# Functions for the scripts in this folder. Source it in the repository's root.

export KUBECONFIG=${KUBECONFIG:-$PWD/.cluster/kubeconfig}
cluster_bin=${DATAPOWER_CLUSTER_BIN:-$PWD/.cluster/bin}
export CHART_VALUES_CONFIGMAP=${CHART_VALUES_CONFIGMAP-datapower-operator-chart-values} # as in the Deployment
PATH=$cluster_bin:$PWD/bin:$PATH

say() { printf '%s\n' "$*"; }

fail() {
  printf '%s\n' "$*" >&2
  exit 1
}

# project_version prints the version that this checkout builds.
project_version() { say "${VERSION:-$(sed -n 's/^VERSION *?= *//p' Makefile)}"; }

# release_commit NAME prints the commit of a release in test/releases.txt. NAME is a version, "newest", or "older" for
# the release before the newest one. Any other name is a commit, and is printed as it is.
release_commit() {
  awk -v name="$1" '
    /^[0-9]/ { commits[$1] = $2; commits["older"] = commits["newest"]; commits["newest"] = $2 }
    END { print (name in commits) ? commits[name] : name }' test/releases.txt
}

# need_cluster fails with advice if the cluster of KUBECONFIG is not reachable.
need_cluster() {
  [ -e "${KUBECONFIG%%:*}" ] || fail "no kubeconfig at $KUBECONFIG: start the local cluster with 'make cluster-up' or set KUBECONFIG"
  kubectl get --raw /readyz >/dev/null 2>&1 || fail "the API server of $KUBECONFIG does not answer: start the local cluster with 'make cluster-up' or set KUBECONFIG"
}

# image_loader prints the command that loads an image archive into the nodes of the cluster of KUBECONFIG.
image_loader() {
  local context folder
  context=$(kubectl config current-context)
  folder=$(dirname "$KUBECONFIG")
  if [ -n "${LOAD_IMAGE:-}" ]; then
    say "$LOAD_IMAGE"
  elif [[ $context == kind-* ]]; then
    say "kind load image-archive --name ${context#kind-}"
  elif [ "$context" = minikube ]; then
    say "minikube image load"
  elif [ -S "$folder/run/node/containerd.sock" ]; then # the real node of bin/cluster
    say "bin/cluster load --dir ${folder#"$PWD"/}"
  else
    fail "Cannot load images into the nodes of the cluster $context. Set LOAD_IMAGE to a command that takes an image" \
      "archive, for example LOAD_IMAGE='k3s ctr images import'."
  fi
}

# install_crds installs the DataPower CRDs, and waits until the API server serves them.
install_crds() {
  kubectl apply --server-side -k config/crd
  wait_for_crds -f config/crd/bases
}

# wait_for_crds ARGUMENT... waits until the API server serves the CRDs that these arguments of kubectl select.
wait_for_crds() {
  # The second wait fails for a CRD without conditions.
  kubectl wait --for=jsonpath='{.status.conditions[0].type}' --timeout=60s "$@" >/dev/null
  kubectl wait --for=condition=Established --timeout=60s "$@" >/dev/null
}

# need_namespace creates the namespace for the certificates of the sidecar's webhooks.
need_namespace() {
  kubectl create namespace datapower-system --dry-run=client -o yaml | kubectl apply -f - >/dev/null
}

# forget_webhooks deletes the webhook configurations of a stopped operator, because the API server would still call it.
# In a cluster the garbage collector deletes them with the operator's ClusterRole.
forget_webhooks() {
  local kind
  for kind in datapowerservices datapowermonitors; do
    kubectl delete --ignore-not-found \
      "mutatingwebhookconfiguration/datapower-system.$kind.defaulter.datapower.ibm.com" \
      "validatingwebhookconfiguration/datapower-system.$kind.validator.datapower.ibm.com" >/dev/null
  done
}

# sidecar_flags prints the additional flags of the sidecar: the API server calls all its webhooks by URL, and archives for support
# are in .cluster/archives.
sidecar_flags() {
  mkdir -p .cluster/archives
  say --webhook-host=127.0.0.1 --webhook-bind-address=127.0.0.1:0 --webhook-drain=0 --conversion=process \
    --must-gather-folder=.cluster/archives --must-gather-bind-address=127.0.0.1:0
}

# use_simulator LOG waits until bin/gateway --fleet has logged its proxy, and sends the sidecar there. The addresses of
# simulated pods may belong to real hosts of this machine's network.
use_simulator() {
  for _ in $(seq 300); do
    DATAPOWER_GATEWAY_PROXY=$(sed -n 's/^DATAPOWER_GATEWAY_PROXY=//p' "$1")
    if [ -n "$DATAPOWER_GATEWAY_PROXY" ]; then
      export DATAPOWER_GATEWAY_PROXY
      return
    fi
    sleep 0.1
  done
  fail "the gateway simulator does not start; the log is $1"
}
