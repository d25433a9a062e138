# shellcheck shell=bash
# Sourced by the scripts that IsolatedScript runs. $1 is the praetor executable.
set -euo pipefail

ip link set lo up
export HOME=$PWD AWS_EC2_METADATA_DISABLED=true

# Puts the executable on the PATH, so that a background command's process ID is the agent's.
mkdir bin
ln -s "$1" bin/praetor
PATH=$PWD/bin:$PATH

fail() {
    echo "FAILED: $*"
    tail -n 40 ./*.log
    exit 1
}

# Repeats a command until it succeeds, for up to a minute.
await() {
    local deadline=$((SECONDS + 60))
    until "$@" >/dev/null 2>&1; do
        ((SECONDS < deadline)) || fail "timed out waiting for: $*"
        sleep 0.2
    done
}

# Tests whether an agent's response matches a pattern: responds URL PATTERN
responds() { [[ $(curl -sf "$1" | tr -d ' \n') =~ $2 ]]; }
