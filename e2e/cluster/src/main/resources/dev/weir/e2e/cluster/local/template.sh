#!/bin/bash
# Imports images into a containerd root directory, in mount and PID namespaces that end with this script.
# Usage: template.sh FOLDER ARCHIVE. FOLDER contains containerd.toml and receives the directory containerd.
set -eu
folder="$1" archive="$2"
mount -t tmpfs tmpfs /run
containerd --config "$folder/containerd.toml" >"$folder/containerd.log" 2>&1 &
containerd=$!
until ctr version >/dev/null 2>&1; do
  kill -0 "$containerd" 2>/dev/null || { tail -5 "$folder/containerd.log"; exit 1; }
  sleep 0.05
done
ctr --namespace k8s.io images import --snapshotter overlayfs "$archive"
kill "$containerd"
wait "$containerd" || true
