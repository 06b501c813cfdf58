# shellcheck shell=bash
# Functions for the scripts that build images and archives. Source this file in the repository's root.

# checksums [FILE...] prints SHA-256 checksums. macOS has shasum in place of sha256sum.
# shellcheck disable=SC2120 # Without a file, the programs read standard input.
checksums() {
  if command -v sha256sum >/dev/null; then sha256sum "$@"; else shasum -a 256 "$@"; fi
}

# bundled_image and bundled_version print what bundle/ installs.
bundled_image() { sed -n 's/^    containerImage: //p' bundle/manifests/*.clusterserviceversion.yaml; }
bundled_version() { sed -n 's/^  version: //p' bundle/manifests/*.clusterserviceversion.yaml; }

# index_catalogue FOLDER validates the catalogue in FOLDER/configs, and writes the cache that OLM needs to FOLDER/cache.
index_catalogue() {
  bin/olm/opm validate "$1/configs"
  bin/olm/opm serve "$1/configs" --cache-dir="$1/cache" --cache-only 2>/dev/null
}
