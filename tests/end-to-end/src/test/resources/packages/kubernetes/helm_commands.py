"""helm_commands.py ENVOY: runs the programs and options that Consul's Helm chart uses in the image, and Envoy.

The pods have the chart's user and a read-only root file system.
"""

import json
import shutil
import sys

from pods import WORK, Pod, eventually, expect, start_node

AGENT = """
cp /consul/tmp/extra.json /consul/extra/
sed -Ei "s|HOSTNAME|${HOSTNAME?}|g" /consul/extra/extra.json
exec /usr/local/bin/docker-entrypoint.sh consul agent -data-dir=/consul/data -config-dir=/consul/extra
"""
CERTIFICATES = """
cd /consul/tls
consul tls ca create
consul tls cert create -client -additional-ipaddress=10.85.0.12 -dc=dc1 -domain=consul \
    -ca=consul-agent-ca.pem -key=consul-agent-ca-key.pem
mv dc1-client-consul-0.pem tls.crt
mv dc1-client-consul-0-key.pem tls.key
"""


def pod(name, address, script, memory, mounts, files):
    container = {
        "command": ["/bin/sh", "-ec", script],
        "env": [{"name": "CONSUL_DISABLE_PERM_MGMT", "value": "true"}],
        "resources": {"limits": {"memory": memory}},
        "securityContext": {"readOnlyRootFilesystem": True},
        "volumeMounts": [{"name": volume, "mountPath": path} for volume, path in mounts.items()],
    }
    security = {"runAsUser": 100, "runAsGroup": 1000, "fsGroup": 1000}
    return Pod(name, address, {"securityContext": security, "containers": [container]}, files)


def agent(name, address, **settings):
    config = {"node_name": "HOSTNAME", "client_addr": "0.0.0.0", "disable_update_check": True, **settings}
    mounts = dict(data="/consul/data", extra="/consul/extra", values="/consul/tmp", tls="/consul/tls", tmp="/tmp")
    return pod(name, address, AGENT, "1Gi", mounts, {"values": {"extra.json": json.dumps(config)}})


def probe(url):
    return f"""curl {url}/v1/status/leader 2>/dev/null | grep -E '".+"'"""


start_node({})

# The init container of a client agent. No chart value raises its memory limit.
pod("client", "10.85.0.10", CERTIFICATES, "50Mi", {"tls": "/consul/tls"}, {}).await_success()

# The readiness probes, without and with TLS.
server = agent("server", "10.85.0.11", server=True, bootstrap_expect=1, ports={"grpc": 8502})
tls = {"https": {"cert_file": "/consul/tls/tls.crt", "key_file": "/consul/tls/tls.key"}}
expect(eventually(lambda: server.shell(probe("http://127.0.0.1:8500"))), '"10.85.0.11:8300"')
client = agent("client", "10.85.0.12", retry_join=[server.address], tls=tls, ports={"http": -1, "https": 8501})
expect(eventually(lambda: client.shell(probe("-k https://127.0.0.1:8501"))), '"10.85.0.11:8300"')

# The test hook, the snapshot agent and the uninstall hook.
expect(server.shell("consul members | tee /tmp/members | grep -c alive"), "2")
eventually(lambda: server.shell("/bin/consul snapshot agent -interval=0 -local-path=/tmp; ls /tmp/*.snap"))
delete = "curl -s -X DELETE -H 'Authorization: Bearer token' https://10.85.0.12:8501/v1/kv/key"
expect(client.shell(f"{delete} --cacert /consul/tls/consul-agent-ca.pem"), "true")
# 60 means that the CA is not in the system's bundle. Without a bundle, the status would be 77.
expect(client.shell(f"{delete} || echo $?"), "60")

# An image that adds Envoy can run a sidecar.
shutil.copy(sys.argv[1], WORK / "root/usr/bin/envoy")
service = json.dumps({"Name": "web", "Port": 80, "Connect": {"SidecarService": {}}})
server.exec("curl", "-fsS", "-XPUT", "-d", service, "http://127.0.0.1:8500/v1/agent/service/register")
addresses = f"-http-addr={server.address}:8500 -grpc-addr={server.address}:8502 -admin-bind=127.0.0.1:19000"
envoy = f"exec consul connect envoy -sidecar-for=web {addresses} -ignore-envoy-compatibility -- --concurrency 1"
sidecar = pod("sidecar", "10.85.0.13", envoy, "256Mi", {"tmp": "/tmp"}, {})
eventually(lambda: sidecar.shell("curl -s http://127.0.0.1:19000/listeners | grep public_listener"))
print("all checks passed")
