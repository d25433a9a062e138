#!/bin/sh
# make.sh DISTRIBUTION TARGET VERSION [MAVEN_GOALS]: builds the archives, Debian packages, RPMs and container images with
# a bundled Java runtime into TARGET, for x86-64 and arm64. arm64 needs a JDK 25 for that platform with a `jmods`
# directory, either in PRAETOR_JDK_ARM64 or under /usr/lib/jvm. Without one, arm64 is skipped with a notice.
# PRAETOR_COMPRESSION sets the gzip level of every package, from 1 to 9; the default is 6.
set -e
program=$1 target=$2 version=$3
here=${0%/*}

say() {
    echo "packages: $*"
}

# Creates an archive that is reproducible, except for its startup cache.
pack() {
    tar -C "$1" --sort=name --mtime=2026-01-01T00:00:00Z --owner=0 --group=0 --numeric-owner -cf - "$2" | gzip -n "-${PRAETOR_COMPRESSION:-6}" >"$3"
    say "$3"
}

make() {
    platform=$1 architecture=$2 jmods=$3
    name=praetor-$version
    work=$target/$platform
    "$here/bundle.sh" "$program" "$work/$name" "$platform" "$jmods" "$target/native"
    cp "$work/$name/sbom.cdx.json" "$target/$name-linux-$platform.cdx.json"
    pack "$work" "$name" "$target/$name-linux-$platform.tar.gz" &
    archive=$!
    # Building the image also creates the startup cache of the Debian package and the RPM.
    rm -rf "$target/cache-$architecture"
    "$here/image.sh" "$work/$name" "$target" "$version" "$architecture" "$("$program/praetor" --jdk)"
    if command -v dpkg-deb >/dev/null 2>&1; then
        "$here/debian.sh" "$work/$name" "$target" "$version" "$architecture"
    else
        say "skipping the $architecture Debian package: dpkg-deb is not installed"
    fi
    if command -v rpmbuild >/dev/null 2>&1; then
        "$here/rpm.sh" "$work/$name" "$target" "$version" "$architecture"
    else
        say "skipping the $architecture RPM: rpmbuild is not installed"
    fi
    wait "$archive"
}

case ${4-} in
    *package* | *install* | *deploy*) ;;
    *verify*)
        say 'skipped; run "mvn package" to build them, or "mvn verify -Ppackages" to build and test them'
        exit
        ;;
esac

if [ "$(uname)" != Linux ]; then
    say 'skipped, because they can only be built on Linux'
    exit
fi

make x64 amd64 ''
for jdk in "${PRAETOR_JDK_ARM64:-/nowhere}" /usr/lib/jvm/*-25-*arm64; do
    if [ -d "$jdk/jmods" ]; then
        make arm64 arm64 "$jdk/jmods"
        exit
    fi
done
say 'skipping arm64: set PRAETOR_JDK_ARM64 to an arm64 JDK 25 that has a jmods directory'
