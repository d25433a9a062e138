# shellcheck shell=bash
# Sourced to start an active Vault server on port 8200 and a standby on 8210, with the token in $TOKEN.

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
# shellcheck disable=SC2034 # for the script that sources this
ACTIVE_VAULT=$!
read -r key root < <(call 8200 sys/init -d '{"secret_shares": 1, "secret_threshold": 1}' |
    python3 -c 'import json, sys; keys = json.load(sys.stdin); print(keys["keys"][0], keys["root_token"])')
call 8200 sys/unseal -d "{\"key\": \"$key\"}"
await prints '^8200$' ports active
start_vault 8210
call 8210 sys/unseal -d "{\"key\": \"$key\"}"
await prints '^8210$' ports standby
