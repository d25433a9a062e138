#!/bin/bash
# Saves scheduled snapshots to SeaweedFS and restores one of them. $2 is the weed executable.
# shellcheck source=/dev/null
source "${0%/*}/seaweedfs.sh"

readonly API=http://127.0.0.1:8500/v1
deleted() { ! keys | grep -x "$1"; }

cat >agent.hcl <<EOF
snapshot_agent {
  embedded = true
  snapshot { interval = "1s", retain = 2 }
  backup_destinations {
    local_storage = [{ path = "local" }]
    aws_storage = [{
      s3_bucket = "backups", s3_region = "eu-west-1", s3_endpoint = "$S3", s3_force_path_style = true
      access_key_id = "id", secret_access_key = "$SECRET"
    }]
  }
}
EOF

echo '# While S3 is down, local snapshots continue and the status has the error.'
praetor agent -dev -config-file agent.hcl >agent.log 2>&1 &
agent=$!
await responds "$API/praetor/backup" '"local","LastSuccess":"[^"]+","LastError":"".*"s3://backups","LastSuccess":null,"LastError":"failed'
head -c 300000 /dev/urandom >value
curl -sf -X PUT --data-binary @value "$API/kv/value" >/dev/null

echo '# A success clears the error.'
start_seaweedfs
await responds "$API/praetor/backup" '"s3://backups","LastSuccess":"[^"]+","LastError":""'

echo '# Retention deletes old snapshots and nothing else.'
own=$(keys | grep -E '^consul-snapshot/consul-[0-9]{19}\.snap$' | tail -n 1)
old=consul-snapshot/consul-1000000000000${own: -11}
others=(consul-snapshot/consul-1000000000000000000.snap consul-snapshot/consul-notes.snap "consul-snapshot/consul-x/${old#*/}" "other/${old#*/}")
for key in "${others[@]}" "$old"; do
    s3 -X PUT --data-binary x "$S3/backups/$key"
done
await deleted "$old"
kill "$agent"
wait "$agent" || true
for key in "${others[@]}"; do
    s3 "$S3/backups/$key" >/dev/null || fail "$key was deleted"
done

echo '# The newest snapshot restores into a new cluster.'
s3 -o restored.snap "$S3/backups/$(keys | grep -E '^consul-snapshot/consul-[0-9]{19}\.snap$' | sort | tail -n 1)"
praetor agent -dev >restored.log 2>&1 &
await responds "$API/status/leader" :
praetor snapshot restore restored.snap
curl -sf "$API/kv/value?raw" | cmp - value

echo "# The snapshot agent uses the SDK's credential chain, and reports a wrong key."
once=(snapshot agent -interval=0 -retain=1 -aws-s3-bucket=backups -aws-s3-region=eu-west-1 "-aws-s3-endpoint=$S3"
    -aws-s3-force-path-style -aws-s3-key-prefix=once)
! praetor "${once[@]}" >missing.log 2>&1 || fail 'saved without credentials'
grep 'no AWS credentials found' missing.log
! AWS_ACCESS_KEY_ID=id AWS_SECRET_ACCESS_KEY=wrong-$SECRET praetor "${once[@]}" >wrong.log 2>&1 || fail 'saved with a wrong key'
grep 'PutObject returned 403' wrong.log
mkdir .aws
printf '[default]\naws_access_key_id = id\naws_secret_access_key = %s\n' "$SECRET" >.aws/credentials
praetor "${once[@]}"
praetor "${once[@]}"
[ "$(keys | grep -c ^once/)" = 1 ] || fail "expected one snapshot: $(keys)"
praetor "${once[@]}" -aws-s3-static-snapshot-name=latest.snap
s3 -o latest.snap "$S3/backups/latest.snap"
praetor snapshot inspect latest.snap >/dev/null

! grep "$SECRET" agent.log missing.log wrong.log || fail 'a log has the secret'
echo PASSED
