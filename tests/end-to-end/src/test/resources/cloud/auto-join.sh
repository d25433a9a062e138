#!/bin/bash
# Joins a client agent to a server through a mock of EC2, with a role that a mock of STS grants. Then checks
# exec= entries on that server.
# shellcheck source=/dev/null
source "${0%/*}/common.sh"

readonly MOCK=http://127.0.0.1:9000
python3 "${0%/*}/ec2_mock.py" 9000 >mock.log 2>&1 &
await curl -sf "$MOCK"

printf web-identity >token
export AWS_REGION=eu-west-1 AWS_ENDPOINT_URL_STS=$MOCK AWS_ROLE_ARN=arn:aws:iam::123456789012:role/praetor \
    AWS_WEB_IDENTITY_TOKEN_FILE=$PWD/token

echo '# Errors and empty results are retried.'
praetor agent -node=client -bind=127.0.0.2 -client=127.0.0.2 -data-dir=client -retry-interval=200ms \
    -retry-join="provider=aws tag_key=role tag_value=server endpoint=$MOCK" >client.log 2>&1 &
await grep 'Cannot discover address.*UnauthorizedOperation' client.log
: >instances
await grep 'Discovered servers' client.log

echo '# The next attempt finds the new server.'
# Its own command first prints an address, and then hangs.
printf '%s\n' 'mkdir once && exec echo 127.0.0.9' 'sleep 600 & echo $! >child; wait' >find-servers
praetor agent -dev -node=server -bind=127.0.0.3 -client=127.0.0.3 -retry-interval-wan=200ms \
    -retry-join-wan='exec=sh find-servers role-secret' >server.log 2>&1 &
server=$!
echo 127.0.0.3 >instances
await responds http://127.0.0.2:8500/v1/status/leader 127.0.0.3

echo '# A command runs for each attempt, but only from the configuration.'
await grep 'Discovered servers.*127.0.0.9' server.log
await test -s child
readonly API=http://127.0.0.3:8500/v1
responds "$API/agent/self" '"exec=shhidden"' || fail 'agent/self shows the arguments'
for query in '' '?wan=1'; do
    status=$(curl -s -o response -w '%{http_code}' -X PUT "$API/agent/join/exec=touch%20ran$query")
    [[ $status == 500 ]] || fail "agent/join returned $status"
done
token=$(curl -sf -d '{"PeerName": "a"}' "$API/peering/token" | python3 -c '
import base64, json, sys, uuid
token = json.loads(base64.b64decode(json.load(sys.stdin)["PeeringToken"]))
token |= {"ServerAddresses": ["exec=touch ran :8503"], "PeerID": str(uuid.uuid4()), "ServerName": "server.other"}
print(base64.b64encode(json.dumps(token).encode()).decode())')
curl -s -d "{\"PeerName\": \"b\", \"PeeringToken\": \"$token\"}" "$API/peering/establish" | tee response
grep -q 'exec=touch' response || fail 'the peering did not fail on its address'
[[ ! -e ran ]] || fail 'a request ran a command'

echo '# A running command ends with the agent.'
kill "$server"
wait "$server" || true
await sh -c "! grep -a sleep /proc/$(<child)/cmdline"

! grep -E 'role-secret|role-session' client.log server.log || fail 'the log has a secret'
echo PASSED
