#!/bin/bash
# Loses a cluster from init, and rebuilds it from an encrypted backup in SeaweedFS. $3 is the guide that it follows.
# shellcheck source=/dev/null
source "${0%/*}/seaweedfs.sh"

api() { curl -sS --fail-with-body -H "X-Consul-Token: $CONSUL_HTTP_TOKEN" "http://127.0.0.1:8500/v1/$1" "${@:2}"; }
shows() { [[ $(api "$1" | tr -d ' \n') =~ $2 ]]; }
start() { praetor agent -config-dir="$1" >>"$1.log" 2>&1 & }

# rejects MESSAGE COMMAND...
rejects() {
    ! "${@:2}" >rejected.log 2>&1 || fail "succeeded: ${*:2}"
    grep -F -- "$1" rejected.log || fail "expected the error: $1"
}

init() {
    praetor init -config-dir="$1" -node="$1" -datacenter=east -bind=127.0.0.1 >init.log
    CONSUL_HTTP_TOKEN=$(<"$1/management.token")
    export CONSUL_HTTP_TOKEN
    start "$1"
    await shows catalog/nodes "\"$1\""
}

# join NODE ADDRESS [TOKEN_OPTION]
join() {
    praetor join-token create "${@:3}" >join.token
    praetor join -config-dir="$1" -node="$1" -bind="$2" -client="$2" @join.token >join.log
    start "$1"
    await shows "health/node/$1" '"passing"'
}

age-keygen -o backup.key
age-keygen -o spare.key
cat >schedule.hcl <<EOF
snapshot_agent {
  embedded = true
  snapshot { retain = 1, recipients = ["$(age-keygen -y backup.key)", "$(age-keygen -y spare.key)"] }
  aws_storage {
    s3_bucket = "backups", s3_region = "eu-west-1", s3_endpoint = "$S3", s3_force_path_style = true
    access_key_id = "id", secret_access_key = "$SECRET"
  }
}
EOF
start_seaweedfs
init old
server=$! old_token=$CONSUL_HTTP_TOKEN
join c1 127.0.0.3
client=$!
praetor services register -http-addr=127.0.0.3:8500 -name=web
head -c 300000 /dev/urandom >value
api kv/value -X PUT --data-binary @value

echo '# A private key fails the reload, and is not logged.'
private_key=$(tail -n 1 backup.key)
sed "s/age1[a-z0-9]*/$private_key/" schedule.hcl >old/schedule.hcl
rejects 'is a private key' praetor reload
! grep -F "$private_key" ./*.log || fail 'a log has the private key'

echo '# The encrypted snapshot replaces an unencrypted one.'
praetor snapshot agent -interval=0 -local-path=plain >/dev/null
plain=$(echo plain/*.snap)
s3 -X PUT --data-binary x "$S3/backups/consul-snapshot/consul-1000000000000${plain: -11}"
cp schedule.hcl old/
praetor reload
await shows praetor/backup '"LastSuccess":"[^"]+","LastError":""'
saved=$(keys)
[[ $saved =~ ^consul-snapshot/consul-[0-9]{19}\.snap\.age$ ]] || fail "unexpected objects: $saved"
kill -KILL "$server"
wait "$server" || true
rm -r old
s3 -o backup.snap.age "$S3/backups/$saved"

echo '# The new cluster leaves the backup alone while it is empty.'
mkdir s1
cp schedule.hcl s1/
init s1
await shows praetor/backup theclusterisempty

echo '# Encrypted and truncated input changes nothing, so the new token stays valid.'
restore=$(grep '^age -d' "$3")
rejects "${restore/backup.key/KEY}" praetor snapshot restore backup.snap.age
rejects 'the snapshot is encrypted' api snapshot -X PUT --data-binary @backup.snap.age
rejects 'unexpected EOF' praetor snapshot restore - < <(head -c -1 backup.snap.age | age -d -i backup.key)
rejects 'unexpected EOF' praetor snapshot restore - < <(age -d -i spare.key backup.snap.age | head -c -1)
api acl/token/self >/dev/null

echo "# The guide's steps bring back the data, the tokens and the machines."
bash -o pipefail -c "$restore"
CONSUL_HTTP_TOKEN=$old_token
api 'kv/value?raw' | cmp - value
join s2 127.0.0.2 -server
kill -KILL "$client"
wait "$client" || true
rm -r c1/{cluster.json,cluster,ca.pem,data/serf}
join c1 127.0.0.3
await shows 'health/service/web?passing' '"c1"'

echo '# The schedule continues, and is still encrypted.'
await shows praetor/backup '"LastSuccess":"[^"]+","LastError":""'
keys | grep -Fx "$saved" || fail "the old cluster's snapshot was deleted"
new=$(keys | grep -Fxv "$saved") || fail 'no new snapshot'
praetor snapshot inspect <(s3 "$S3/backups/$new" | age -d -i spare.key) | grep KVS
echo PASSED
