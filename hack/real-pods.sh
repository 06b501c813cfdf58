#!/usr/bin/env bash
# Prints what can run real pods on this machine: "node" for the real node of bin/cluster, or else "kind". Without either,
# the script fails with advice. It compiles and installs nothing, so it answers within ten seconds.
set -euo pipefail
cd "$(dirname "$0")/.."

# why_no_node prints the first requirement of the real node that this machine lacks. See node.Check in test/cluster.
why_no_node() {
  local socket=$PWD/.e2e/conformance/run/node/containerd.sock
  if [ "$(id -u)" != 0 ]; then
    echo "needs root"
  elif ! grep -qw memory <<<"$(mount -t cgroup)"; then
    echo "needs cgroup v1, but this machine has only cgroup v2"
  elif ! command -v apt-get >/dev/null && ! command -v containerd >/dev/null; then
    echo "needs containerd, runc and the CNI plugins, which are installed automatically only on Debian"
  elif ! unshare --mount --net --pid --fork true 2>/dev/null; then
    echo "needs the right to create namespaces, which an unprivileged container lacks"
  elif [ ${#socket} -gt 107 ]; then
    echo "needs a clone with a shorter path, because the path of a socket has at most 107 bytes"
  fi
}

why_no_kind() {
  if ! command -v docker >/dev/null; then
    echo "needs Docker. On Debian, run: apt-get install docker.io"
  elif ! timeout --kill-after=1 7 docker info >/dev/null 2>&1; then
    echo "needs Docker, but 'docker info' fails. Start Docker, and make sure that your user may use it"
  fi
}

if [ "$(uname -s)" != Linux ]; then
  echo "The tests in real pods need Linux, because the simulator's image consists of this machine's programs." >&2
  exit 1
fi
no_node=$(why_no_node)
if [ -z "$no_node" ]; then
  echo node
  exit
fi
no_kind=$(why_no_kind)
if [ -z "$no_kind" ]; then
  echo kind
  exit
fi
printf '%s\n' "This machine cannot run real pods." "- The real node $no_node." "- kind $no_kind" \
  "With an empty cluster of your own, run: make e2e CLUSTER=existing" >&2
exit 1
