#!/bin/bash
# Stores and locks the state of a real OpenTofu ($2). Its only resource is built in, so it downloads no provider.
# shellcheck source=/dev/null
source "${0%/*}/cluster.sh"

start_cluster ci-1
create_token opentofu

mkdir first second
cat >main.tf <<'HCL'
variable "color" {}
resource "terraform_data" "paint" {
  input = var.color
  provisioner "local-exec" {
    command = "touch ../applying; until [ -e ../proceed ]; do sleep 0.1; done"
  }
}
output "color" { value = terraform_data.paint.output }
HCL
# Runs OpenTofu in one of the working directories: tofu_in DIRECTORY COMMAND [ARGUMENT]...
tofu_in() { CONSUL_HTTP_TOKEN=$TOKEN TF_INPUT=0 tofu -chdir="$1" "$2" -no-color "${@:3}"; }
for copy in first second; do
    cp main.tf backend.tf "$copy"
    tofu_in "$copy" init >>tofu.log 2>&1 || fail 'init failed'
done

echo '# A running apply locks out a second one.'
tofu_in first apply -auto-approve -var color=blue >>tofu.log 2>&1 &
apply=$!
await test -e applying
! tofu_in second apply -auto-approve -var color=red >locked.log 2>&1 || fail 'both runs got the lock'
grep -q 'Error acquiring the state lock' locked.log || fail 'the second run failed for another reason'
touch proceed
wait "$apply" || fail 'the first run failed'

echo '# The other directory reads the state, and can now change it.'
prints '^blue$' tofu_in second output -raw color || fail 'the state is missing'
tofu_in second apply -auto-approve -var color=green >>tofu.log 2>&1 || fail 'the lock was not released'
prints '"color":\{"value":"green"' api 'kv/tofu/network/state?raw' || fail 'the key lacks the new state'
await prints '^\[\]$' api session/list

echo '# The history records other keys, but not the state.'
api kv/other/last -X PUT -d 1
await prints other/last api 'praetor/history?kind=key'
! prints tofu/ api 'praetor/history?kind=key' || fail 'the history has the state'
pass
