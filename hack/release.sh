#!/usr/bin/env bash
# release.sh VERSION: makes the artefacts of a release in dist/release/. Environment variables:
#   REGISTRY   where the images will be. Chart, bundle and manifests name them there by digest
#   IMAGE_ARCH architectures of the images (default: amd64,arm64)
set -euo pipefail
version=${1:?the version, such as 0.1.0} registry=${REGISTRY:-ghcr.io/datapower-operator}
cd "$(dirname "$0")/.."
. hack/packaging.sh
out=dist/release work=dist/release.work
rm -rf "$out" "$work"
mkdir -p "$out" "$work"
trap 'rm -rf "$work"' EXIT
image=$(REGISTRY=$registry hack/images.sh "$version" "$out")

cp -R config/chart "$work/"
sed "s|^  repository: .*|  repository: ${image%@*}|; s|^  digest: .*|  digest: ${image#*@}|" \
  config/chart/values.yaml >"$work/chart/values.yaml"
sed "s|\(/operator-version:\) .*|\1 $version|" config/chart/manifests/crds.yaml >"$work/chart/manifests/crds.yaml"
bin/helm package "$work/chart" --version="$version" --app-version="$version" --destination="$out"

sed "s|image: datapower-operator:.*|image: $image|" config/chart/manifests/operator.yaml >"$out/datapower-operator.yaml"
cp "$work/chart/manifests/crds.yaml" "$out/datapower-operator-crds.yaml"

hack/krew/package.sh "$version" "$out"

(cd "$out" && checksums -- * >SHA256SUMS)
ls -l "$out"
