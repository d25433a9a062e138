#!/bin/bash
# Logs in with each source of AWS credentials, against a mock of STS, IAM and the instance metadata service.
# shellcheck source=/dev/null
source "${0%/*}/common.sh"

readonly MOCK=http://127.0.0.1:9000
export AWS_EC2_METADATA_SERVICE_ENDPOINT=$MOCK
python3 "${0%/*}/login_mock.py" 9000 >mock.log 2>&1 &
praetor agent -dev -hcl 'acl { enabled = true, tokens { initial_management = "root" } }' >agent.log 2>&1 &
await curl -sf "$MOCK"

put() { curl -sf -X PUT -H 'X-Consul-Token: root' "http://127.0.0.1:8500/v1/acl/$1" -d "$2"; }
await put auth-method '{"Name": "aws", "Type": "aws-iam", "Config": {"EnableIAMEntityDetails": true,
    "BoundIAMPrincipalARNs": ["arn:aws:iam::123456789012:role/web"],
    "STSEndpoint": "'"$MOCK"'", "IAMEndpoint": "'"$MOCK"'"}}'
await put binding-rule '{"AuthMethod": "aws", "BindType": "service", "BindName": "web"}'

log_in() {
    rm -f token signer
    praetor login -method=aws -aws-auto-bearer-token -aws-include-entity -aws-sts-endpoint="$MOCK" \
        -token-sink-file=token "$@" >login.log 2>&1
}

# Logs in, and checks the key, region and session token that the server presented to STS.
signs_as() {
    log_in "${@:2}" || fail "no login as $1"
    [[ -s token && $(<signer) == "$1" ]] || fail "signed as $(<signer), not as $1"
}

fails_with() {
    ! log_in || fail "logged in despite: $1"
    grep -q "$1" login.log || fail "the error is not: $1"
    ! grep hush login.log || fail 'the error has a secret'
}

fails_with 'no AWS region found'
AWS_REGION=us-east-2 AWS_EC2_METADATA_DISABLED=false signs_as 'INSTANCE us-east-2 instance-session'

mkdir .aws
cat >.aws/credentials <<END
[default] # personal
AWS_ACCESS_KEY_ID = DEFAULT ; rotated in May
aws_secret_access_key: hush
# aws_session_token = old
END
cat >.aws/config <<END
[default]
  region = eu-west-1
[ profile  "work" ] ; office
region = eu-north-1
s3 =
  region = nested
aws_access_key_id = WORK
aws_secret_access_key = hush==
aws_session_token = work-session
END
signs_as 'DEFAULT eu-west-1 None'
AWS_DEFAULT_PROFILE=work signs_as 'WORK eu-north-1 work-session'
AWS_REGION=us-east-2 AWS_ACCESS_KEY_ID=VARIABLE AWS_SECRET_ACCESS_KEY=hush signs_as 'VARIABLE us-east-2 None'
AWS_REGION=us-east-2 AWS_PROFILE=none fails_with 'no AWS credentials found; set -aws-access-key-id'
echo hush >>.aws/credentials
AWS_USE_FIPS_ENDPOINT=true AWS_USE_DUALSTACK_ENDPOINT=true signs_as 'DEFAULT eu-west-1 None'
rm .aws/credentials

# The machine has a role from here on, which must not replace a source that fails.
export AWS_REGION=us-east-2 AWS_EC2_METADATA_DISABLED=false
cat >.aws/config <<END
[profile work]
aws_access_key_id = WORK
aws_secret_access_key = hush
[profile role]
role_arn = granted
source_profile = work
[profile denied]
role_arn = denied
credential_source = Ec2InstanceMetadata
[profile process]
credential_process = echo '{"Version": 1, "AccessKeyId": "PROCESS", "SecretAccessKey": "hush"}'
[profile failing]
credential_process = exit 3
[profile garbled]
credential_process = echo hush
[profile sso]
sso_session = office
[profile cycle]
role_arn = granted
source_profile = cycle-back
[profile cycle-back]
role_arn = granted
source_profile = cycle
[profile region-only]
region = eu-north-1
END
AWS_PROFILE=role signs_as 'ASSUMED eu-south-1 by-WORK-in-eu-south-1' -aws-region=eu-south-1
AWS_PROFILE=process signs_as 'PROCESS us-east-2 None'
AWS_PROFILE=region-only signs_as 'INSTANCE us-east-2 instance-session'
AWS_PROFILE=denied fails_with 'profile "denied": STS returned 403 AccessDenied'
AWS_PROFILE=failing fails_with 'profile "failing": .*exit value (3)'
AWS_PROFILE=garbled fails_with 'profile "garbled": .*not valid JSON'
AWS_PROFILE=sso fails_with 'has sso_session, which is not supported'
AWS_PROFILE=cycle fails_with 'depends on itself'
AWS_ACCESS_KEY_ID=HALF fails_with 'only one of AWS_ACCESS_KEY_ID and AWS_SECRET_ACCESS_KEY'
AWS_ROLE_ARN=granted AWS_WEB_IDENTITY_TOKEN_FILE=missing fails_with 'web identity.*cannot read missing'
AWS_PROFILE=region-only AWS_CONTAINER_CREDENTIALS_FULL_URI=$MOCK/broken fails_with 'from the container role'
printf '[default]\nhush\n' >.aws/credentials
AWS_PROFILE=role fails_with 'cannot assume a role: .* line 2'
echo PASSED
