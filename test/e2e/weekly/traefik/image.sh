#!/usr/bin/env bash
# image.sh PROGRAM ARCHIVE: builds the image localhost/traefik:1 from conda-forge's build of Traefik.
set -euo pipefail
# The program needs no library, but it does need the system's dynamic loader.
loader=$(ldd "$BASH" | grep -o '/[^ ]*/ld-linux[^ ]*')
stage=$(mktemp -d)
trap 'rm -rf "$stage"' EXIT
ln -s "$(realpath "$1")" "$stage/traefik"
install -D "$loader" "$stage$loader"
"$(dirname "$0")/../../../../bin/image" --repository="$stage" --output="$2" --arch="$(go env GOARCH)" \
  --name=localhost/traefik --version=1 --programs= --files=.:
