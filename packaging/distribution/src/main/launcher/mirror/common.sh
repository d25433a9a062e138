# Shared by the scripts for `praetor kv mirror`, which define `check` and `reload` and then call `main`.
# See docs/reference/kv-mirror.md#included-scripts.
# shellcheck shell=sh
set -eu
PATH=$PATH:/usr/sbin
program=${0##*/}

fail() {
    printf '%s: %s\n' "$program" "$*" >&2
    exit 1
}

# require COMMAND PACKAGE
require() {
    command -v "$1" >/dev/null || fail "$1 is missing; install the package $2"
}

not_running() {
    exit 199
}

# find_process USER COMMAND FILE: sets $pid to the program's main process, or exits if none was started with this file.
# A PID file would not show which configuration the program uses, and a change could move it.
find_process() {
    pid=$(pgrep -o -u "$1" -f "^([^ ]*/)?$2 (.* )?$3( |\$)") || {
        [ $? = 1 ] || fail "cannot list the processes"
        not_running
    }
}

is_running() {
    grep -qs '^State:.[^ZX]' "/proc/$pid/status"
}

# Copies the staged version to $copy. Absolute paths into the live version are rewritten, or the check would read the
# old files. The mirror deletes the copy and any file named $copy.*, because they have a version's name.
copy_staged() {
    copy=${PRAETOR_STAGED:?is set by kv mirror for its -check}.check
    cp -a "$PRAETOR_STAGED" "$copy"
    LC_ALL=C grep -rlIZF "$current" "$copy" | LC_ALL=C xargs -0r sed -Ei "s#$current([^A-Za-z0-9._-]|\$)#$copy\\1#g"
}

# Passes the lines of its input to the mirror, which adds the files that they name to its report.
note() {
    cat >>"${PRAETOR_NOTES:-/dev/null}" || true
}

# Reads a program's error messages, and notes the mirrored files and lines that they name.
note_errors() {
    LC_ALL=C grep -aoE "$copy/[^]:\"')]+(:[0-9]+)?" | sed "s#^$copy/#error #" | note
}

# shellcheck source=unread.sh
. "$(dirname "$0")/unread.sh"

main() {
    case $#:${1-}:${2-} in
        2:*:*[!A-Za-z0-9/._@-]*) fail "the directory \"$2\" may contain only letters, digits and /._@-" ;;
        2:check:/* | 2:reload:/*) ;;
        *) fail "usage: $0 check|reload DIRECTORY, with the absolute path of the mirror's directory" ;;
    esac
    current=${2%/}/current
    require pgrep procps
    require "$program" "$program"
    # Relative paths must mean what they mean to a systemd service.
    cd /
    "$1"
}
