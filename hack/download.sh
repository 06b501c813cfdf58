#!/usr/bin/env bash
# download.sh NAME [LINK]: installs pinned programs from conda-forge into the user's cache folder, once. It prints their
# folder, or makes LINK point to the program of the same name. It fails when they cannot be had: the caller then compiles.
set -euo pipefail
name=${1:?usage: download.sh NAME [LINK]}

# Programs in Go need no other package. Without this option, kubernetes-server would also install kubernetes-node.
options=--no-deps
case $name in
  kubernetes-1.34) packages='kubernetes-server=1.34.3 kubernetes-client=1.34.3' ;;
  kubernetes-1.30) packages='kubernetes-server=1.30.3 kubernetes-client=1.30.3' ;;
  kubernetes-node-1.34) packages=kubernetes-node=1.34.3 ;;
  kubernetes-node-1.30) packages=kubernetes-node=1.30.3 ;;
  helm-3) packages=kubernetes-helm=3.19.0 ;;
  helm-4) packages=kubernetes-helm=4.2.0 ;;
  shellcheck) packages=shellcheck=0.11.0 options= ;;
  argocd) packages=argocd-cli=3.4.3 ;;
  kustomize) packages=kustomize=5.8.1 ;;
  traefik) packages=traefik=3.7.1 ;;
  vault) packages=vault=2.0.1 ;;
  opentofu) packages='terraform-provider-kubernetes=3.1.0 opentofu=1.11.5' ;;
  *)
    echo "hack/download.sh pins no version of $name" >&2
    exit 2
    ;;
esac

cache=${XDG_CACHE_HOME:-$HOME/.cache}/datapower-operator
prefix=$cache/$name-${packages##*=}-$(uname -m)

if [ ! -d "$prefix" ]; then
  if ! client=$(type -P micromamba || type -P mamba || type -P conda); then
    echo "Faster: with micromamba, mamba or conda on the PATH, $name is downloaded in seconds." >&2
    exit 1
  fi
  mkdir -p "$cache"
  # The folder gets its name when it is complete, so an interrupted download is not taken for a finished one.
  work=$(mktemp -d "$cache/download.XXXXXX")
  trap 'rm -rf "$work"' EXIT
  # shellcheck disable=SC2086 # lists of words
  if ! "$client" create --yes --quiet --prefix "$work/prefix" --override-channels --channel conda-forge $options $packages \
    >"$work/log" 2>&1; then
    echo "${client##*/} could not install $packages:" >&2
    tail -n 5 "$work/log" >&2
    exit 1
  fi
  [ -d "$prefix" ] || mv "$work/prefix" "$prefix"
  echo "downloaded $packages into $prefix" >&2
fi

if [ $# -lt 2 ]; then
  echo "$prefix/bin"
  exit
fi
mkdir -p "$(dirname "$2")"
ln -sf "$prefix/bin/${2##*/}" "$2"
touch -c "$2" # make reads the time of the link's target
