#!/bin/bash
# Runs a command in an unpacked image as the image's user, in the current network and in temporary namespaces.
# Usage: container.sh ROOT USER:GROUP COMMAND...
set -eu
root="$1" user="$2"
shift 2
# The root must be a mount point, because the JVM looks up the file system of its root directory.
mount --bind "$root" "$root"
mount -t proc proc "$root/proc"
mount --rbind /dev "$root/dev"
exec chroot --userspec="$user" "$root" "$@"
