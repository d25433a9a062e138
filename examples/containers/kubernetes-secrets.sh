#!/bin/sh
# kubernetes-secrets.sh NAMESPACE DIRECTORY: generates the keys and tokens for kubernetes.yaml in DIRECTORY, and stores
# them in the namespace. The CA's private key stays in DIRECTORY. A later run only renews the server certificate.
set -eu
if [ $# != 2 ]; then
    echo "usage: $0 NAMESPACE DIRECTORY" >&2
    exit 2
fi
namespace=$1 directory=$2
umask 077

uuid() {
    od -An -N16 -tx1 /dev/urandom | tr -d ' \n' | sed -E 's/(.{8})(.{4})(.{4})(.{4})/\1-\2-\3-\4-/'
}

# Creates or updates an object.
store() {
    kubectl create "$@" --dry-run=client -o yaml | kubectl apply --server-side -n "$namespace" -f -
}

stored_ca=$(kubectl get configmap praetor-ca -n "$namespace" --ignore-not-found -o 'jsonpath={.data.ca\.crt}')
if [ -n "$stored_ca" ] && [ "$stored_ca" != "$(cat "$directory/consul-agent-ca.pem" 2>/dev/null)" ]; then
    echo "$directory does not hold the CA of the namespace $namespace. Pass the directory of the first run." >&2
    exit 1
fi

mkdir -p "$directory"
(
    cd "$directory"
    [ -f consul-agent-ca.pem ] || praetor tls ca create
    rm -f dc1-server-consul-0.pem dc1-server-consul-0-key.pem
    praetor tls cert create -server -additional-dnsname=praetor-api -additional-dnsname="praetor-api.$namespace" \
        -additional-dnsname="praetor-api.$namespace.svc" -additional-dnsname="praetor-api.$namespace.svc.cluster.local"
)
store secret generic praetor-tls --from-file=ca.crt="$directory/consul-agent-ca.pem" \
    --from-file=tls.crt="$directory/dc1-server-consul-0.pem" --from-file=tls.key="$directory/dc1-server-consul-0-key.pem"
[ -z "$stored_ca" ] || exit 0

[ -s "$directory/gossip.key" ] || praetor keygen >"$directory/gossip.key"
[ -s "$directory/management.token" ] || uuid >"$directory/management.token"
[ -s "$directory/agent.token" ] || uuid >"$directory/agent.token"
cat >"$directory/keys.hcl" <<END
encrypt = "$(cat "$directory/gossip.key")"
acl {
  tokens {
    initial_management = "$(cat "$directory/management.token")"
    agent = "$(cat "$directory/agent.token")"
  }
}
END
store secret generic praetor-keys --from-file="$directory/keys.hcl" --from-file="$directory/management.token" \
    --from-file="$directory/agent.token"
# Stored last, because it marks the setup as complete.
store configmap praetor-ca --from-file=ca.crt="$directory/consul-agent-ca.pem"
