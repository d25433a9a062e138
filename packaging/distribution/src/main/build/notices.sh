#!/bin/sh
# notices.sh TARGET VERSION: writes the third-party notices and the SBOM into TARGET/praetor.
set -e
here=${0%/*} home=$1/praetor
exec "$(sh "$home/praetor" --jdk)/bin/java" -XX:TieredStopAtLevel=1 -cp "$home/lib/*" "$here/Notices.java" \
    "$here/../../../../../tools/notices/THIRD-PARTY.md" "$1/dependencies.txt" "$here/../../../../../agent/ui/package-lock.json" "$2" "$home"
