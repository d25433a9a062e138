#!/bin/sh
# image-cache.sh WORK ARCHITECTURE RUNTIME: creates the startup caches for the image layers in WORK/system and
# WORK/program, as a separate layer in WORK/cache. The JVM accepts a cache only if the jars are at the same paths, so
# training runs inside the image's file system, in unprivileged namespaces. If those are unavailable or the architecture
# differs, the image has no cache. The Debian package and the RPM have the same paths but their own RUNTIME, so their
# caches are created here too, and left beside WORK in cache-ARCHITECTURE.
# Failed training is an error if PRAETOR_RELEASE is set.
work=$1 architecture=$2 runtime=$3
case $(uname -m):$architecture in
    x86_64:amd64 | aarch64:arm64) ;;
    *) exit 0 ;;
esac

root=$work/root
home=$root/usr/lib/praetor

# train PRODUCT OUTPUT: creates the caches and moves them to OUTPUT. The builder's environment must not affect them.
train() {
    # shellcheck disable=SC2016
    if unshare --map-root-user --mount --net --pid --fork env -i PATH=/usr/bin:/usr/sbin:/bin:/sbin sh -c '
        mount -t proc proc "$1/proc" && mount --rbind /dev "$1/dev" &&
            exec chroot "$1" /bin/sh -c "ip link set lo up && praetor --make-cache"' sh "$root" >"$work/cache.log" 2>&1; then
        mkdir -p "${2%/*}"
        mv "$home/cache" "$2"
    else
        echo "packages: could not create the startup cache, so the $architecture $1 will start more slowly:"
        cat "$work/cache.log"
        [ -z "${PRAETOR_RELEASE-}" ] || exit 1
    fi
}

mkdir "$root"
cp -a "$work/system/." "$work/program/." "$root"
train image "$work/cache/usr/lib/praetor/cache"
# This cache would add 10% to the image size. Development agents use the server cache instead.
rm -f "$work/cache/usr/lib/praetor/cache/dev.aot"

rm -rf "$home/runtime"
cp -a "$runtime" "$home/runtime"
# The JVM compares the modules file with the one that it trained with, so use the timestamp of the Debian package.
find "$home/runtime" -exec touch -h -d 2026-01-01T00:00:00Z {} +
train 'system packages' "${work%/*}/cache-$architecture"
rm -rf "$root"
