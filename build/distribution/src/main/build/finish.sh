#!/bin/sh
# finish.sh DIRECTORY VERSION: the last packaging step. Removes jars that are no longer on the class path, gives the
# others the timestamp they have in the archive (the ahead-of-time cache checks it), records the version and commit,
# creates the cache and marks the build as complete.
set -e
home=$1
for jar in "$home"/lib/*.jar; do
    case :$(cat "$home/lib/classpath"): in
        *:lib/"${jar##*/}":*) touch -d 2026-01-01T00:00:00Z "$jar" ;;
        *) rm "$jar" ;;
    esac
done
find "$home/licences" -type d -empty -delete
# Sources from an archive have no commit, even when they were unpacked inside another repository.
root=$(dirname "$0")/../../../../..
commit=unknown
if [ -e "$root/.git" ]; then
    commit=$(git -C "$root" describe --always --abbrev=8 --dirty --exclude '*' 2>/dev/null) || commit=unknown
fi
echo "$2 $commit" >"$home/lib/release"
chmod 755 "$home/praetor"
"$home/praetor" --make-cache || echo "praetor: continuing without a startup cache; starts will be slower" >&2
: >"$home/built"
