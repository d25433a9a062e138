#!/bin/sh
# image-system.sh DIRECTORY ARCHITECTURE: fills DIRECTORY with the minimal Debian 13 system that Praetor needs.
set -e
folder=$(cd "$1" && pwd) architecture=$2
work=$(mktemp -d)
trap 'rm -rf "$work"' EXIT
# The probes and hooks of Consul's Helm chart run curl, which links to the libraries in these packages.
curl='curl ca-certificates libcurl4t64 libbrotli1 libcom-err2 libffi8 libgmp10 libgnutls30t64 libgssapi-krb5-2 libhogweed6t64 libidn2-0 libk5crypto3
    libkeyutils1 libkrb5-3 libkrb5support0 libldap2 libnettle8t64 libnghttp2-14 libnghttp3-9 libp11-kit0 libpsl5t64 librtmp1 libsasl2-2 libssh2-1t64
    libssl3t64 libtasn1-6 libunistring5 libzstd1'
# util-linux provides `setpriv`. base-files and gcc-14-base contain licenses that the other packages refer to.
# shellcheck disable=SC2086
"${0%/*}/debian-files.sh" "$architecture" "$work/files" base-files libc6 libc-bin libstdc++6 libgcc-s1 gcc-14-base zlib1g busybox-static dumb-init \
    util-linux libcap-ng0 $curl

mkdir -p "$folder/etc/ssl/certs" "$folder/dev" "$folder/proc" "$folder/sys" "$folder/tmp" "$folder/run" "$folder/consul/config" "$folder/consul/data" "$folder/usr/sbin"
chmod 1777 "$folder/tmp"
# The directory name depends on the architecture.
libraries=$(cd "$work/files" && echo usr/lib/*-linux-gnu)

# Copies each file and, recursively, the shared libraries that it names. Unlike ldd, this works for any architecture.
copy_with_libraries() {
    for file; do
        if [ -e "$file" ] && ! [ -e "$folder/$file" ]; then
            cp --dereference --parents "$file" "$folder"
            # shellcheck disable=SC2046
            copy_with_libraries $(LC_ALL=C grep -aoE 'lib[[:alnum:]_+-]+\.so\.[0-9]+' "$file" | sed "s|^|$libraries/|")
        fi
    done
}

(
    cd "$work/files"
    copy_with_libraries usr/bin/busybox usr/bin/curl usr/bin/dumb-init usr/bin/setpriv "$libraries"/ld-linux-*
    # For the Java runtime and the native libraries.
    for library in libm.so.6 libdl.so.2 libpthread.so.0 librt.so.1 libresolv.so.2 libstdc++.so.6 libz.so.1; do
        copy_with_libraries "$libraries/$library"
    done
    # Some packages link to another package's documentation directory.
    cp --dereference --parents usr/share/doc/*/copyright etc/os-release etc/debian_version "$folder"
    cp -a --parents usr/lib/locale/C.utf8 usr/share/common-licenses var/lib/dpkg/status.d "$folder"
    printf '%s\0' usr/share/ca-certificates/mozilla/*.crt | LC_ALL=C sort -z | xargs -0 awk 1 >"$folder/etc/ssl/certs/ca-certificates.crt"
    # Executables expect a link to the dynamic linker in usr/lib64 or usr/lib.
    cp -a --parents usr/lib*/ld-linux-* "$folder"
)
for name in bin sbin lib lib64; do
    [ ! -d "$folder/usr/$name" ] || ln -s "usr/$name" "$folder/$name"
done

# Tools for the launcher, the Helm chart, script checks and debugging. None may share a name with a Praetor command, such as `watch`.
for tool in '[' awk base64 basename cat chmod chown cmp cp cut date dd df diff dirname du echo env expr false find free grep gzip head hostname id ip \
    kill less ln ls md5sum mkdir mkfifo mktemp more mv nc netstat nice nslookup ping ping6 printf ps pwd readlink realpath renice rm rmdir sed seq sh sha256sum \
    sleep sort ssl_client stat tail tar tee test timeout top touch tr traceroute true uname uniq vi wc wget which whoami xargs; do
    ln -s busybox "$folder/usr/bin/$tool"
done
printf 'root:x:0:0::/:/bin/sh\nconsul:x:100:1000::/consul:/bin/sh\n' >"$folder/etc/passwd"
printf 'root:x:0:\nconsul:x:1000:\n' >"$folder/etc/group"
echo 'hosts: files dns' >"$folder/etc/nsswitch.conf"
