#!/bin/bash
# Stores a secret through one real Vault server ($2), kills it, and reads the secret from its standby.
# shellcheck source=/dev/null
source "${0%/*}/cluster.sh"

start_cluster vault-1
create_token vault

# Starts a sealed Vault server on a port.
start_vault() {
    cat >"$1.hcl" <<HCL
api_addr      = "http://127.0.0.1:$1"
disable_mlock = true
listener "tcp" {
  address     = "127.0.0.1:$1"
  tls_disable = true
}
HCL
    CONSUL_HTTP_TOKEN=$TOKEN vault server -config=vault-storage.hcl -config="$1.hcl" >"vault-$1.log" 2>&1 &
    await curl -sf "http://127.0.0.1:$1/v1/sys/seal-status"
}

# call PORT PATH [CURL_OPTION]...
call() { curl -sS --fail-with-body -H "X-Vault-Token: ${root-}" "http://127.0.0.1:$1/v1/$2" "${@:3}"; }

# Prints the ports of the healthy instances with a tag.
ports() { api "health/service/vault?passing&tag=$1" | grep -o '"Port": *[0-9]*' | sort -u | tr -cd '0-9'; }

start_vault 8200
first=$!
read -r key root < <(call 8200 sys/init -d '{"secret_shares": 1, "secret_threshold": 1}' |
    python3 -c 'import json, sys; keys = json.load(sys.stdin); print(keys["keys"][0], keys["root_token"])')
call 8200 sys/unseal -d "{\"key\": \"$key\"}"
await prints '^8200$' ports active
start_vault 8210
call 8210 sys/unseal -d "{\"key\": \"$key\"}"
await prints '^8210$' ports standby

echo '# The active server stores a secret.'
await call 8200 sys/health
call 8200 sys/mounts/secret -d '{"type": "kv"}'
call 8200 secret/db -d '{"password": "hush"}'
prints vault/logical/ api 'kv/vault/?keys' || fail 'the secret is not in the KV store'

echo '# After a crash, the standby takes over.'
session=$(api kv/vault/core/lock | python3 -c 'import json, sys; print(json.load(sys.stdin)[0]["Session"])')
kill -KILL "$first"
# Two waits, because the session expires first, and then the lock delay passes.
await prints '^\[\]$' api "session/info/$session"
await grep -q 'acquired lock' vault-8210.log
await call 8210 sys/health
prints '"password":"hush"' call 8210 secret/db || fail 'the secret was lost'
call 8210 secret/db -d '{"password": "new"}'
await prints '^8210$' ports active
pass
