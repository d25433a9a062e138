#!/bin/bash
# Checks the S3 behavior that SeaweedFS does not show: roles, encryption, retries, paging, checksums and proxies.
# shellcheck source=/dev/null
source "${0%/*}/common.sh"

readonly MOCK=http://127.0.0.1:9000
python3 "${0%/*}/s3_mock.py" 9000 >mock.log 2>&1 &
praetor agent -dev >agent.log 2>&1 &
await curl -sf "$MOCK"
await responds http://127.0.0.1:8500/v1/status/leader :

mkdir scratch
praetor snapshot agent -interval=0 -retain=2 -local-scratch-path=scratch -aws-s3-bucket=b -aws-s3-region=eu-west-1 \
    "-aws-s3-endpoint=$MOCK" -aws-s3-force-path-style -aws-s3-enable-kms -aws-s3-kms-key=my-key \
    -aws-access-key-id=id -aws-secret-access-key=secret -aws-role-arn=my-role "-aws-sts-endpoint=$MOCK"

for expected in 'Action=AssumeRole&.*RoleArn=my-role' 'x-amz-security-token: role-session' \
    'x-amz-server-side-encryption: aws:kms' 'x-amz-server-side-encryption-aws-kms-key-id: my-key' \
    'PUT /b/consul-snapshot/consul-.* 503' 'DELETE /b/consul-snapshot/consul-1000000000001[0-9]*.snap'; do
    grep -iq "$expected" mock.log || fail "no request matches: $expected"
done
[ "$(grep -c DELETE mock.log)" = 1 ] || fail 'a retained snapshot was deleted'
! grep -iE 'x-amz-.*checksum|aws-chunked' mock.log || fail 'the upload has an optional checksum'
praetor snapshot inspect uploaded.snap >/dev/null
rmdir scratch

echo "# The mock's ETag is never the digest, so the stored content decides."
once=(snapshot agent -interval=0 -aws-s3-bucket=b -aws-s3-region=eu-west-1 -aws-s3-force-path-style)
key=(-aws-access-key-id=id -aws-secret-access-key=secret)
! praetor "${once[@]}" "${key[@]}" "-aws-s3-endpoint=$MOCK" >etag.log 2>&1 || fail 'accepted a wrong ETag'
grep 'returned the ETag 0000.*the stored object differs' etag.log
praetor "${once[@]}" "${key[@]}" "-aws-s3-endpoint=$MOCK" -aws-s3-static-snapshot-name=intact

echo "# S3 and the credential chain's STS client log in to the proxy, which then denies the tunnel."
export HTTPS_PROXY=http://u:p@127.0.0.1:9000 AWS_MAX_ATTEMPTS=1
once+=(-aws-s3-endpoint=https://s3.test)
! praetor "${once[@]}" "${key[@]}" >proxy.log 2>&1 || fail 'saved without a tunnel'
echo token >token
! AWS_REGION=eu-west-1 AWS_ROLE_ARN=role AWS_WEB_IDENTITY_TOKEN_FILE=$PWD/token AWS_ENDPOINT_URL_STS=https://sts.test \
    praetor "${once[@]}" >>proxy.log 2>&1 || fail 'saved without credentials'
for host in s3 sts; do
    grep "tunnel $host.test:443 Basic dTpw" mock.log || fail "$host did not use the proxy"
done
echo PASSED
