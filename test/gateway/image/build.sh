#!/usr/bin/env bash
# build.sh ARCHIVE [NAME:TAG...]: builds the simulator's image from this machine's programs, with the layout of IBM's image
# (IBM/charts, entitled/ibm-datapower-icp4i). Without names it gets those that the chart's channels select.
#   LAYOUT=2018   the start program and user of stable/ibm-datapower-dev instead, which operators without revisions need
#   LAYOUT=no-tar has Node.js where IBM's image has it, and lacks find, getent, gzip and tar
set -euo pipefail
cd "$(dirname "$0")/../../.."
if [ "$(uname -s)" != Linux ]; then
  echo "The simulator's image is made of this machine's shell and tools: build it on Linux" >&2
  exit 2
fi
archive=$1
shift
if [ $# = 0 ]; then
  set -- localhost/simulator:{1,2} # for tests of spec.image
  while read -r version; do
    set -- "$@" cp.icr.io/cp/datapower/datapower-{nonprod,prod,deved}:"$version" "icr.io/cpopen/datapower/datapower-limited:$version"
  done < <(sed -n '/^  channels:/,/^  [a-z]/s/.*version: "\{0,1\}\([0-9a-z.]*\).*/\1/p' helm-charts/datapowerservice/values.yaml | sort -u)
fi

# IBM's scripts call those of the first line; UBI-minimal has the others.
programs=(cat cp mkdir rm
  bash chmod curl cut date env grep head id ls md5sum mktemp mv od rmdir sed sha256sum sleep sort tail timeout touch
  tr wc)
[ "${LAYOUT:-}" = no-tar ] || programs+=(find getent gzip tar)
start=opt/ibm/datapower/start.sh user=1000
if [ "${LAYOUT:-}" = 2018 ]; then
  start=start.sh user=101
  programs+=(openssl) # hashes passwords, as cryptpw does there
fi
hack/need.sh curl curl openssl openssl redis-server redis-server

mkdir -p dist
stage=$(mktemp -d dist/simulator.XXXXXX)
trap 'rm -rf "$stage"' EXIT

# add PROGRAM PATH: copies a program with its libraries.
add() {
  local source library
  source=$(type -P "$1") || { echo "The simulator's image needs $1: install it" >&2 && exit 1; }
  install -D "$source" "$stage/$2"
  for library in $(ldd "$source" | grep -o '/[^ ]*'); do
    [ -e "$stage$library" ] || install -D "$library" "$stage$library"
  done
}
for program in "${programs[@]}"; do add "$program" "bin/$program"; done
add bash bin/sh
if command -v redis-server >/dev/null; then
  add redis-server opt/simulator/bin/redis-server
else
  echo "redis-server is not installed: gateways of this image cannot peer" >&2
fi
if [ "${LAYOUT:-}" = no-tar ]; then
  hack/need.sh nodejs node
  add node opt/ibm/datapower/root/node
  # The Node.js of Debian and Ubuntu reads some of its built-in modules from these folders.
  for module in /usr/share/nodejs/{acorn,acorn-walk,cjs-module-lexer,minimatch,undici}; do
    [ ! -d "$module" ] || cp -RL --parents "$module" "$stage"
  done
fi
install -D test/gateway/image/datapower-health-check "$stage/usr/local/bin/datapower-health-check"
install -D test/gateway/image/start.sh "$stage/$start"
mkdir -p "$stage/etc"
printf 'root:x:0:0::/:/bin/sh\ndrouter:x:%s:0::/:/bin/sh\n' "$user" >"$stage/etc/passwd"
printf 'root:x:0:\ndrouter:x:%s:\n' "$user" >"$stage/etc/group"
echo 'hosts: files dns' >"$stage/etc/nsswitch.conf"

writable=(/opt/ibm/datapower/drouter{,/config,/local,/temporary} /opt/ibm/datapower/root/secure/{usrcerts,sharedcerts} /tmp)
name=$1
shift
IFS=,
bin/image --repository=. --output="$archive" --arch="$(go env GOARCH)" --programs=./test/gateway/cmd/gateway \
  --tags=sentinel --name="${name%:*}" --version="${name##*:}" --aliases="$*" \
  --files="LICENSE,$stage:" --owner="$user" --writable="${writable[*]}"
