#!/bin/sh
# deploy.sh [FOLDER] [flags of kubectl]: deploys the project shop, or the overlay in FOLDER.
# The steps are: lint, plan, apply, wait for the rollout, and delete the project's old ConfigMaps.
#
# A service takes only the project and the folder from which it was deployed, so that dev cannot replace production.
# The ConfigMap SERVICE-deploy-record has the folder, this script's path in its Git repository, and the last commit.
# The check cannot distinguish two projects without Git, before the first success, or if their scripts have the same
# path in two repositories.
#
# The script refuses an outage, such as a closed port. To deploy an intended outage, set ALLOW_OUTAGE=true for one run.
set -eu
unset CDPATH KUBECTL_EXTERNAL_DIFF # Another diff program may exit with 0 despite a difference.

# Set this to true if a ConfigMap is too large for a plain apply.
server_side=false
timeout=30m
# kustomization.yaml gives each ConfigMap of the project the label datapower.ibm.com/import with this value.
project="shop"
# Kustomize appends this hash of the content to the name of a generated ConfigMap.
name_hash='-[245-9bcdfghkmt]\{10\}'

fail() {
  printf 'Error: %s\n' "$*" >&2
  exit 1
}

absolute_path() (cd -- "$1" && pwd -P)

# relative_path FROM TO: prints the path from one folder to another.
relative_path() (
  target=$(absolute_path "$2")
  common=$(absolute_path "$1")
  common=${common%/}
  path=.
  until [ "$target" = "$common" ] || [ "$target" != "${target#"$common"/}" ]; do
    common=${common%/*}
    path=$path/..
  done
  path=$path${target#"$common"}
  printf '%s\n' "${path#./}"
)

# quote WORD...: prints the words for a command that can be pasted. It hides the value of --token.
quote() (
  for word; do
    case $word in
      '' | *[!A-Za-z0-9_./:=@-]*) printf " '%s'" "$(printf %s "$word" | sed "s/'/'\\\\''/g")" ;;
      *) printf ' %s' "$word" ;;
    esac
  done | sed 's/--token[= ][^ ]*/--token=TOKEN/'
)

# quote_script SCRIPT WORD...: prints the quoted call of a script, with sh in front if the script is not executable.
quote_script() {
  [ -x "$1" ] || printf ' sh'
  case $1 in
    */*) quote "$@" ;;
    *) printf ' ./%s' "$(quote "$@" | cut -c2-)" ;;
  esac
}

# json_field KEY VALUE: prints one field of a JSON object.
json_field() {
  printf '"%s": "%s"' "$1" "$(printf %s "$2" | sed 's/[\\"]/\\&/g')"
}

# list_objects FOLDER [flags of kubectl]: prints KIND/NAMESPACE/NAME/PROJECT for each object that FOLDER builds.
# The last flag of a name wins, so --dry-run is the last flag. A flag without its value takes --output, and so fails.
list_objects() {
  kubectl create --kustomize "$@" --output \
    'jsonpath={.kind}/{.metadata.namespace}/{.metadata.name}/{.metadata.labels.datapower\.ibm\.com/import}{"\n"}' \
    --validate=false --dry-run=client
}

# has_project OBJECTS: succeeds if the output of list_objects has a ConfigMap of this project.
has_project() {
  printf '%s\n' "$1" | grep -q "^ConfigMap/.*/$project\$"
}

# Sets service and namespace from the DataPowerService that the folder builds.
find_service() {
  objects=$(list_objects "$folder" "$@") ||
    fail "kubectl cannot list the objects of $folder. The usage is: $0 [FOLDER] [flags of kubectl]"
  has_project "$objects" || fail "$folder builds no ConfigMap with the label datapower.ibm.com/import=$project:" \
    "use the deploy.sh of that folder's project, or correct the variable project in $0"
  count=$(printf '%s\n' "$objects" | grep -c '^DataPowerService/' || true)
  [ "$count" = 1 ] || fail "$folder builds $count DataPowerServices: name a folder that builds exactly one"
  namespace=$(printf '%s\n' "$objects" | grep '^DataPowerService/' | cut -d/ -f2)
  service=$(printf '%s\n' "$objects" | grep '^DataPowerService/' | cut -d/ -f3)
}

read_record() {
  key=$1 && shift
  kubectl get configmap "$record" "$@" --ignore-not-found --output "jsonpath={.data.$key}"
}

# advise_recorded SCRIPT FOLDER [flags of kubectl]: says how to deploy the folder that the service takes. FOLDER is
# relative to SCRIPT.
advise_recorded() (
  home=$(dirname -- "$1")
  if [ ! -f "$1" ] || [ ! -d "$home/$2" ]; then
    echo "That folder is not in this checkout. For another cluster or namespace, pass --context or --namespace."
    return
  fi
  call=$(relative_path . "$home")/$(basename -- "$1")
  target=$(relative_path . "$home/$2")
  shift 2
  printf 'To deploy that folder, run:\n %s\n' "$(quote_script "$call" "$target" "$@")"
)

# advise_assignment WORD...: prints the command that gives the service to the folder, and its consequence.
advise_assignment() {
  printf 'To assign %s to the service, run this command and deploy again. ' "$folder"
  printf 'That deployment replaces the settings and files that the service has now:\n %s\n' "$(quote "$@")"
}

# Fails unless the service may be deployed from the folder. Sets recorded to the folder in the record, if there is one.
check_record() {
  recorded=$(read_record folder "$@")
  if [ -z "$recorded" ]; then
    check_without_record "$@"
    return
  fi
  recorded_script=$(read_record script "$@")
  assignment=$(json_field folder "$relative")
  if [ -n "$script" ] && [ -n "$recorded_script" ] && [ "$script" != "$recorded_script" ]; then
    problem="takes the folder $recorded of the project with the script $recorded_script, not $script"
    owner=$(git -C "$script_folder" rev-parse --show-toplevel)/$recorded_script
    assignment="$assignment, $(json_field script "$script")"
  elif [ "$recorded" != "$relative" ]; then
    problem="takes the folder $recorded, not $relative"
    owner=$0
  else
    return 0
  fi
  fail "$namespace/$service $problem
$(advise_recorded "$owner" "$recorded" "$@")
$(advise_assignment kubectl patch configmap "$record" --patch "{\"data\": {$assignment}}" "$@")"
}

check_without_record() {
  existing=$(kubectl get datapowerservice "$service" "$@" --ignore-not-found --output name)
  [ -n "$existing" ] || return 0
  fail "$namespace/$service exists, but has no record of its folder
$(advise_assignment kubectl create configmap "$record" "--from-literal=folder=$relative" "$@")"
}

# plan EFFECT [flags of kubectl]: fails if the change has that effect, or a worse one.
plan() {
  effect=$1 && shift
  kubectl datapower plan "$@" --kustomize "$folder" --server-side="$server_side" --fail-on "$effect"
}

# Fails with the next step after a failed plan. Further plans show which effect was the cause.
refuse_change() {
  if [ "$fail_on" = outage ] && plan blocked "$@" >/dev/null 2>&1; then
    fail "nothing is applied. If the outage is intended, run:
  ALLOW_OUTAGE=true$(quote_script "$0" "$folder" "$@")"
  elif plan refused "$@" >/dev/null 2>&1; then
    fail "nothing is applied. Correct the cause that the plan names.
If the blocked change is intended, apply it by hand. The status then shows the next step:
 $(quote kubectl apply --kustomize "$folder" --server-side="$server_side" --force-conflicts="$server_side" "$@")
 $(quote kubectl datapower status "$service" "$@")"
  fi
  fail "nothing is applied. Correct the cause that the plan names, and deploy again."
}

# Prints the path of this script in its Git repository. It prints nothing without Git, or if Git ignores the script.
path_in_git() {
  prefix=$(git -C "$script_folder" rev-parse --show-prefix 2>/dev/null) || return 0
  file=$(basename -- "$0")
  git -C "$script_folder" check-ignore --quiet -- "$file" || printf '%s\n' "$prefix$file"
}

# Prints the commit, with the suffix -dirty if there are edits that are not committed.
describe_commit() {
  head=$(git -C "$folder" rev-parse --verify HEAD 2>/dev/null) || head=unknown
  if [ "$head" = unknown ] || { is_committed "$folder" && is_committed "$script_folder"; }; then
    echo "$head"
  else
    echo "$head-dirty"
  fi
}

# is_committed FOLDER: fails for a new file in FOLDER, or for an edit of a tracked file anywhere in its repository.
is_committed() {
  git -C "$1" ls-files --error-unmatch . >/dev/null 2>&1 &&
    [ -z "$(git -C "$1" status --porcelain --untracked-files=normal .)" ] &&
    [ -z "$(git -C "$1" status --porcelain --untracked-files=no)" ]
}

# Prints NAME/VERSION for each ConfigMap of the project in the cluster. Each write changes the version.
list_versions() {
  kubectl get configmaps "$@" --selector "datapower.ibm.com/import=$project" \
    --output 'jsonpath={range .items[*]}{.metadata.name}/{.metadata.resourceVersion} {end}'
}

# Prints a line for each object that the folder builds: a tab, KIND/NAME, a tab, and the object as JSON.
print_objects() {
  kubectl create "$@" --kustomize "$folder" --validate=false --dry-run=client \
    --output 'jsonpath={"\t"}{.kind}/{.metadata.name}{"\t"}{@}{"\n"}'
}

# Removes the ConfigMaps with a hash that have had no write since before the apply from the lines of print_objects.
# The apply has found that they match the folder, and kubectl diff needs 0.1 s for each ConfigMap.
without_confirmed() (
  hashed=$(list_versions "$@" | grep -o -- "[^ ]*$name_hash/[^ ]*" || true)
  tab=$(printf '\t')
  set -- -e "$tab$tab" # No line has this text, but grep needs a pattern.
  for entry in $hashed; do
    case " $old_versions" in *" $entry "*) set -- "$@" -e "${tab}ConfigMap/${entry%/*}$tab" ;; esac
  done
  grep -vF "$@"
)

# sh ignores a failure inside of a pipe, so such a failure prints a word that kubectl diff refuses.
has_no_diff() {
  { print_objects "$@" || echo failed; } | { without_confirmed "$@" || echo failed; } | cut -f3 |
    kubectl diff "$@" --filename - --server-side="$server_side" --force-conflicts="$server_side" >/dev/null
}

# kubectl diff reads each object twice, so a status that changes in between counts as a difference.
matches_cluster() {
  has_no_diff "$@" || has_no_diff "$@"
}

read_generation() {
  kubectl get datapowerservice "$service" "$@" --output 'jsonpath={.metadata.generation}'
}

# is_older_version NAME: succeeds if the folder builds a ConfigMap whose name differs from NAME only in the hash.
is_older_version() {
  case $objects in *"ConfigMap/$namespace/$1/"*) return 1 ;; esac
  printf '%s\n' "$1" | grep -q -- "$name_hash\$" &&
    printf '%s\n' "$objects" | sed -n "s|^ConfigMap/[^/]*/\(.*\)$name_hash/.*|\1|p" | grep -qxF -- "${1%-*}"
}

# Deletes the older versions of the folder's ConfigMaps that existed before the apply, unless a service names them.
prune() {
  outdated=
  for entry in $old_versions; do
    if is_older_version "${entry%/*}"; then outdated="$outdated ${entry%/*}"; fi
  done
  [ -n "$outdated" ] || return 0
  if ! matches_cluster "$@"; then
    echo "Warning: the old ConfigMaps stay, because kubectl diff does not confirm that the cluster matches $folder." >&2
    return 0
  fi
  for name in $outdated; do
    # Another deployment can begin to use an old ConfigMap at any time, so each deletion reads the services again.
    specs=$(kubectl get datapowerservices "$@" --output 'jsonpath={.items[*].spec}')
    case $specs in *"\"$name\""*) continue ;; esac
    kubectl delete configmap "$name" "$@" --ignore-not-found
  done
}

folder=$(dirname -- "$0")
script_folder=$(absolute_path "$folder")
case ${1--} in
  -h | --help) sed -n '2,/^set /s/^# \{0,1\}//p' "$0" && exit ;;
  -*) ;;
  *) folder=$1 && shift ;;
esac
[ -d "$folder" ] || fail "'$folder' is not a folder: name the folder of the project or of an overlay"
case ${ALLOW_OUTAGE:-false} in
  false) fail_on=outage ;;
  true) fail_on=blocked ;;
  *) fail "ALLOW_OUTAGE is '$ALLOW_OUTAGE': set it to true or false" ;;
esac
relative=$(relative_path "$script_folder" "$folder")
script=$(path_in_git)
commit=$(describe_commit)

kubectl datapower lint --strict "$folder"
find_service "$@"
record=$service-deploy-record
set -- "$@" --namespace "$namespace"
if printf '%s\n' "$objects" | grep -qv -e "^[^/]*/$namespace/" -e '^[^/]*//'; then
  objects=$(list_objects "$folder" "$@") # This fails if an object names another namespace than the service.
fi
check_record "$@"
plan "$fail_on" "$@" || refuse_change "$@"

[ -n "$recorded" ] || kubectl create configmap "$record" "--from-literal=folder=$relative" "$@"
old_versions=$(list_versions "$@")
# With --openapi-patch=true, kubectl parses the cluster's schema again for each ConfigMap.
kubectl apply "$@" --kustomize "$folder" --server-side="$server_side" --force-conflicts="$server_side" \
  --openapi-patch=false
applied_generation=$(read_generation "$@")
kubectl datapower rollout status "$service" "$@" --timeout="$timeout" --ignore-site-change
# rollout status follows the newest change, so its success may be that of another deployment.
final_generation=$(read_generation "$@")
[ "$final_generation" = "$applied_generation" ] || matches_cluster "$@" ||
  fail "another change has replaced this deployment of $namespace/$service: deploy again if $folder should run there"

success=$(json_field commit "$commit")
[ -z "$script" ] || success="$success, $(json_field script "$script")"
kubectl patch configmap "$record" "$@" --type=merge --patch "{\"data\": {$success}}" >/dev/null
prune "$@"
echo "Deployed $folder to $namespace/$service. Commit: $commit"
