#!/bin/bash
# The init process of a node, in the node's own network, mount and PID namespaces. Killing it kills everything on the node.
# Usage: node.sh NODE_FOLDER KUBECONFIG NAME ADDRESS
set -eu
node="$1" kubeconfig="$2" name="$3" address="$4"

# Mounts propagate between containers and the kubelet, but not to the host. /var/lib and /var/log are the node's disk, which
# is a directory in the cluster's state.
mount --make-rshared /
mount -t tmpfs tmpfs /run
mount --bind "$node/lib" /var/lib
mount --bind "$node/log" /var/log
mkdir -p /run/netns /run/lock

supervise() { # supervise NAME COMMAND...: runs a node service and restarts it when it exits
  local service="$1"
  shift
  while :; do
    "$@" >>"/var/log/$service.log" 2>&1 || true
    echo "$service exited; restarting it" >>"/var/log/$service.log"
    sleep 1
  done
}

supervise containerd containerd --config "$node/containerd.toml" &
until ctr version >/dev/null 2>&1; do sleep 0.05; done

supervise kubelet kubelet --config "$node/kubelet.yaml" --kubeconfig "$kubeconfig" --hostname-override "$name" \
  --node-ip "$address" &
supervise kube-proxy kube-proxy --config "$node/kube-proxy.yaml" &
wait
