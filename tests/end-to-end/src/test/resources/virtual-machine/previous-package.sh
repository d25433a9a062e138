#!/bin/sh
# previous-package.sh COMMIT LAUNCHER: creates previous.deb from a release's build, with that release's own unit and packaging scripts.
set -eu
checkout=$(cd "${0%/*}/../../../../../.." && pwd) program=${2%/*} work=$PWD/previous
mkdir "$work"
git -C "$checkout" archive "$1" build/packages build/distribution | tar -x -C "$work"
read -r version _ <"$program/lib/release"
"$work/build/packages/src/main/build/bundle.sh" "$program" "$work/bundle" x64 '' "$checkout/packaging/packages/target/native"
PRAETOR_COMPRESSION=1 "$work/build/packages/src/main/build/debian.sh" "$work/bundle" "$work" "$version" amd64
mv "$work"/*.deb previous.deb
rm -rf "$work"
