# shellcheck shell=bash
# Sourced to start Nomad with the token in $TOKEN.

CONSUL_HTTP_TOKEN=$TOKEN bash "${0%/*}/run-nomad.sh" nomad >nomad.log 2>&1 &
readonly NOMAD=http://127.0.0.1:4646/v1
await responds "$NOMAD/nodes" '"Status":"ready"'
grep 'fingerprint modules skipped' nomad.log | grep -q env_aws || fail 'Nomad has run its cloud fingerprinters'
await prints '"Service":"nomad-client"' api 'health/service/nomad-client?passing'
