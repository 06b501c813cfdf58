#!/usr/bin/env bash
# Tests the operator with a gateway's image, in the cluster of KUBECONFIG or in a new kind cluster. Each run that
# passes the checks of its settings leaves a report. docs/conformance.md lists the settings.
set -euo pipefail
cd -P "$(dirname "$0")/.."

refuse() {
  printf '%s\nSee docs/conformance.md.\n' "$*" >&2
  exit 2
}

check_settings() {
  [ -n "${GATEWAY_IMAGE:-}" ] || refuse "Name the image: GATEWAY_IMAGE=icr.io/cpopen/datapower/datapower-limited:VERSION"
  [[ ${ACCEPT_LICENSE:-} == L-[A-Za-z0-9]* ]] || refuse "Read IBM's licence of $GATEWAY_IMAGE, and accept it by its ID: ACCEPT_LICENSE=L-..."
  [[ ${CLUSTER:-local} =~ ^(local|existing|kind)$ ]] || refuse "CLUSTER is '$CLUSTER'. Set it to kind or existing."
  local tagged=${GATEWAY_IMAGE%@*}
  export GATEWAY_VERSION=${GATEWAY_VERSION:-${tagged##*:}}
  [[ $GATEWAY_VERSION =~ ^[0-9]+(\.[0-9]+){3}[a-z0-9.]*$ ]] || refuse "The tag of $GATEWAY_IMAGE is no firmware version: set GATEWAY_VERSION"
}

# check_openssl refuses the steps that follow the guides, if this machine cannot create their certificates.
check_openssl() {
  [ "${STEPS:-}" = short ] || command -v openssl >/dev/null || refuse "Install openssl, or set STEPS=short."
}

# needs_kind succeeds unless the user has a cluster that runs pods. The cluster of make demo runs none.
needs_kind() {
  [ "${CLUSTER:-}" != kind ] || return 0
  [ ! -S .cluster/run/node/containerd.sock ] || return 1
  [ "${KUBECONFIG:-}" = "$PWD/.cluster/kubeconfig" ] || [ "${KUBECONFIG:-}" -ef .cluster/kubeconfig ]
}

check_docker() {
  local info architecture bytes each gateways=3 needed
  info=$(docker info --format '{{.Architecture}} {{.MemTotal}}' 2>/dev/null) ||
    refuse "Docker does not respond. Install and start Docker, or use your own cluster with CLUSTER=existing."
  read -r architecture bytes <<<"$info"
  [ "$architecture" = x86_64 ] || refuse "IBM's image needs amd64, but Docker runs on $architecture." \
    "Use another machine, or an amd64 cluster with CLUSTER=existing."
  [[ ${GATEWAY_MEMORY:-4Gi} =~ ^([1-9][0-9]*)(Gi|Mi)$ ]] || refuse "GATEWAY_MEMORY must be a size such as 4Gi or 3500Mi."
  each=${BASH_REMATCH[1]}
  [ "${BASH_REMATCH[2]}" = Mi ] || each=$((each * 1024))
  [ "$STEPS" != short ] || gateways=2
  needed=$((gateways * each + 1536)) # Kubernetes and the operator need the rest.
  [ $((bytes >> 20)) -ge $needed ] || refuse "Docker has $((bytes >> 20)) MiB of memory, but $gateways gateways and" \
    "Kubernetes need $needed MiB. Give Docker more memory, or lower GATEWAY_MEMORY (at least 2Gi)."
}

use_existing_cluster() {
  DATAPOWER_KUBECTL=$(command -v kubectl) || refuse "Install kubectl."
  kubectl config current-context >/dev/null 2>&1 || refuse "Set KUBECONFIG, or CLUSTER=existing for ~/.kube/config."
  kubectl get crd datapowerservices.datapower.ibm.com >/dev/null || refuse "The cluster must be reachable and have the operator installed."
  # KUBECONFIG may be a list of files, and its context may change during the run.
  kubectl config view --minify --flatten >"$work/kubeconfig"
  export KUBECONFIG=$work/kubeconfig
}

# stage TEXT COMMAND...: runs a command of the set-up. The report names the stage, until the steps replace the report.
stage() {
  printf 'FAIL  %s\n      The run has stopped in the set-up: %s. A failed command has its output in set-up.log.\n' "$GATEWAY_IMAGE" "$1" \
    >"$CONFORMANCE_REPORT/report.txt"
  hack/quietly.sh "$@" 2>"$work/stage.log" || { tee "$CONFORMANCE_REPORT/set-up.log" <"$work/stage.log" >&2 && exit 1; }
}

install_on_kind() {
  export KUBECONFIG=$work/kubeconfig
  DATAPOWER_KUBECTL=$(command -v kubectl || echo "$PWD/bin/conformance/kubectl")
  [ -x "$DATAPOWER_KUBECTL" ] || stage "Building kubectl" make "$DATAPOWER_KUBECTL"
  [ -n "${KIND:-}" ] || stage "Building kind" make "$kind"
  stage "Building the operator (the first time takes some minutes)" make image IMAGE_ARCH=amd64
  cluster=datapower-conformance-$$
  stage "Creating the kind cluster $cluster" "$kind" create cluster --name "$cluster" --wait 5m
  stage "Loading the operator's image" "$kind" load image-archive --name "$cluster" dist/datapower-operator.tar
  stage "Installing the operator" make deploy CLUSTER=existing KUBECONFIG="$KUBECONFIG" KUBECTL="$DATAPOWER_KUBECTL" \
    IMAGE="datapower-operator:$(bash -c '. hack/lib.sh; project_version')" NAMESPACE=datapower-system WATCH_NAMESPACE=
  stage "Waiting for the operator" "$DATAPOWER_KUBECTL" --namespace datapower-system \
    rollout status deployment/datapower-operator --timeout=5m
}

# build_steps also lets the steps check their settings, so that a mistake does not cost a cluster.
build_steps() {
  mkdir -p "$CONFORMANCE_REPORT"
  stage "Building the steps" go test -c -tags manual -o "$work/steps" ./test/e2e/gateways
  if ! "$work/steps" -test.run=TestTheSettings >"$work/steps.log"; then
    rm -r "$CONFORMANCE_REPORT"
    refuse "$(sed -n 's/^ *conformance_test.go:[0-9]*: //p' "$work/steps.log")"
  fi
  stage "Building the kubectl plugin" go build -ldflags '-s -w' -o "$work/" ./cmd/kubectl-datapower
  export DATAPOWER_BIN=$work
}

# run_steps passes a signal on to the test, which then completes its report.
run_steps() {
  local test status=0
  rm "$CONFORMANCE_REPORT/report.txt"
  "$work/steps" -test.timeout=0 -test.run="TestConformance/(${STEPS:-.})" >"$work/steps.log" &
  test=$!
  trap 'kill $test 2>/dev/null || true; echo "Stopping, and saving the report" >&2 || true' INT TERM HUP
  while kill -0 $test 2>/dev/null; do wait $test || true; done
  wait $test || status=$?
  if [ ! -e "$CONFORMANCE_REPORT/report.txt" ]; then
    printf 'FAIL  %s\n      No step has run.\n\n%s\n' "$GATEWAY_IMAGE" "$(cat "$work/steps.log")" >"$CONFORMANCE_REPORT/report.txt"
  fi
  return $status
}

# finish goes on after any error, because the terminal may be gone, and the cluster must still be deleted.
finish() {
  set +e
  trap '' INT TERM HUP
  if [ -e "$CONFORMANCE_REPORT/report.txt" ]; then
    printf '\ncheckout: %s, %s\n' "$(git describe --always --dirty 2>/dev/null || echo unknown)" "$(go version)" \
      >>"$CONFORMANCE_REPORT/report.txt"
    tar -czf "$CONFORMANCE_REPORT.tar.gz" -C "${CONFORMANCE_REPORT%/*}" "${CONFORMANCE_REPORT##*/}"
    printf '\n%s\n\nThe report, the REST responses and the logs are in %s.tar.gz\n' \
      "$(cat "$CONFORMANCE_REPORT/report.txt")" "$CONFORMANCE_REPORT"
    echo 'Whatever the result is, please attach that archive to an issue of the type "Conformance report".'
  fi
  [ -z "$cluster" ] || "$kind" delete cluster --name "$cluster" >/dev/null 2>&1 ||
    echo "Failed to delete the cluster. Run: $kind delete cluster --name $cluster" >&2
  rm -rf "$work"
}

check_settings
work=$(mktemp -d) cluster='' kind=${KIND:-$PWD/bin/kind}
CONFORMANCE_REPORT=$PWD/dist/conformance/$(date -u +%Y%m%dT%H%M%SZ)-$$
trap finish EXIT
trap : PIPE # Ctrl-C also ends a program that reads the output, such as tee.
trap 'exit 130' INT TERM HUP
if needs_kind; then
  export STEPS=${STEPS:-short}
  check_openssl
  check_docker
  build_steps
  install_on_kind
else
  check_openssl
  use_existing_cluster
  build_steps
fi
export DATAPOWER_KUBECTL CONFORMANCE_REPORT CONFORMANCE_CLUSTER=$cluster
echo "Testing $GATEWAY_IMAGE in the cluster $("$DATAPOWER_KUBECTL" config current-context)"
run_steps
