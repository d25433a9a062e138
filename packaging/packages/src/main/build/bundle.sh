#!/bin/sh
# bundle.sh DISTRIBUTION OUTPUT PLATFORM JMODS NATIVES: bundles Praetor with a Java runtime for one platform.
#   DISTRIBUTION  the unpacked platform-independent distribution
#   OUTPUT        the directory to create
#   PLATFORM      x64 or arm64
#   JMODS         the jmods directory of a JDK 25 for that platform; empty to use the build JDK
#   NATIVES       the directory with Netty's native jars
set -e
program=$1 folder=$2 platform=$3 jmods=$4 natives=$5
case $platform in
    x64) rocksdb=linux64 netty=x86_64 ;;
    arm64) rocksdb=linux-aarch64 netty=aarch_64 ;;
esac
jdk=$("$program/praetor" --jdk)

rm -rf "$folder"
mkdir -p "$folder/cache" "$folder/parts"
(cd "$program" && tar -cf - --exclude ./built --exclude ./cache --exclude ./lib/native --exclude ./praetor.jar .) | tar -C "$folder" -xf -
# An empty marker tells the launcher that there is no valid startup cache.
: >"$folder/cache/jdk"

# Extract this platform's native libraries next to the jars, and remove the jars that contain nothing else.
native=$folder/lib/native
mkdir "$native"
for name in "$folder"/lib/rocksdbjni-*.jar "$folder"/lib/netty-tcnative-boringssl-static-*-linux-"$netty".jar "$natives"/*-linux-"$netty".jar; do
    (cd "$folder/parts" && "$jdk/bin/jar" --extract --file "$name")
done
cp "$folder/parts/librocksdbjni-$rocksdb.so" "$folder/parts/META-INF/native/"*"_$netty.so" "$native/"
chmod 755 "$native"/*
rocksdb_jar=$(echo "$folder"/lib/rocksdbjni-*.jar)
"$jdk/bin/jar" --create --file "$rocksdb_jar" --date 2026-01-01T00:00:00Z -C "$folder/parts" org
touch -d 2026-01-01T00:00:00Z "$rocksdb_jar"
rm -rf "$folder/parts" "$folder"/lib/netty-tcnative-boringssl-static-*.jar "$folder"/lib/netty-transport-native-epoll-*.jar
tr : '\n' <"$program/lib/classpath" | while read -r jar; do
    [ ! -f "$folder/$jar" ] || printf '%s:' "$jar"
done | sed 's/:$//' >"$folder/lib/classpath"

"${0%/*}/runtime.sh" "$jdk" "$jmods" "$folder/runtime"
"${0%/*}/extend-sbom.sh" "$folder/sbom.cdx.json" "$folder/runtime"

# Create the cache for commands, if the runtime runs on this machine. It depends on the timestamps in the archive.
case $(uname -m):$platform in
    x86_64:x64 | aarch64:arm64)
        touch -d 2026-01-01T00:00:00Z "$folder/runtime/release" "$folder/runtime/lib/modules" "$folder"/lib/*.jar
        if ! sh "${0%/*}/../../../../distribution/src/main/build/archive-cache.sh" "$folder"; then
            echo "packages: the $platform archive will have no startup cache"
            [ -z "${PRAETOR_RELEASE-}" ] || exit 1
        fi
        ;;
esac
