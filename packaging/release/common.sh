# Shared by the release scripts.
# shellcheck shell=bash disable=SC2034

here=$(cd "$(dirname "$0")" && pwd)
root=${here%/packaging/release}
version=$(sed -n 's|^  <version>\(.*\)</version>|\1|p' "$root/pom.xml")
work=$(mktemp -d)
trap 'rm -rf "$work"' EXIT

fail() {
    echo "release: $*" >&2
    exit 1
}

require_empty() {
    [ ! -e "$1" ] || [ -z "$(ls -A "$1")" ] || fail "$1 is not empty; name a new directory"
}

# The x86-64 archive, Debian package and RPM bundle the build machine's JDK.
require_patched_jdk() {
    "$root/packaging/packages/src/main/build/check-runtime.sh" "$("$root/praetor" --jdk)" || fail 'set JAVA_HOME to a newer JDK 25'
}

# Runs a command with no network but loopback. Any processes that it leaves behind exit with it.
isolated() {
    local options=(--net --pid --kill-child --mount-proc)
    [ "$(id -u)" = 0 ] || options+=(--map-root-user)
    # The shell stays as process 1, to reap orphans.
    # shellcheck disable=SC2016
    unshare "${options[@]}" bash -c 'PATH=$PATH:/usr/sbin ip link set lo up && "$@"; exit' bash "$@"
}

# Sets $maven to the command that builds the checkout with JDK 25 and the given options.
configure_maven() {
    local jdk
    jdk=$("$root/praetor" --jdk)
    maven=(env "JAVA_HOME=$jdk" "PATH=$jdk/bin:$PATH" mvn -B "$@")
}
