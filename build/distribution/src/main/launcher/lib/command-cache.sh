# Finds a startup cache for commands where `praetor --make-cache` has not been run. The launcher sources this file.
# Variables that are not set here come from the launcher.
#
# A cache is valid for one build of Praetor and one of the JDK. The JVM's own checks are not enough: some versions run
# the classes of another build, a damaged file can crash it, and a rejected cache is slower than none. So a cache is
# named command-KEY-SEAL.aot. The key identifies the jars and the JDK, but not their location. The seal is the file's own
# size and timestamp, which reveal truncation and later writes.
#
# An archive includes a cache for the JDK that built it. If its name does not match, the first command creates one in the
# user's cache directory, in the background. A cache is code, so only that user and root may be able to replace it.
# shellcheck shell=sh disable=SC2154,SC3013,SC3067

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

# Succeeds if no other user can change or replace a file. Checks from the root down, so that each directory is known to
# be stable before its entries are read. In a sticky directory such as /tmp, only an entry's owner can replace it.
is_private() {
    while [ -n "${1%/*}" ]; do
        set -- "${1%/*}" "$@"
    done
    owners=$(describe '%u:%A' '%u:%Sp' / "$@") || return 1
    for owner in $owners; do
        # In a user namespace, the root directory's owner stands for root.
        case ${owner%:*} in
            0 | "$user" | "${owners%%:*}") ;;
            *) return 1 ;;
        esac
        case ${owner#*:} in
            [d-]????-??-? | d????????t) ;;
            *) return 1 ;;
        esac
    done
}

# Creates a directory unless it exists, and sets `directory` to its real path and `cache_file` to its cache, if any.
open_user_directory() {
    case $1 in
        /*) [ -d "$1" ] || mkdir -m 700 "$1" ;;
        *) return 1 ;;
    esac
    [ -O "$1" ] && [ -w "$1" ] && ! [ -L "$1" ] && directory=$(cd -P "$1" && pwd) || return 1
    # In /tmp, another user could swap a link to one of this user's directories in and out between those checks.
    [ "${directory##*/}" = "${1##*/}" ] || return 1
    find_sealed "$directory"
    is_private "${cache_file:-$directory}" && return
    cache_file=''
    return 1
} 2>/dev/null

# `sudo` may keep another user's HOME, where root must not leave files.
find_user_directory() {
    user=$(id -u) || return 1
    parent=${XDG_CACHE_HOME:-${HOME:+$HOME/.cache}}
    [ -d "$parent" ] || ! [ -O "${parent%/*}/" ] || mkdir -m 700 "$parent"
    [ -O "$parent" ] && open_user_directory "$parent/praetor" && return
    open_user_directory "${TMPDIR:-/tmp}/praetor-cache-$user"
} 2>/dev/null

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

# Creates the user's cache. The working directory is the lock. It outlasts a failure, which delays the next attempt.
create_user_cache() {
    umask 077
    work=$directory/work-$key
    find "$directory"/work-* -prune -mmin +30 -exec rm -rf {} +
    # Training must not take the memory or the CPU time of an agent in a small container.
    find_limits
    [ "$memory" -ge 1024 ] && [ "$cpu" -ge 1000 ] && mkdir "$work" || return
    case $jdk in
        /*) ;;
        *) jdk=$PWD/$jdk ;;
    esac
    cd "$work" || return
    # shellcheck source=train.sh
    . "$home/lib/train.sh"
    priority='nice -n 10'
    if find_sealed "$directory" || { train_commands_alone "$work" && install_sealed "$work/command.aot" "$directory"; }; then
        rm -rf "$work"
    fi
    rm -f "$work"/*
    # Keep the three newest caches.
    # shellcheck disable=SC2012 # The names have no special characters.
    cd "$directory" && ls -tc command-*.aot | sed 1,3d | xargs rm -f
}

# Sets `cache_file` to the cache to use, or fails. At first, it names the cache from `--make-cache` if there is one.
find_command_cache() {
    is_current && return
    compute_key || return
    find_sealed "$home/cache" && return
    [ -z "${PRAETOR_SKIP_USER_CACHE-}" ] && find_user_directory || return
    [ -z "$cache_file" ] || return 0
    # The job is not a child of the command, and closes the caller's pipes so that nothing waits for it.
    (
        exec </dev/null >/dev/null 2>&1 3>&- 4>&- 5>&- 6>&- 7>&- 8>&- 9>&-
        trap '' HUP
        create_user_cache &
    )
    return 1
}

# Succeeds if `cache_file` comes from `--make-cache` with this JDK, and has not been written to since.
is_current() {
    [ -s "$cache_file" ] && ! [ "$cache_file" -nt "$home/cache/jdk" ] || return
    # Minimal systems have no cmp.
    [ "$(cat "$jdk/release")" = "$(cat "$home/cache/jdk")" ]
}

# Creates the cache that an archive includes, for `praetor --make-cache commands`.
make_command_cache() {
    cache=$home/cache cache_file=$home/cache/command.aot
    compute_key && lock_training || return 1
    step='' server='' peer='' dev='' client=''
    trap 'abort_training; exit 1' HUP INT TERM
    mkdir -p "$cache" && rm -f "$cache"/command-*.aot
    if is_current; then
        cp "$cache_file" "$cache.new"
    else
        train_commands_alone "$cache.new"
    fi && install_sealed "$cache.new/command.aot" "$cache"
    made=$?
    rm -rf "$cache.new"
    [ $made = 0 ] || say 'cannot create the startup cache: the training run failed'
    return $made
}
