#!/bin/bash
# Stores a secret through one real Vault server ($2), kills it, and reads the secret from its standby.
# shellcheck source=/dev/null
source "${0%/*}/cluster.sh"

start_cluster vault-1
create_token vault

# shellcheck source=/dev/null
source "${0%/*}/start-vault.sh"

echo '# The active server stores a secret.'
await call 8200 sys/health
call 8200 sys/mounts/secret -d '{"type": "kv"}'
call 8200 secret/db -d '{"password": "hush"}'
prints vault/logical/ api 'kv/vault/?keys' || fail 'the secret is not in the KV store'

echo '# After a crash, the standby takes over.'
session=$(api kv/vault/core/lock | python3 -c 'import json, sys; print(json.load(sys.stdin)[0]["Session"])')
kill -KILL "$ACTIVE_VAULT"
# Two waits, because the session expires first, and then the lock delay passes.
await prints '^\[\]$' api "session/info/$session"
await grep -q 'acquired lock' vault-8210.log
await call 8210 sys/health
prints '"password":"hush"' call 8210 secret/db || fail 'the secret was lost'
call 8210 secret/db -d '{"password": "new"}'
await prints '^8210$' ports active
pass
