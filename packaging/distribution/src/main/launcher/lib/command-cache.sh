# Finds a startup cache for commands where `praetor --make-cache` has not been run. The launcher sources this file.
# Variables that are not set here come from the launcher.
#
# A cache is valid for one build of Praetor and one of the JDK. The JVM's own checks are not enough: some versions run
# the classes of another build, a damaged file can crash it, and a rejected cache is slower than none. So a cache is
# named command-KEY-SEAL.aot. The key identifies the jars and the JDK, but not their location. The seal is the file's own
# size and timestamp, which reveal truncation and later writes.
#
# An archive includes a cache for the JDK that built it. If its name does not match, commands run without a cache.
# shellcheck shell=sh disable=SC2154,SC3013

# describe GNU_FORMAT BSD_FORMAT FILE...: prints one line of metadata for each file.
describe() {
    gnu=$1 bsd=$2
    shift 2
    [ -d /proc/self ] && exec stat -c "$gnu" "$@"
    exec /usr/bin/stat -f "$bsd" "$@"
} 2>/dev/null

# Sets `key`. Builds have the same timestamps and may have the same sizes, so it starts from the build's checksum.
compute_key() {
    key=0
    [ ! -r "$home/lib/checksum" ] || read -r key _ <"$home/lib/checksum"
    # shellcheck disable=SC2086
    numbers=$(set -f && IFS=: && describe '%s %Y' '%z %m' -L "$jdk/release" "$jdk/lib/modules" $classpath) || return 1
    for number in $key $numbers; do
        case $number in
            0?* | *[!0-9]*) return 1 ;;
        esac
    done
    for number in $numbers; do
        key=$(((key * 8191 + number) % 1000000000000037))
    done
}

sealed_name() {
    describe "command-$key-%s-%Y.aot" "command-$key-%z-%m.aot" "$1"
}

# Sets `cache_file` to the intact cache for `key` in a directory.
find_sealed() {
    for cache_file in "$1/command-$key"-*.aot; do
        [ -r "$cache_file" ] && [ "$(sealed_name "$cache_file")" = "${cache_file##*/}" ] && return
    done
    cache_file=''
    return 1
}

# install_sealed FILE DIRECTORY: moves a new cache into place, unless the JVM rejects it or the installation has changed.
install_sealed() {
    trained_key=$key
    run_java -XX:AOTMode=on -XX:+VerifySharedSpaces -XX:AOTCache="$1" "$main" version >/dev/null || return 1
    compute_key && [ "$key" = "$trained_key" ] || return 1
    # Archives give every file the timestamp of the jars.
    touch -r "${classpath%%:*}" "$1" && name=$(sealed_name "$1") || return 1
    sync "$1" 2>/dev/null
    rm -f "$2/command-$key"-*.aot
    mv "$1" "$2/$name"
}

# Sets `cache_file` to the cache to use, or fails. At first, it names the cache from `--make-cache` if there is one.
find_command_cache() {
    is_current && return
    compute_key && find_sealed "$home/cache"
}

# Succeeds if `cache_file` comes from `--make-cache` with this JDK, and has not been written to since.
is_current() {
    [ -s "$cache_file" ] && ! [ "$cache_file" -nt "$home/cache/jdk" ] || return
    # Minimal systems have no cmp.
    [ "$(cat "$jdk/release")" = "$(cat "$home/cache/jdk")" ]
}

# Creates the cache that an archive includes, for `praetor --make-cache commands`.
make_command_cache() {
    compute_key && begin_training || return 1
    unset JAVA_TOOL_OPTIONS JDK_JAVA_OPTIONS _JAVA_OPTIONS
    mkdir -p "$cache" && rm -f "$cache"/command-*.aot
    train_commands_alone && install_sealed "$cache.new/command.aot" "$cache"
    made=$?
    [ $made = 0 ] || fail_training
    rm -rf "$cache.new"
    return $made
}
