#!/bin/sh
# image-cache.sh WORK ARCHITECTURE: creates the startup caches for the image layers in WORK/system and WORK/program, as
# a separate layer in WORK/cache. The JVM accepts a cache only if the jars are at the same paths, so training runs
# inside the image's file system, in unprivileged namespaces. If those are unavailable or the architecture differs, the
# image has no cache. The Debian package has the same paths, so a copy is left beside WORK in cache-ARCHITECTURE.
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
    cp -R "$root/usr/lib/praetor/cache" "${work%/*}/cache-$2"
    # This cache would add 10% to the image size. Development agents use the server cache instead.
    rm -f "$root/usr/lib/praetor/cache/dev.aot"
    mkdir -p "$work/cache/usr/lib/praetor"
    mv "$root/usr/lib/praetor/cache" "$work/cache/usr/lib/praetor"
else
    echo "packages: could not create the startup cache, so the $2 image and Debian package will start more slowly:"
    cat "$work/cache.log"
fi
rm -rf "$root"
