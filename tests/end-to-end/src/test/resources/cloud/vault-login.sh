#!/bin/bash
# Logs the mesh CA in to a real Vault ($2) with AWS credentials. Vault has a mock of STS verify the signatures.
# shellcheck source=/dev/null
source "${0%/*}/common.sh"

readonly STS=http://127.0.0.1:9000 VAULT=http://127.0.0.1:8200 API=http://127.0.0.1:8500/v1
readonly ROLES=arn:aws:iam::123456789012:role
export AWS_REGION=eu-west-1 AWS_ENDPOINT_URL_STS=$STS
python3 "${0%/*}/sts_mock.py" 9000 >mock.log 2>&1 &
"$2" server -dev -dev-no-store-token -dev-root-token-id=root >vault.log 2>&1 &
await curl -sf "$STS"
await grep 'Root Token:' vault.log

vault() { curl -sS --fail-with-body -H 'X-Vault-Token: root' -d "$2" "$VAULT/v1/$1" || fail "Vault rejected $1"; }
vault sys/policy/ca '{"policy": "path \"*\" { capabilities = [\"create\", \"read\", \"update\", \"delete\", \"sudo\"] }"}'
vault sys/auth/aws '{"type": "aws"}'
vault auth/aws/config/client "{\"sts_endpoint\": \"$STS\", \"sts_region\": \"eu-west-1\", \"iam_endpoint\": \"$STS\",
    \"iam_server_id_header_value\": \"vault.test\"}"
for role in server assumed web filed; do
    vault "auth/aws/role/$role" "{\"auth_type\": \"iam\", \"bound_iam_principal_arn\": \"$ROLES/$role\",
        \"resolve_aws_unique_ids\": false, \"token_policies\": \"ca\"}"
done

mkdir credentials
printf web-hush >credentials/token
printf '[ca]\naws_access_key_id = "filed"\naws_secret_access_key = filed-hush\n[run]\ncredential_process = touch ran\n' \
    >credentials/keys
cat >ca.hcl <<HCL
connect {
  ca_provider = "vault"
  ca_credential_dirs = ["$PWD/credentials"]
  ca_config {
    address = "$VAULT"
    root_pki_path = "root"
    intermediate_pki_path = "signing"
    auth_method {
      type = "aws"
      params = { type = "iam", role = "server", header_value = "vault.test" }
    }
  }
}
HCL

echo '# The CA starts with the identity in the environment.'
AWS_ACCESS_KEY_ID=server AWS_SECRET_ACCESS_KEY=server-hush AWS_SESSION_TOKEN=server-session \
    praetor agent -dev -config-file=ca.hcl >agent.log 2>&1 &
await responds "$API/agent/connect/ca/leaf/first" BEGINCERTIFICATE
grep -x 'GetCallerIdentity server eu-west-1 sts.eu-west-1.amazonaws.com' callers || fail "signed as $(<callers)"

echo '# It logs in again when its token is gone.'
: >callers
vault sys/leases/revoke-prefix/auth/aws/login '{"sync": true}'
await responds "$API/agent/connect/ca/leaf/second" BEGINCERTIFICATE
grep 'GetCallerIdentity server' callers || fail 'there was no second login'

# Sets the CA configuration, and expects a response: configure PARAMS PATTERN [ADDRESS]
configure() {
    : >callers
    local response
    response=$(curl -sS -w ' status %{http_code}' -X PUT "$API/connect/ca/configuration" -d "{\"Provider\": \"vault\",
        \"Config\": {\"Address\": \"${3:-$VAULT}\", \"RootPKIPath\": \"root\", \"IntermediatePKIPath\": \"signing\",
        \"AuthMethod\": {\"Type\": \"aws\", \"Params\": {\"header_value\": \"vault.test\", $1}}}}" | tee -a api.log)
    [[ $response =~ $2 ]] || fail "$1: $response"
}

echo '# Other credentials.'
configure '"access_key": "user", "secret_key": "user-hush", "role_arn": "'$ROLES'/assumed"' 'status 200'
grep 'AssumeRole user' callers || fail 'the role was not assumed'
configure '"web_identity_token_file": "'"$PWD"'/credentials/token", "role_arn": "'$ROLES'/web"' 'status 200'
configure '"filename": "'"$PWD"'/credentials/keys", "profile": "ca", "region": "us-east-1"' 'status 200'
grep -x 'GetCallerIdentity filed us-east-1 sts.amazonaws.com' callers || fail "signed as $(<callers)"

echo '# Rejected logins leave the CA working.'
configure '"role": "web"' 'does not belong to the role'
configure '"access_key": "server", "secret_key": "wrong-hush", "session_token": "a-session"' 'security-token:hidden'
configure '"access_key": "a", "secret_key": "wrong-hush", "role_arn": "'$ROLES'/web"' 'STS returned 403'
configure '"filename": "'"$PWD"'/credentials/keys", "profile": "run"' 'has no aws_access_key_id'
configure '"role": "server"' 'AWS identity may not be used with' "$STS"
configure '"role_arn": "'$ROLES'/assumed"' 'may not be chosen through the API'
[[ ! -s callers && ! -e ran ]] || fail 'a rejected configuration was used'
await responds "$API/agent/connect/ca/leaf/third" BEGINCERTIFICATE

curl -sf "$API/agent/self" >>api.log
! grep -E -- '-hush|(server|a)-session' agent.log api.log || fail 'a secret was disclosed'
echo PASSED
