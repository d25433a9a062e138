#!/bin/sh
# enter.sh ROOT SCRIPT: runs SCRIPT with the directory ROOT as its root file system. Run it in new namespaces.
set -eu
ip link set lo up
mount -t proc proc "$1/proc"
mount --bind /dev "$1/dev"
cp "$2" "$1/script.sh"
exec chroot "$1" /bin/sh /script.sh
