#!/usr/bin/env bash
# End-to-end tests in real pods on a real node: the installation by manifests and Helm, then by OLM. Needs root and
# Debian, and installs packages. Builds stay in dist/; a cluster's state is in .e2e while it runs.
#   E2E_ONLY=manifests|olm   only one of the two; they can run side by side
#   E2E_FULL=1               also the slow steps
#   E2E_KEEP=1               keep the cluster of the last test
set -euo pipefail
root=$(cd "$(dirname "$0")/.." && pwd)
cd "$root"
state=$root/.e2e/${E2E_ONLY:-all}
out=$root/dist/e2e
arch=$(go env GOARCH)
begin=$SECONDS

case ${E2E_ONLY:-olm} in
  manifests | olm) ;;
  *) echo "E2E_ONLY is '$E2E_ONLY': set it to manifests or olm, or leave it out for both" >&2 && exit 2 ;;
esac

say() { printf '\n[%4ds] %s\n' "$((SECONDS - begin))" "$*"; }

if [ "$(id -u)" != 0 ]; then
  if [ -n "${CI:-}" ]; then
    echo "the end-to-end tests need root: a node has namespaces, mounts and cgroups of its own" >&2
    exit 1
  fi
  echo "NOT RUN: the end-to-end tests need root (a node has namespaces, mounts and cgroups of its own): sudo make e2e"
  exit 0
fi

say "programs of the node"
make need-node
bin/cluster build --real-node

cluster() { bin/cluster "$@" --dir "$state"; }
stop() {
  if [ -n "${E2E_KEEP:-}" ]; then
    say "the cluster stays: export KUBECONFIG=$state/kubeconfig; stop it with bin/cluster down --dir $state"
  else
    cluster down
  fi
}
trap stop EXIT
cluster down >/dev/null

export DATAPOWER_BIN=$root/bin E2E=1 KUBECONFIG=$state/kubeconfig

if [ "${E2E_ONLY:-manifests}" = manifests ]; then
  say "images"
  rm -rf "$out"
  mkdir -p "$out"
  test/gateway/image/build.sh "$out/simulator.tar"
  image() { bin/image --arch="$arch" "$@"; } # builds are reproducible
  image --repository=. --output="$out/operator.tar" --version=0.1.0
  export E2E_IMAGE=datapower-operator:0.1.0

  # The previous version: the last release, before the first one a commit that test/e2e/previous names.
  previous=$(git describe --tags --match 'v[0-9]*' --abbrev=0 2>/dev/null || cat test/e2e/previous)
  if git cat-file -e "$previous^{commit}" 2>/dev/null; then
    mkdir -p "$out/previous"
    git archive "$previous" | tar -x -C "$out/previous"
    image --repository="$out/previous" --output="$out/previous.tar" --version=previous
    # The images that its samples select.
    LAYOUT=2018 test/gateway/image/build.sh "$out/simulator-2018.tar" cp.icr.io/cp/datapower/datapower-{nonprod:10.6.0.10sr1,deved:10.6.5.0}
    export E2E_PREVIOUS=$out/previous E2E_PREVIOUS_IMAGE=datapower-operator:previous
  else
    echo "this checkout lacks $previous, so the upgrade is not tested: run git fetch --unshallow" >&2
    [ -z "${CI:-}" ] || exit 1
  fi

  say "installation by manifests"
  archives=()
  for archive in "$out"/*.tar; do archives+=(--image "$archive"); done
  cluster up --real-node "${archives[@]}"
  bin/testrun e2e ./test/e2e/gateways ./test/e2e/manifests -timeout=60m
fi

if [ "${E2E_ONLY:-olm}" = olm ]; then
  say "the Operator Lifecycle Manager"
  tools/olm/images.sh
  test/gateway/image/build.sh dist/olm/simulator.tar
  cluster down
  cluster up --real-node
  say "installation by OLM"
  bin/testrun e2e ./test/e2e/olm
fi
say "done"
