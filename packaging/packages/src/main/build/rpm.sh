#!/bin/sh
# rpm.sh BUNDLE TARGET VERSION ARCHITECTURE: builds the RPM from a bundle (see bundle.sh). Takes the same arguments as debian.sh.
set -e
bundle=$(realpath "$1") target=$(realpath "$2") architecture=$4
# The tilde makes a snapshot version sort before its release.
version=$(echo "$3" | sed 's/-SNAPSHOT/~snapshot/')
here=$(realpath "${0%/*}")
work=$target/rpm-$architecture
case $architecture in
    amd64) machine=x86_64 ;;
    arm64) machine=aarch64 ;;
esac
name=praetor-$version-1.$machine.rpm

libc=$("$here/required-glibc.sh" "$bundle/runtime" "$bundle/lib/native")
rm -rf "$work"
# Every version of rpm can unpack gzip. The host name and the time would reveal where the package was built.
SOURCE_DATE_EPOCH=1767225600 rpmbuild -bb --quiet --target "$machine-linux" \
    --define "_topdir $work" --define "_dbpath $work/database" --define "_rpmdir $target" --define "_rpmfilename $name" \
    --define "_binary_payload w${PRAETOR_COMPRESSION:-6}.gzdio" \
    --define '_buildhost localhost' --define 'use_source_date_epoch_as_buildtime 1' \
    --define "praetor_version $version" --define "praetor_glibc ${libc%% *}" --define "praetor_scripts $here" \
    --define "praetor_bundle $bundle" --define "praetor_cache $target/cache-$architecture" \
    "$here/../rpm/praetor.spec" >/dev/null
rm -rf "$work"
echo "packages: $target/$name"
