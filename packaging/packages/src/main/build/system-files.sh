#!/bin/sh
# system-files.sh BUNDLE CACHE ROOT: lays out a bundle (see bundle.sh) below ROOT, as both the Debian package and the RPM
# install it. CACHE is the directory with their startup cache, if image-cache.sh has created one.
set -e
bundle=$1 cache=$2 root=$3
sources=${0%/*}/../debian

put() {
    install -D -m 644 "$sources/$1" "$root/$2"
}

umask 022
mkdir -p "$root/usr/lib" "$root/usr/bin"
cp -a "$bundle" "$root/usr/lib/praetor"
if [ -d "$cache" ]; then
    rm -f "$root"/usr/lib/praetor/cache/command-*.aot
    install -m 644 "$cache"/* "$root/usr/lib/praetor/cache"
fi
# Debian's permissions: shared libraries are not executable, and root may write every file.
chmod -R u+w "$root/usr/lib/praetor"
find "$root/usr/lib/praetor" -type f -name '*.so' -exec chmod 644 {} +
ln -s ../lib/praetor/praetor "$root/usr/bin/praetor"
# The manual keeps the archive's layout, so that its relative links work.
manual=$root/usr/share/doc/praetor
mkdir -p "$manual"
for file in "$root"/usr/lib/praetor/*; do
    case ${file##*/} in
        LICENSE | NOTICE | THIRD-PARTY.md) ln -s "../../../lib/praetor/${file##*/}" "$manual" ;;
        *.md | docs | examples | tests) mv "$file" "$manual" ;;
    esac
done
# Prometheus and Grafana configurations refer to this path.
cp -a "$manual/docs/monitoring" "$manual"
rm -f "$root/usr/lib/praetor/praetor.service" "$root/usr/lib/praetor/hardening.conf"
rm -f "$root/usr/lib/praetor/mirror/praetor-mirror@.service"
put praetor-mirror@.service usr/lib/systemd/system/praetor-mirror@.service
put praetor.service usr/lib/systemd/system/praetor.service
put hardening.conf usr/share/praetor/hardening.conf
put praetor.hcl usr/share/praetor/praetor.hcl
put maintainer.sh usr/share/praetor/maintainer.sh
put praetor.completion usr/share/bash-completion/completions/praetor
put praetor.1 usr/share/man/man1/praetor.1
gzip -9n "$root/usr/share/man/man1/praetor.1"
# The startup cache is valid only for jars with this timestamp.
find "$root" -exec touch -h -d 2026-01-01T00:00:00Z {} +
