#!/usr/bin/env bash
# package.sh VERSION FOLDER [OS/ARCH...]: builds the plugin's archives for krew, which are reproducible, and their
# manifest.
set -euo pipefail
version=${1:?the version, such as 0.1.0} out=${2:?the folder for the archives}
shift 2
if [ $# -eq 0 ]; then
  set -- linux/amd64 linux/arm64 darwin/amd64 darwin/arm64 windows/amd64
fi
cd "$(dirname "$0")/../.."
. hack/packaging.sh
mkdir -p "$out"
out=$(cd "$out" && pwd)
url=${KREW_URL:-https://github.com/datapower-operator/datapower-operator/releases/download/v$version}
ldflags="-s -w -X github.com/datapower-operator/datapower-operator/internal/program/version.linked=$version"
work=$(mktemp -d)
trap 'rm -rf "$work"' EXIT
sed "s/@VERSION@/$version/" hack/krew/datapower.yaml > "$out/datapower.yaml"
for platform in "$@"; do
  os=${platform%/*} arch=${platform#*/} program=kubectl-datapower
  [ "$os" != windows ] || program=$program.exe
  tree=$work/$os-$arch
  mkdir -p "$tree"
  CGO_ENABLED=0 GOOS=$os GOARCH=$arch go build -trimpath -ldflags "$ldflags" -o "$tree/$program" ./cmd/kubectl-datapower
  cp LICENSE "$tree/"
  go run ./hack/internal/notices -os="$os" -arch="$arch" ./cmd/kubectl-datapower >"$tree/THIRD_PARTY_LICENSES"
  archive=kubectl-datapower-$os-$arch.tar.gz
  go run ./hack/internal/archive "$tree" >"$out/$archive"
  checksum=$(checksums <"$out/$archive")
  cat >> "$out/datapower.yaml" <<END
    - selector:
        matchLabels: {os: $os, arch: $arch}
      uri: $url/$archive
      sha256: ${checksum%% *}
      bin: $program
END
done
