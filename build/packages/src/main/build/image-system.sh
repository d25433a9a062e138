#!/bin/sh
# image-system.sh DIRECTORY ARCHITECTURE: fills DIRECTORY with the minimal Debian 13 system that Praetor needs.
set -e
folder=$(cd "$1" && pwd) architecture=$2
work=$(mktemp -d)
trap 'rm -rf "$work"' EXIT
# util-linux provides `setpriv`. gcc-14-base contains the licenses of the GCC libraries.
"${0%/*}/debian-files.sh" "$architecture" "$work/files" libc6 libc-bin libstdc++6 libgcc-s1 gcc-14-base zlib1g busybox-static dumb-init util-linux libcap-ng0

mkdir -p "$folder/etc" "$folder/dev" "$folder/proc" "$folder/sys" "$folder/tmp" "$folder/run" "$folder/consul/config" "$folder/consul/data" "$folder/usr/sbin"
chmod 1777 "$folder/tmp"
# The directory name depends on the architecture.
libraries=$(cd "$work/files" && echo usr/lib/*-linux-gnu)
(
    cd "$work/files"
    for library in 'ld-linux-*' libc.so.6 libm.so.6 libdl.so.2 libpthread.so.0 librt.so.1 libresolv.so.2 'libstdc++.so.6*' libgcc_s.so.1 'libz.so.1*' \
        'libcap-ng.so.0*'; do
        # shellcheck disable=SC2086
        cp -a --parents $libraries/$library "$folder"
    done
    # shellcheck disable=SC2046
    cp -a --parents usr/bin/busybox usr/bin/dumb-init usr/bin/setpriv usr/lib/locale/C.utf8 $(find usr/share/doc -name copyright) "$folder"
    # Executables expect a link to the dynamic linker in usr/lib64 or usr/lib.
    cp -a --parents usr/lib*/ld-linux-* "$folder"
)
for name in bin sbin lib lib64; do
    [ ! -d "$folder/usr/$name" ] || ln -s "usr/$name" "$folder/$name"
done

# Tools for the launcher, script checks and debugging. None may share a name with a Praetor command, such as `watch`.
for tool in '[' awk base64 basename cat chmod chown cmp cp cut date dd df diff dirname du echo env expr false find free grep gzip head hostname id ip \
    kill less ln ls md5sum mkdir mktemp more mv nc netstat nslookup ping ping6 printf ps pwd readlink realpath renice rm rmdir sed seq sh sha256sum sleep sort \
    ssl_client stat tail tar tee test timeout top touch tr traceroute true uname uniq vi wc wget which whoami xargs; do
    ln -s busybox "$folder/usr/bin/$tool"
done
printf 'root:x:0:0::/:/bin/sh\nconsul:x:100:1000::/consul:/bin/sh\n' >"$folder/etc/passwd"
printf 'root:x:0:\nconsul:x:1000:\n' >"$folder/etc/group"
echo 'hosts: files dns' >"$folder/etc/nsswitch.conf"
