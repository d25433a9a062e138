#!/bin/sh
# archive-cache.sh DIRECTORY: creates the cache for commands that an archive of DIRECTORY includes. A cache records the paths
# of its jars, so training runs at a fixed path, in a private mount namespace. Otherwise the archive would reveal where it
# was built.
# shellcheck disable=SC2016
unshare --map-root-user --mount sh -c 'mount --bind "$0" /mnt && cd /mnt && exec ./praetor --make-cache commands' "$1" 2>/dev/null && exit
echo "praetor: cannot train in a mount namespace, so the archive's startup cache will contain the path $1" >&2
exec "$1/praetor" --make-cache commands
