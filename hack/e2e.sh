#!/usr/bin/env bash
# e2e.sh [local|existing]: runs the end-to-end tests in real pods. They install the operator by manifests and Helm, and
# then by OLM.
#   local     starts a cluster in .e2e, with the real node or with kind. hack/real-pods.sh makes that choice
#   existing  uses the cluster of KUBECONFIG, which must be empty. LOAD_IMAGE is a command that loads an image archive
#             into the cluster's nodes. You do not need to set it for kind, minikube or the real node
# Environment variables:
#   E2E_ONLY=test            runs only one test: manifests, ci (its short form), olm, sdk, extra-containers, traefik,
#                            migrate, soak, conformance or release
#   E2E_FULL=1               also runs the slow steps, and the tests traefik and conformance
#   E2E_UPGRADE_FROM=name    upgrades from another release: a version in test/releases.txt, older, or a commit
#   E2E_KEEP=1               keeps the local cluster
set -euo pipefail
cd -P "$(dirname "$0")/.." # make knows its targets by their physical paths.
mode=${1:-local}
out=$PWD/dist/e2e
users_kubectl=$(command -v kubectl || true) # before lib.sh puts the local cluster's kubectl on the PATH
# shellcheck source=hack/lib.sh
. hack/lib.sh

sdk_needs_node='The test sdk runs a registry on the real node, which needs root and cgroup v1. Run it there without CLUSTER=existing.'

step() { printf '\n[%4ds] %s\n' "$SECONDS" "$*"; }

refuse() {
  printf '%s\n' "$*" >&2
  exit 2
}

kubectl() { "$DATAPOWER_KUBECTL" "$@"; }

start_local_cluster() {
  local choice
  choice=$(hack/real-pods.sh)
  if [ "$choice" = kind ] && [ "$tests" = sdk ]; then refuse "$sdk_needs_node"; fi
  state=$PWD/.e2e/${E2E_ONLY:-all}
  KUBECONFIG=$state/kubeconfig
  "start_$choice"
  LOAD_IMAGE=$(LOAD_IMAGE='' image_loader)
}

start_node() {
  step "a cluster with a real node"
  make need-node
  stop_now_and_at_exit bin/cluster down --dir "$state"
  bin/cluster up --real-node --dir "$state"
  DATAPOWER_KUBECTL=${DATAPOWER_CLUSTER_BIN:-$PWD/.cluster/node-bin}/kubectl
}

start_kind() {
  step "a cluster with kind"
  # Each clone has its own name, so that a run never deletes the cluster of another clone.
  local name
  name=datapower-e2e-$(cksum <<<"$state" | cut -d' ' -f1)
  DATAPOWER_KUBECTL=${users_kubectl:-$PWD/bin/conformance/kubectl}
  make "$PWD/bin/kind"
  [ -n "$users_kubectl" ] || make "$DATAPOWER_KUBECTL"
  mkdir -p "$state"
  stop_now_and_at_exit bin/kind delete cluster --name "$name"
  bin/kind create cluster --name "$name" --wait 5m
}

# stop_now_and_at_exit COMMAND... removes the cluster of an earlier run, and later the cluster of this run.
stop_now_and_at_exit() {
  stop_command=("$@")
  "${stop_command[@]}" >/dev/null
  trap stop_local_cluster EXIT
}

stop_local_cluster() {
  if [ -n "${E2E_KEEP:-}" ]; then
    step "The cluster keeps running: export KUBECONFIG=$KUBECONFIG. Stop it with ${stop_command[*]}"
  else
    "${stop_command[@]}"
  fi
}

use_existing_cluster() {
  DATAPOWER_KUBECTL=$users_kubectl
  [ -n "$DATAPOWER_KUBECTL" ] || refuse "kubectl is not on the PATH. Install it."
  kubectl config current-context >/dev/null 2>&1 ||
    refuse "$KUBECONFIG does not exist or has no current context. Set KUBECONFIG, or run 'kind create cluster'."
  kubectl get --raw /readyz --request-timeout=20s >/dev/null ||
    refuse "The cluster of $KUBECONFIG does not respond. Set KUBECONFIG, or create a cluster with 'kind create cluster'."
  # KUBECONFIG may be a list of files, and the user may switch its context during the run. So the checks and the tests
  # use a copy of the current context.
  local original=$KUBECONFIG
  pinned=$(mktemp)
  trap 'rm -f "$pinned"' EXIT
  kubectl config view --minify --flatten >"$pinned"
  KUBECONFIG=$pinned
  kubectl config set-context --current --namespace=default >/dev/null
  need_empty_cluster
  LOAD_IMAGE=$(KUBECONFIG=$original image_loader)
  step "the cluster $(kubectl config current-context)"
}

# foreign_objects prints all namespaces except those of the system, and the CRDs that the tests would delete.
foreign_objects() {
  local namespaces crds
  namespaces=$(kubectl get namespaces --output=name) || return
  crds=$(kubectl get customresourcedefinitions --output=name) || return
  grep -vE '/(default|kube-.*|local-path-storage)$' <<<"$namespaces" || true
  grep -E '\.(datapower\.ibm\.com|operators\.coreos\.com|openshift\.io)$' <<<"$crds" || true
  [[ $tests != *traefik* ]] || grep -E '\.gateway\.networking\.k8s\.io$' <<<"$crds" || true
}

# The tests delete the CRDs of the operator, OLM, OpenShift and Gateway API, and with them all resources of these kinds.
# They also delete namespaces with common names, and give the simulator the names of IBM's images.
need_empty_cluster() {
  local used
  used=$(foreign_objects)
  [ -z "$used" ] || refuse "The cluster $(kubectl config current-context) is in use. The end-to-end tests delete" \
    "namespaces and CRDs, so they need an empty cluster. Create one, for example with 'kind create cluster'." \
    "This cluster has:"$'\n'"$used"
}

need_prerequisites() {
  local kinds classes
  kinds=$(kubectl api-resources --api-group=admissionregistration.k8s.io --output=name)
  [[ $kinds == *mutatingadmissionpolicies* ]] || refuse "The cluster does not serve MutatingAdmissionPolicy." \
    "Use Kubernetes 1.36 or later, or enable the feature gate and admissionregistration.k8s.io/v1beta1 in 1.34 or 1.35."
  classes=$(kubectl get storageclasses)
  [[ $classes == *'(default)'* ]] || refuse "The cluster has no default StorageClass. Create one."
  hack/need.sh redis-server redis-server
  command -v redis-server >/dev/null || refuse "The simulator's image needs redis-server for peering. Install it."
}

build_operator() { bin/image --arch="$(go env GOARCH)" "$@"; }

# unpack_previous RELEASE unpacks the release from which a test upgrades, and exports its folder as E2E_PREVIOUS.
# A file names the release, because the newest tag is the commit under test while a release is being made.
unpack_previous() {
  local previous
  previous=$(release_commit "$1")
  export E2E_PREVIOUS=
  if ! git cat-file -e "$previous^{commit}" 2>/dev/null; then
    say "This checkout lacks $previous, so the upgrade is not tested. Run git fetch --unshallow." >&2
    [ -z "${CI:-}" ] || exit 1
    return
  fi
  rm -rf "$out/previous"
  mkdir -p "$out/previous"
  git archive "$previous" | tar -x -C "$out/previous"
  E2E_PREVIOUS=$out/previous
}

# build_previous builds the release from which the test upgrades.
build_previous() {
  unpack_previous "${E2E_UPGRADE_FROM:-newest}"
  [ -n "$E2E_PREVIOUS" ] || return 0
  build_operator --repository="$out/previous" --output="$out/previous.tar" --version=previous
  if [ ! -d "$out/previous/internal/gatewayconfig" ]; then
    # These are the images that the samples of a release without revisions select.
    LAYOUT=2018 test/gateway/image/build.sh "$out/simulator-2018.tar" \
      cp.icr.io/cp/datapower/datapower-{nonprod:10.6.0.10sr1,deved:10.6.5.0}
  fi
  export E2E_PREVIOUS_IMAGE=datapower-operator:previous
}

# build_simulator empties the folder of the archives, and builds the simulator's image there.
build_simulator() {
  step "images"
  rm -rf "$out"
  mkdir -p "$out"
  test/gateway/image/build.sh "$out/simulator.tar"
}

# build_images builds the images of the simulator and the operator.
build_images() {
  build_simulator
  local version
  version=$(VERSION='' project_version) # The manifests name this version.
  build_operator --repository=. --output="$out/operator.tar" --version="$version"
  export E2E_IMAGE=datapower-operator:$version
}

load_images() {
  local archive
  for archive in "$out"/*.tar; do
    $LOAD_IMAGE "$archive"
  done
}

# run_tests FOLDER runs a package of test/e2e. The tests stay in the terminal's process group, unlike those of other
# rows, because LOAD_IMAGE or the user's kubeconfig may prompt for a password.
run_tests() {
  GOGC=400 bin/gotestsum --format=standard-verbose --jsonfile="$(mktemp)" --post-run-command=hack/test-verdict.sh -- \
    -tags=e2e -count=1 -vet=off -parallel=8 -timeout=60m "./test/e2e/$1"
}

test_traefik() {
  local programs
  if ! programs=$(hack/download.sh traefik); then
    if [ -n "${CI:-}${E2E_ONLY:-}" ]; then fail "The test traefik needs Traefik from conda-forge. Install micromamba."; fi
    say "NOT RUN: the test traefik needs Traefik from conda-forge. Install micromamba."
    return
  fi
  build_images
  test/e2e/weekly/traefik/image.sh "$programs/traefik" "$out/traefik.tar"
  load_images
  step "requests through Traefik"
  run_tests weekly/traefik
}

test_extra-containers() {
  build_images
  load_images
  step "a log shipper, a mounted key and a sidecar that crashes"
  run_tests weekly/extra-containers
}

test_migrate() {
  build_images
  load_images
  step "the move from IBM's operator"
  run_tests weekly/migrate
}

test_soak() {
  build_images
  load_images
  step "changes that soak under load"
  run_tests weekly/soak
}

prepare_journey() {
  build_images
  build_previous
  load_images
}

test_ci() {
  prepare_journey
  step "installation, upgrade, a gated change and removal"
  run_tests ci
}

test_manifests() {
  prepare_journey
  step "installation by manifests and Helm"
  run_tests weekly/manifests
}

test_conformance() {
  build_images
  LAYOUT=no-tar test/gateway/image/build.sh "$out/simulator-no-tar.tar" localhost/simulator:no-tar
  load_images
  step "make conformance with the variants of the simulator"
  run_tests weekly/conformance
}

prepare_olm() {
  step "the Operator Lifecycle Manager"
  tools/olm/images.sh
  test/gateway/image/build.sh dist/olm/simulator.tar
}

test_olm() {
  prepare_olm
  unpack_previous newest
  step "installation by OLM"
  run_tests weekly/olm
}

test_sdk() {
  [ -S "${KUBECONFIG%/*}/run/node/containerd.sock" ] || refuse "$sdk_needs_node"
  hack/need.sh buildah buildah
  test/e2e/weekly/sdk/unpack-docker.sh bin/debian-docker
  prepare_olm
  make "$PWD/bin/controller-gen" "$PWD/bin/crd-ref-docs"
  go mod download # The builds in the test download nothing.
  go -C tools list -deps ./bundle >/dev/null
  go -C tools build -ldflags '-s -w' -o ../bin/ ./image/registry
  step "the Dockerfiles and the make targets of operator-sdk"
  run_tests weekly/sdk
}

test_release() {
  step "make release"
  make release
  build_simulator
  load_images
  step "installation from the files of the release"
  E2E_VERSION=$(project_version)
  export E2E_VERSION
  run_tests weekly/release
}

case ${E2E_ONLY:-} in
  '') tests="${E2E_FULL:+traefik conformance} manifests olm" ;;
  ci | manifests | olm | sdk | extra-containers | traefik | migrate | soak | conformance | release) tests=$E2E_ONLY ;;
  *) refuse "E2E_ONLY is '$E2E_ONLY'." \
    "Set it to ci, manifests, olm, sdk, extra-containers, traefik, migrate, soak, conformance or release, or leave it out." ;;
esac
if [ -n "${E2E_UPGRADE_FROM:-}" ] && ! git cat-file -e "$(release_commit "$E2E_UPGRADE_FROM")^{commit}" 2>/dev/null; then
  refuse "E2E_UPGRADE_FROM is '$E2E_UPGRADE_FROM', which this checkout lacks. Set it to a version in test/releases.txt," \
    "to older, or to a commit. In a shallow clone, run git fetch --unshallow."
fi
case $mode in
  local) start_local_cluster ;;
  existing) use_existing_cluster ;;
  *) refuse "CLUSTER is '$mode'. Set it to local or existing." ;;
esac
export DATAPOWER_BIN=$PWD/bin DATAPOWER_KUBECTL LOAD_IMAGE E2E=1

need_prerequisites
for test in $tests; do
  "test_$test"
  left=$(foreign_objects)
  [ -z "$left" ] || fail "The test $test passed, but did not remove these objects:"$'\n'"$left"
done
step "done"
