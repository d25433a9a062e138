# Functions that build clusters with `init` and `join` on the machines of machines.sh.
# shellcheck shell=bash disable=SC2154

# Prints the end of every log and ends the page, because later steps would only time out.
give_up() {
    echo "$*"
    for machine in "${!machines[@]}"; do
        on "$machine" <<<"tail -n 30 /run/praetor.log ./*.log 2>/dev/null | cut -c -300 | sed 's/^/$machine: /'"
    done
    [ -z "${guest-}" ] || print_guest_logs
    exit 1
}

# eventually COMMAND: evaluates the command until it succeeds, for up to $patience seconds.
eventually() {
    local deadline=$((SECONDS + ${patience:-180})) output
    until output=$(eval "$1" 2>&1); do
        [ $SECONDS -lt $deadline ] || give_up "timed out: $1: $output"
        sleep "${retry_pause:-0.5}"
    done
}

# api PATH [CURL_OPTION...]: calls the local agent with $CONSUL_HTTP_TOKEN. Much cheaper than the CLI in a loop.
api() {
    curl -sS -m 30 --fail-with-body -H "X-Consul-Token: $CONSUL_HTTP_TOKEN" "http://127.0.0.1:8500/v1/$1" "${@:2}"
}
export -f api

# as TOKEN COMMAND...: runs a command with another token.
as() {
    CONSUL_HTTP_TOKEN=$1 "${@:2}"
}

# init_cluster MACHINE [FLAG...]: starts a first server, and exports the management token on that machine.
init_cluster() {
    on "$1" <<END || give_up "init failed on $1"
        praetor init -dns ${*:2} >/dev/null && systemctl start praetor && export CONSUL_HTTP_TOKEN=\$(cat /etc/praetor/management.token)
END
    eventually "on $1 <<<'api catalog/nodes' | grep $1"
}

# join_cluster TOKEN MACHINE...: joins and starts the machines concurrently. Flags may precede the token in the same argument.
join_cluster() {
    local machine job started=()
    for machine in "${@:2}"; do
        on "$machine" <<<"praetor join -node=$machine $1 >/dev/null && systemctl start praetor" &
        started+=($!)
    done
    for job in "${started[@]}"; do
        wait "$job" || give_up "join failed on one of ${*:2}"
    done
}

# Starts the server s1 and a client agent on the workstation, and exports the management token.
start_cluster() {
    init_cluster s1
    CONSUL_HTTP_TOKEN=$(on s1 <<<'cat /etc/praetor/management.token')
    export CONSUL_HTTP_TOKEN
    join_cluster "$(on s1 <<<'praetor join-token create')" workstation
    eventually 'api catalog/nodes | grep workstation'
}
