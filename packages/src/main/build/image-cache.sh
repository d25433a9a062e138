#!/bin/sh
# image-cache.sh WORK ARCHITECTURE: makes the caches for quick starts of the image whose layers lie in WORK/system and WORK/program, and puts them into
# WORK/cache, a layer of their own. Java accepts them only for jars at the same paths, so they are made in the image's own file system, in namespaces that
# need no root. Where the machine does not allow those or is of another architecture, the image does without.
work=$1
case $(uname -m):$2 in
    x86_64:amd64 | aarch64:arm64) ;;
    *) exit 0 ;;
esac

root=$work/root
mkdir "$root"
cp -a "$work/system/." "$work/program/." "$root"
# shellcheck disable=SC2016
if unshare --map-root-user --mount --net --pid --fork sh -c '
    mount -t proc proc "$1/proc" && mount --rbind /dev "$1/dev" &&
        PATH=/usr/bin:/usr/sbin exec chroot "$1" /bin/sh -c "ip link set lo up && praetor --make-cache"' sh "$root" >"$work/cache.log" 2>&1; then
    # It would add a tenth to the image; development agents take the cache of servers then.
    rm -f "$root/usr/lib/praetor/cache/dev.aot"
    mkdir -p "$work/cache/usr/lib/praetor"
    mv "$root/usr/lib/praetor/cache" "$work/cache/usr/lib/praetor"
else
    echo "packages: the image for $2 starts more slowly, as the cache for quick starts could not be made: $(tail -n 1 "$work/cache.log")"
fi
rm -rf "$root"
