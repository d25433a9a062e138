#!/bin/sh
# check-runtime.sh DIRECTORY: fails if the JDK or Java runtime in DIRECTORY is older than the minimum that the agent
# accepts without a warning.
set -e
minimum=$(cat "${0%/*}/../../../../../core/base/src/main/resources/dev/praetor/base/minimum-java.txt")
version=$(sed -n 's/^JAVA_VERSION="\([0-9.]*\).*/\1/p' "$1/release")
if ! printf '%s\n' "$minimum" "$version" | sort --check=quiet --version-sort; then
    echo "$1 is Java $version, which has known vulnerabilities; build with JDK $minimum or later" >&2
    exit 1
fi
