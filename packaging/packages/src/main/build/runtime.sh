#!/bin/sh
# runtime.sh JDK JMODS OUTPUT: links a Java runtime from the modules in JMODS or, if that is empty, from JDK's own.
# A runtime without the required security fixes is a warning, or an error if PRAETOR_RELEASE is set.
set -e
jdk=$1 jmods=$2 runtime=$3

# The JDK modules that Praetor and its libraries use. java.naming is needed for certificate revocation lists.
modules=java.base,java.logging,java.naming,java.net.http,java.sql,jdk.jfr,jdk.management,jdk.unsupported
# These tools exit before the optimizing compiler pays off.
briefly=-J-XX:TieredStopAtLevel=1
"$jdk/bin/jlink" $briefly -J-XX:+UseSerialGC ${jmods:+--module-path "$jmods"} --add-modules "$modules" --no-header-files --no-man-pages --output "$runtime"
# The runtime's glibc requirement depends on its vendor, which jlink does not record.
origin=${jmods%/jmods}
grep '^IMPLEMENTOR=' "${origin:-$jdk}/release" >>"$runtime/release" || true
find "$runtime" -name '*.debuginfo' -delete
# jlink copies the JDK's trust store, which Debian fills with the build machine's CAs. Praetor uses the system's CAs.
# keytool cannot create an empty store directly.
store=$runtime/lib/security/cacerts
rm -f "$store"
for action in '-genkeypair -keyalg EC -dname CN=temporary -keypass changeit' -delete; do
    # shellcheck disable=SC2086
    output=$("$jdk/bin/keytool" $briefly $action -alias temporary -keystore "$store" -storetype JKS -storepass changeit 2>&1) ||
        { echo "$output" >&2 && exit 1; }
done
chmod 644 "$store"

if ! "${0%/*}/check-runtime.sh" "$runtime"; then
    [ -z "${PRAETOR_RELEASE-}" ] || exit 1
    echo 'packages: WARNING: use the packages with this runtime only for testing' >&2
fi
