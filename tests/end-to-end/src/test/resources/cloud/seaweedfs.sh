# shellcheck shell=bash
# Sourced by the scripts that use SeaweedFS. $2 is the weed executable.
# shellcheck source=/dev/null
source "${0%/*}/common.sh"

readonly S3=http://127.0.0.1:8333 WEED=$2 SECRET=s3cr3t-key
s3() { curl -sf --aws-sigv4 aws:amz:eu-west-1:s3 -u "id:$SECRET" -H 'x-amz-content-sha256: UNSIGNED-PAYLOAD' "$@"; }
keys() { s3 "$S3/backups" | grep -o '<Key>[^<]*' | cut -d '>' -f 2; }
# SeaweedFS also creates the bucket if the agent's upload arrives first.
create_bucket() { s3 -X PUT "$S3/backups" || s3 "$S3/backups"; }

mkdir data
cat >s3.json <<EOF
{"identities": [{"name": "test", "credentials": [{"accessKey": "id", "secretKey": "$SECRET"}], "actions": ["Admin"]}]}
EOF

start_seaweedfs() {
    "$WEED" server -ip=127.0.0.1 -ip.bind=127.0.0.1 -dir=data -s3 -s3.config=s3.json -master.peers=none \
        -master.telemetry=false -master.volumeSizeLimitMB=16 -volume.max=20 -volume.minFreeSpace=0 >weed.log 2>&1 &
    await create_bucket
}
