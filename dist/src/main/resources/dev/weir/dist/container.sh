#!/bin/bash
# Runs a program of an unpacked image as its user, in this network and in namespaces that end with it. Called as:
# container.sh ROOT USER:GROUP COMMAND...
set -eu
root="$1" user="$2"
shift 2
# A mount of its own: a JVM looks for the file system that its root is on.
mount --bind "$root" "$root"
mount -t proc proc "$root/proc"
mount --rbind /dev "$root/dev"
exec chroot --userspec="$user" "$root" "$@"
