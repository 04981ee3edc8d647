#!/bin/bash
# Like container.sh, but in a private network with an object store.
# Usage: isolated.sh MINIO ROOT USER:GROUP COMMAND...
set -eu
minio="$1"
shift
ip link set lo up
store="$(mktemp -d)"
trap 'rm -rf "$store"' EXIT
mkdir "$store/weir"
MINIO_ROOT_USER=training MINIO_ROOT_PASSWORD=only-for-training MINIO_BROWSER=off \
  "$minio" server "$store" --quiet --address 127.0.0.1:9000 &
until (: </dev/tcp/127.0.0.1/9000) 2>/dev/null; do sleep 0.1; done
bash "$(dirname "$0")/container.sh" "$@"
