#!/usr/bin/env bash
# manifests.sh [--without-namespace]: prints the operator's manifests from config/default. Use the flag for a removal,
# because the namespace may have the user's chart values, gateways and volumes. Environment variables:
#   NAMESPACE        of the operator (default datapower-system)
#   WATCH_NAMESPACE  watched namespaces, separated by commas; empty means all
#   IMAGE            of the operator (default: that of config/default)
#   BUILT_VERSION    replaces the version in the default image, unless config/default names another image
# KUBECTL names the kubectl to build with.
set -euo pipefail
root=$(cd "$(dirname "$0")/.." && pwd)
namespace=${NAMESPACE:-datapower-system}
watched=${WATCH_NAMESPACE:-}
label='^[a-z0-9]([-a-z0-9]{0,61}[a-z0-9])?$'
reference='^[][A-Za-z0-9._:/@-]*[A-Za-z0-9_.-]$'
unedited='^datapower-operator:[0-9.]+$'

refuse() {
  printf '%s\n' "$*" >&2
  exit 2
}

[[ $* =~ ^(--without-namespace)?$ ]] || refuse "usage: $0 [--without-namespace]"
[[ $namespace =~ $label ]] || refuse "NAMESPACE is '$namespace'. Use at most 63 lower-case letters, digits and hyphens."
tr ',' '\n' <<<"$watched" | while read -r name; do
  [[ -z $name || $name =~ $label ]] || refuse "WATCH_NAMESPACE has '$name'. Use names of namespaces, with commas between."
done
if [ -n "${IMAGE:-}" ] && [[ ! $IMAGE =~ $reference || $IMAGE == *//* || $IMAGE == /* ]]; then
  refuse "The image is '$IMAGE'. Use a name such as registry.example.com/team/datapower-operator:v1."
fi

binding() { # for the permissions in one watched namespace
  cat <<YAML
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata:
  name: $namespace.datapower-operator-watched
  namespace: $1
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: $namespace.datapower-operator-watched}
subjects: [{kind: ServiceAccount, name: datapower-operator, namespace: $namespace}]
YAML
}

mkdir -p "$root/dist"
overlay=$(mktemp -d "$root/dist/manifests.XXXXXX")
trap 'rm -rf "$overlay"' EXIT
# The namespace is also a part of other names. It is replaced first, so that the user's own names stay as they are.
"${KUBECTL:-kubectl}" kustomize "$root/config/default" | sed "s/datapower-system/$namespace/g" >"$overlay/objects.yaml"
configured=$(awk -f "$root/hack/operator-image.awk" "$overlay/objects.yaml")
if [[ -z ${IMAGE:-} && -n ${BUILT_VERSION:-} && $configured =~ $unedited ]]; then
  IMAGE=datapower-operator:$BUILT_VERSION
fi
repository=$(sed -e 's/@.*//' -e 's|:[^:/]*$||' <<<"$configured")
{
  echo 'apiVersion: kustomize.config.k8s.io/v1beta1'
  echo 'kind: Kustomization'
  echo 'resources: [objects.yaml]'
  if [ -n "${IMAGE:-}" ]; then
    case ${IMAGE##*/} in
      *@*) echo "images: [{name: \"$repository\", newName: \"${IMAGE%@*}\", digest: \"${IMAGE#*@}\"}]" ;;
      *:*) echo "images: [{name: \"$repository\", newName: \"${IMAGE%:*}\", newTag: \"${IMAGE##*:}\"}]" ;;
      *) echo "images: [{name: \"$repository\", newName: \"$IMAGE\", newTag: latest}]" ;;
    esac
  fi
  echo 'patches:'
  if [ "${1:-}" = --without-namespace ]; then
    cat <<YAML
  - target: {kind: Namespace}
    patch: '{\$patch: delete, apiVersion: v1, kind: Namespace, metadata: {name: any}}'
YAML
  fi
  if [ -n "$watched" ]; then
    cat <<YAML
  - patch: |
      \$patch: delete
      apiVersion: rbac.authorization.k8s.io/v1
      kind: ClusterRoleBinding
      metadata: {name: $namespace.datapower-operator-watched}
  - patch: |
      apiVersion: apps/v1
      kind: Deployment
      metadata: {name: datapower-operator, namespace: $namespace}
      spec:
        template:
          spec:
            containers:
              - {name: helm-operator, env: [{name: WATCH_NAMESPACE, value: "$watched"}]}
              - {name: sidecar, env: [{name: WATCH_NAMESPACE, value: "$watched"}]}
YAML
  fi
} >"$overlay/kustomization.yaml"
tr ',' '\n' <<<"$watched" | while read -r name; do
  [ -z "$name" ] || binding "$name"
done >>"$overlay/objects.yaml"

"${KUBECTL:-kubectl}" kustomize "$overlay"
