#!/bin/sh
# The floor of bench:cluster: the least work that gives the same cluster, with no check and no way back.
# Usage: controller.sh create|add|upgrade|reset RELEASE_FOLDER SERVER AGENT...
# The hosts are addresses, and `add` joins the last one. $SSH_CONFIG logs in as root.
set -eu
operation=$1 release=$2 server=$3
shift 3
node_script=$(dirname "$0")/node.sh
nodes=$(($# + 1))

remote() { ssh -F "$SSH_CONFIG" "$@"; }

# on HOST STEP [ARGUMENT...] runs a step of node.sh.
on() {
  host=$1
  shift
  remote "$host" sh -s -- "$@" <"$node_script"
}

# each FUNCTION HOST... runs on all hosts at the same time.
each() {
  function=$1 jobs=
  shift
  for each_host; do
    "$function" "$each_host" &
    jobs="$jobs $!"
  done
  for job in $jobs; do wait "$job"; done
}

# The binary unpacks while the images arrive.
copy() {
  remote "$1" 'cat >/usr/local/bin/k3s.new && chmod +x /usr/local/bin/k3s.new' <"$release/k3s"
  on "$1" unpack &
  unpacking=$!
  images=/var/lib/rancher/k3s/agent/images
  for archive in "$release"/k3s-airgap-images-*; do
    remote "$1" "mkdir -p $images && cat >$images.new && mv $images.new $images/${archive##*/}" <"$archive"
  done
  wait "$unpacking"
}

install_agent() {
  copy "$1"
  on "$1" install agent "$server"
}

join() { on "$1" join; }

join_all() {
  each join "$@" &
  joining=$!
  on "$server" await_ingress "$nodes" "$operation"
  wait "$joining"
}

reset() { on "$1" reset; }

case $operation in
  create)
    copy "$server"
    on "$server" install server
    on "$server" start &
    starting=$!
    each install_agent "$@"
    wait "$starting"
    # An agent that finds no API waits 5 to 10 s before it asks again.
    join_all "$@"
    ;;
  add)
    shift $(($# - 1))
    install_agent "$1"
    join_all "$1"
    ;;
  upgrade)
    copy "$server"
    each copy "$@" &
    copying=$!
    on "$server" upgrade
    on "$server" await_node "$server" "${release##*/}"
    wait "$copying"
    for agent; do
      on "$agent" upgrade
      on "$server" await_node "$agent" "${release##*/}"
    done
    ;;
  reset) each reset "$server" "$@" ;;
esac
