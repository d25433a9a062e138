"""manifest.py SOURCES KUBE_APISERVER: applies the example manifest to an API server, and runs the stored pod specs."""

import json
import os
import socket
import ssl
import subprocess
import sys
from pathlib import Path

import api_server
from pods import Pod, eventually, expect, project, run, start_node

NAMESPACE = "discovery"
ADDRESSES = {f"praetor-{index}": f"10.85.0.1{index}" for index in range(3)}
CA = "keys/consul-agent-ca.pem"
examples = Path(sys.argv[1], "examples/containers")
os.environ["PATH"] = f"{sys.argv[1]}:{os.environ['PATH']}"


def curl(pod, path, *options):
    route = ["--noproxy", "*", "--connect-to", f"::{pod.address}:"]
    return run("curl", "-sS", "--cacert", CA, *route, *options, f"https://praetor-api:{ports['https']}/v1/{path}")


def as_manager(pod, path, *options):
    return json.loads(curl(pod, path, "-f", "-H", "X-Consul-Token: " + files["keys"]["management.token"], *options))


def voters(pod):
    return {each["Address"] for each in as_manager(pod, "operator/raft/configuration")["Servers"] if each["Voter"]}


def grpc_certificate(pod):
    context = ssl.create_default_context(cafile=CA)
    context.set_alpn_protocols(["h2"])
    connection = socket.create_connection((pod.address, ports["grpc-tls"]))
    with context.wrap_socket(connection, server_hostname=f"praetor-api.{NAMESPACE}.svc") as secured:
        expect(secured.selected_alpn_protocol(), "h2")
        return secured.getpeercert(binary_form=True)


start_node({"praetor-api": ADDRESSES["praetor-0"], **{f"{name}.praetor": ip for name, ip in ADDRESSES.items()}})
api_server.start(Path(sys.argv[2]).parent)

# The manifest is valid and meets the restricted Pod Security Standard.
run("kubectl", "create", "namespace", NAMESPACE)
run("kubectl", "label", "namespace", NAMESPACE, "pod-security.kubernetes.io/warn=restricted")
run(examples / "kubernetes-secrets.sh", NAMESPACE, "keys")
apply = ["kubectl", "apply", "-n", NAMESPACE, "--validate=strict", "-f", examples / "kubernetes.yaml"]
run(*apply, "--warnings-as-errors")
template = api_server.get(NAMESPACE, "statefulset", "praetor")["spec"]["template"]
service = api_server.get(NAMESPACE, "service", "praetor-api")["spec"]
expect(service["selector"], template["metadata"]["labels"])
assert not service.get("publishNotReadyAddresses")
ports = {port["name"]: port["targetPort"] for port in service["ports"]}

# The servers form a cluster and pass their probes.
files = api_server.volume_files(NAMESPACE, template["spec"])
servers = [Pod(name, address, template["spec"], files) for name, address in ADDRESSES.items()]
first = servers[0]
for server in servers:
    server.await_ready()
for kind in ("startupProbe", "livenessProbe"):
    url = "{scheme}://{0}:{port}{path}".format(first.address, **first.container[kind]["httpGet"])
    run("curl", "-fsSk", "--noproxy", "*", url)
eventually(lambda: expect(voters(first), {f"{server.address}:8300" for server in servers}))

# The Job creates the agent token, and can run again.
job = api_server.get(NAMESPACE, "job", "praetor-agent-token")["spec"]["template"]["spec"]
job_files = api_server.volume_files(NAMESPACE, job)
for address in ("10.85.0.20", "10.85.0.21"):
    Pod("job", address, job, job_files).await_success()
agent_token = files["keys"]["agent.token"]
assert agent_token not in Path("job.log").read_text()
token = json.loads(eventually(lambda: curl(first, "acl/token/self", "-f", "-H", f"X-Consul-Token: {agent_token}")))
expect({identity["NodeName"] for identity in token["NodeIdentities"]}, set(ADDRESSES))

# Other pods need TLS and a token, and gossip is encrypted.
eventually(lambda: expect(as_manager(first, "kv/color", "-XPUT", "-d", '"blue"'), True))
eventually(lambda: expect(as_manager(servers[2], "kv/color?raw"), "blue"))
eventually(lambda: expect(curl(first, "kv/color", "-XPUT", "-o/dev/null", "-w%{http_code}"), "403"))
eventually(lambda: expect(curl(first, "acl/bootstrap", "-XPUT", "-o/dev/null", "-w%{http_code}"), "403"))
with socket.socket() as plain:
    assert plain.connect_ex((first.address, 8500)) != 0
expect(eventually(lambda: as_manager(first, "agent/self"))["Stats"]["serf_lan"]["encrypted"], "true")

# A second run of the script renews only the certificate, and never replaces the CA.
wrong = subprocess.run([examples / "kubernetes-secrets.sh", NAMESPACE, "other"], capture_output=True, text=True)
assert wrong.returncode == 1 and "does not hold the CA" in wrong.stderr, wrong
run(examples / "kubernetes-secrets.sh", NAMESPACE, "keys")
renewed = api_server.volume_files(NAMESPACE, template["spec"])
expect(renewed["keys"], files["keys"])
certificate = ssl.PEM_cert_to_DER_cert(renewed["tls"]["tls.crt"])
assert grpc_certificate(first) != certificate
project(first.directory / "tls", renewed["tls"])
eventually(lambda: expect(grpc_certificate(first), certificate))

# A replaced pod rejoins with a new address.
servers[2].stop()
servers[2] = Pod("praetor-2", "10.85.0.13", template["spec"], renewed)
servers[2].await_ready()
eventually(lambda: expect(voters(servers[2]), {f"{server.address}:8300" for server in servers}))
print("all checks passed")
