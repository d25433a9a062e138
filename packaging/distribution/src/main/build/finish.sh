#!/bin/sh
# finish.sh DIRECTORY VERSION all|dev [BUILD]: the last packaging step. Removes jars that are no longer on the class path, gives
# the others the timestamp they have in the archive (the ahead-of-time cache checks it), records the version and commit,
# creates the caches and marks the build as complete. `dev` creates only the caches for `agent -dev` and for commands.
set -e
home=$1
caches=${3#all}
# BUILD describes the Maven run. The other caches take a minute, which the fast tests of `mvn verify` would not win back.
case ${4-} in
    *'verify], without tests tagged slow') caches=dev ;;
esac
# If training fails, the previous build's caches must not survive: the JVM would run their outdated classes.
rm -rf "$home/cache"
"$(sh "$home/praetor" --jdk)/bin/java" -XX:TieredStopAtLevel=1 "$(dirname "$0")/Unsign.java" "$home"/lib/bc*.jar
for jar in "$home"/lib/*.jar; do
    case :$(cat "$home/lib/classpath"): in
        *:lib/"${jar##*/}":*) touch -d 2026-01-01T00:00:00Z "$jar" ;;
        *) rm "$jar" ;;
    esac
done
[ ! -d "$home/licenses" ] || find "$home/licenses" -type d -empty -delete
# Sources from an archive have no commit, even when they were unpacked inside another repository.
root=$(dirname "$0")/../../../../..
commit=unknown
date=
if [ -e "$root/.git" ]; then
    commit=$(git -C "$root" describe --always --abbrev=8 --dirty --exclude '*' 2>/dev/null) || commit=unknown
    # Unlike the current time, the commit's keeps the build reproducible.
    date=$(TZ=UTC0 git -C "$root" log -1 --no-show-signature --date=format-local:%Y-%m-%dT%H:%M:%SZ --format=%cd 2>/dev/null) || date=
fi
echo "$2 $commit $date" >"$home/lib/release"
chmod 755 "$home/praetor"
[ ! -d "$home/mirror" ] || find "$home/mirror" -type f ! -name '*.*' -exec chmod 755 {} +
sh "$(dirname "$0")/launcher-jar.sh" "$home"
cat "$home/praetor" "$home"/lib/jvm/* "$home"/lib/praetor-*.jar | cksum >"$home/lib/checksum"
"$home/praetor" --make-cache "$caches" || echo "praetor: continuing without a startup cache; starts will be slower" >&2
# The launcher's own build creates no archive.
[ "$3" = dev ] || sh "$(dirname "$0")/archive-cache.sh" "$home" || echo "praetor: the archive will have no startup cache" >&2
: >"$home/built"
