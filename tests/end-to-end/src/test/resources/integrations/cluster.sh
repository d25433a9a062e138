# shellcheck shell=bash
# Sourced by the scripts of IntegrationsTest. $1 is the praetor executable, and $2 the tool's.
# shellcheck source=/dev/null
source "${0%/*}/../cloud/common.sh"

# A network namespace does not hide Unix sockets, such as Docker's. And Nomad would create cgroups.
for hidden in /run /sys/fs/cgroup; do
    mount -t tmpfs hidden "$hidden"
done
ln -s "$2" bin/
export CHECKPOINT_DISABLE=1 DBUS_SESSION_BUS_ADDRESS=unix:path=$PWD/no-dbus

# Calls the client agent with the management token: api PATH [CURL_OPTION]...
api() { curl -sS -m 30 --fail-with-body -H "X-Consul-Token: $CONSUL_HTTP_TOKEN" "http://127.0.0.1:8500/v1/$1" "${@:2}"; }

# Tests whether a command's output, without white space, matches a pattern: prints PATTERN COMMAND...
prints() { [[ $("${@:2}" 2>&1 | tr -d ' \n') =~ $1 ]]; }

# Starts a server with the page's history settings, and exports the management token.
start_server() {
    mkdir server
    cp history.hcl server/
    praetor init -config-dir=server -node=s1 -bind=127.0.0.2 -client=127.0.0.2 >init.log
    praetor agent -config-dir=server -pid-file=server.pid >>server.log 2>&1 &
    CONSUL_HTTP_TOKEN=$(<server/management.token)
    export CONSUL_HTTP_TOKEN
    await responds "http://127.0.0.2:8500/v1/catalog/nodes?token=$CONSUL_HTTP_TOKEN" '"s1"'
}

# Starts a server, and a client agent with the given name.
start_cluster() {
    start_server
    praetor join-token create -http-addr=127.0.0.2:8500 >join.token
    praetor join -config-dir=client -node="$1" -bind=127.0.0.1 @join.token >join.log
    praetor agent -config-dir=client >client.log 2>&1 &
    await prints "\"$1\"" api catalog/nodes
}

# Runs the page's commands that match a pattern, in order.
run_page() {
    grep -E -- "$1" commands.txt >chosen.sh || fail "the page has no command with $1"
    bash -ex chosen.sh >>page.log 2>&1 || fail 'a command of the page failed'
}

# Creates a tool's policy and token as the page says, and checks that the token cannot reach other keys.
create_token() {
    run_page "acl (policy|token) create .*name $1 "
    TOKEN=$(awk '$1 == "SecretID:" { print $2 }' "$1-token.txt")
    api kv/other/secret -X PUT -d hush >/dev/null
    CONSUL_HTTP_TOKEN=$TOKEN prints Permissiondenied api kv/other/secret || fail "$1 can read other keys"
}

# Fails if the agent has denied one of the tool's requests, which means that the page's policy lacks a rule.
pass() {
    grep -q 'other/secret.*Permission denied' client.log || fail 'the agent does not log denials'
    ! grep -i 'permission denied' client.log | grep -v other/secret || fail 'the policy is too narrow'
    echo PASSED
}
