#!/bin/sh
# debian.sh BUNDLE TARGET VERSION ARCHITECTURE: builds the Debian package from a bundle (see bundle.sh).
set -e
bundle=$1 target=$2 architecture=$4
# The tilde makes a snapshot version sort before its release.
version=$(echo "$3" | sed 's/-SNAPSHOT/~snapshot/')
sources=${0%/*}/../debian
root=$target/debian-$architecture
# Distributors should set DEBEMAIL. The default address is in a reserved domain and is undeliverable.
maintainer="${DEBFULLNAME:-Praetor maintainers} <${DEBEMAIL:-maintainers@praetor.invalid}>"

put() {
    install -D -m "$1" "$sources/$2" "$root/$3"
}

# Prints a source file with its placeholders filled in.
fill() {
    sed "s|@LIBC@|${libc%% *}|; s|@VERSION@|$version|; s|@ARCHITECTURE@|$architecture|; s|@SIZE@|$(du -sk "$root" | cut -f1)|; s|@MAINTAINER@|$maintainer|" \
        "$sources/$1"
}

umask 022
libc=$("${0%/*}/required-glibc.sh" "$bundle/runtime" "$bundle/lib/native")
rm -rf "$root"
mkdir -p "$root/etc/praetor" "$root/DEBIAN"
"${0%/*}/system-files.sh" "$bundle" "$target/cache-$architecture" "$root"
cat "$sources/copyright" "$bundle/THIRD-PARTY.md" >"$root/usr/share/doc/praetor/copyright"
fill changelog | gzip -9n >"$root/usr/share/doc/praetor/changelog.gz"
put 644 lintian-overrides usr/share/lintian/overrides/praetor
put 755 postinst DEBIAN/postinst
put 755 prerm DEBIAN/prerm
put 755 postrm DEBIAN/postrm
fill control >"$root/DEBIAN/control"
find "$root" -exec touch -h -d 2026-01-01T00:00:00Z {} +
SOURCE_DATE_EPOCH=1767225600 dpkg-deb --root-owner-group -Zgzip "-z${PRAETOR_COMPRESSION:-6}" --build "$root" \
    "$target/praetor_${version}_$architecture.deb" >/dev/null
rm -rf "$root"
echo "packages: $target/praetor_${version}_$architecture.deb"
