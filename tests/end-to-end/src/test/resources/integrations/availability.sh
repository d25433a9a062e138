#!/bin/bash
# Runs Vault ($2), Nomad ($3) and Patroni while each of three servers is killed and frozen, and each client agent restarts.
# shellcheck source=/dev/null
source "${0%/*}/cluster.sh"
ln -s "$3" bin/

declare -A address=([server]=127.0.0.2 [s2]=127.0.0.3 [s3]=127.0.0.4 [client]=127.0.0.1 [db]=127.0.0.5)

step() { echo "# $(date +%T) $*"; }
at() { curl -sS -m 10 --fail-with-body -H "X-Consul-Token: $CONSUL_HTTP_TOKEN" "http://${address[$1]}:8500/v1/$2" "${@:3}"; }
start() { praetor agent -config-dir="$1" -pid-file="$1.pid" >>"$1.log" 2>&1 & }
is_gone() { ! kill -0 "$1"; }
is_healthy() { prints '^\{"Healthy":true,"FailureTolerance":1' at "$1" operator/autopilot/health; }

# enroll DIRECTORY NODE IS_SERVER [JOIN_FLAG]...
enroll() {
    praetor join-token create -http-addr=127.0.0.2:8500 -server="$3" >"$1.token"
    praetor join -config-dir="$1" -node="$2" -bind="${address[$1]}" -client="${address[$1]}" "${@:4}" "@$1.token" >>join.log
}

step 'Three servers, a client agent with gossip for Vault and Nomad, and one without for Patroni.'
start_server
for server in s2 s3; do
    enroll $server $server true
    start $server
done
enroll client vault-1 false
python3 "${0%/*}/hold-sockets.py" 8500,8501 praetor agent -config-dir=client -pid-file=client.pid >client.log 2>&1 &
sockets=$!
enroll db db-1 false -no-gossip
start db
await prints '"db-1".*"vault-1"' api catalog/nodes
await is_healthy server

step 'The applications start.'
# PostgreSQL refuses to run as root.
start_patroni() { PATRONI_CONSUL_TOKEN=$CONSUL_HTTP_TOKEN unshare --map-user=1 --map-group=1 patroni "$1.yml" >"$1.log" 2>&1 & }
start_patroni first
create_token vault
# shellcheck source=/dev/null
source "${0%/*}/start-vault.sh"
await call 8200 sys/health
call 8200 sys/mounts/secret -d '{"type": "kv"}'
await curl -sf http://127.0.0.1:8008/primary
start_patroni second
create_token nomad
# shellcheck source=/dev/null
source "${0%/*}/start-nomad.sh"
run_page 'nomad setup|policy-nomad-tasks'
await prints '"batman/first".*"batman/second"' api 'health/service/batman?passing'

# The task restarts whenever the healthy instances of PostgreSQL or Vault change.
cat >app.nomad <<'HCL'
job "app" {
  group "app" {
    task "app" {
      driver = "raw_exec"
      consul {}
      config {
        command = "sleep"
        args    = ["infinity"]
      }
      template {
        destination = "local/backends"
        splay       = "0s"
        data        = "{{ range service \"batman\" }}{{ .Port }},{{ end }}{{ range service \"vault\" }}{{ .Port }},{{ end }}"
      }
    }
  }
}
HCL
nomad job run -detach app.nomad
await responds "$NOMAD/allocations" '"ClientStatus":"running"'
await grep -qx 5432,5433,8200,8210, nomad/alloc/*/app/local/backends

holder() { api "kv/$1" | grep -o '"Session": *"[^"]*"'; }
task() { curl -sf "$NOMAD/allocations" | grep -oE '"(Restarts|StartedAt|ClientStatus)":[^,]*'; }
vault_lock=$(holder vault/core/lock) patroni_lock=$(holder service/batman/leader) first_task=$(task)

check() {
    await curl -sf http://127.0.0.1:8008/primary
    [[ $(holder service/batman/leader) == "$patroni_lock" ]] || fail 'Patroni has lost its lock'
    ! grep -i 'demot' first.log || fail 'Patroni has demoted its primary'
    [[ $(task) == "$first_task" ]] || fail "Nomad has restarted the task: $(curl -s "$NOMAD/allocations")"
    [[ $(holder vault/core/lock) == "$vault_lock" ]] || fail 'Vault has lost its lock'
    ! grep 'leadership lost' vault-8200.log || fail 'Vault has stepped down'
    call 8200 secret/db -d '{"password": "hush"}' || fail 'Vault cannot write'
}

# Makes a server the leader, which is the worst one to lose.
lead() {
    prints "${address[$1]}" at "$1" status/leader ||
        { at "$1" "operator/raft/transfer-leader?id=$(at "$1" agent/self | grep -o '"NodeID": *"[^"]*' | head -1 | cut -d'"' -f4)" -X POST && false; }
}

# Waits until the catalog shows a server as failed, by when the applications have had to do without it.
await_failure() { await prints "\"Node\":\"${1/server/s1}\",\"CheckID\":\"serfHealth\"" api health/state/critical; }

for server in server s2 s3; do
    for signal in KILL STOP; do
        step "$server is the leader, and gets SIG$signal."
        await lead $server
        pid=$(<$server.pid)
        kill -$signal "$pid"
        await_failure $server
        check
        if [[ $signal == KILL ]]; then start $server; else kill -CONT "$pid"; fi
        await prints '^\[\]$' api health/state/critical
        await is_healthy $server
        check
    done
done

# Prints how often an agent has started.
starts() { grep -c 'Consul agent running' "$1.log"; }
has_started() { (($(starts "$1") > $2)); }

# restart DIRECTORY [COMMAND]...: stops an agent as `systemctl restart` does, and starts it with the command.
restart() {
    local pid before
    pid=$(<"$1.pid") before=$(starts "$1")
    kill -ALRM "$pid"
    await is_gone "$pid"
    "${@:2}"
    await has_started "$1" "$before"
    step "$1 is back."
}

# Waits until Patroni has run ten more cycles, which is longer than any of the applications takes to react.
cycles() { grep -c 'the leader with the lock' first.log; }
has_cycled() { (($(cycles) >= $1)); }
settle() { await has_cycled $(($(cycles) + 10)); }

step "Patroni's agent restarts, and refuses connections meanwhile."
restart db start db
settle
check

step "The agent of Vault and Nomad restarts, while its sockets stay open."
restart client true
settle
check

step 'That agent restarts again, and refuses connections meanwhile.'
kill "$sockets"
restart client start client
settle
check
echo PASSED
