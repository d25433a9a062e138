"""Starts etcd and a Kubernetes API server on loopback. They exit with the PID namespace."""

import base64
import json
import os
import secrets
import subprocess

from pods import WORK, eventually, run

ETCD = "http://127.0.0.1:2379"


def start(programs):
    """Starts the servers from the directory `programs`, and points kubectl at them."""
    os.environ.update(
        PATH=f"{programs}:{os.environ['PATH']}", KUBECONFIG=str(WORK / "kubeconfig"), KUBECACHEDIR=str(WORK / "cache")
    )
    token = secrets.token_hex()
    (WORK / "tokens.csv").write_text(f"{token},admin,admin,system:masters\n")
    run("openssl", "ecparam", "-genkey", "-name", "prime256v1", "-noout", "-out", "accounts.key")
    spawn("etcd", "--data-dir=/run/etcd", f"--listen-client-urls={ETCD}", f"--advertise-client-urls={ETCD}")
    eventually(lambda: run("curl", "-fsS", "--noproxy", "*", f"{ETCD}/health"))
    spawn(
        "kube-apiserver",
        f"--etcd-servers={ETCD}",
        "--bind-address=127.0.0.1",
        "--advertise-address=127.0.0.1",
        "--endpoint-reconciler-type=none",
        "--cert-dir=api",
        "--token-auth-file=tokens.csv",
        "--service-cluster-ip-range=10.86.0.0/24",
        "--service-account-issuer=https://127.0.0.1:6443",
        "--service-account-key-file=accounts.key",
        "--service-account-signing-key-file=accounts.key",
    )
    cluster = {"server": "https://127.0.0.1:6443", "certificate-authority": "api/apiserver.crt"}
    config = {
        "clusters": [{"name": "test", "cluster": cluster}],
        "users": [{"name": "test", "user": {"token": token}}],
        "contexts": [{"name": "test", "context": {"cluster": "test", "user": "test"}}],
        "current-context": "test",
    }
    (WORK / "kubeconfig").write_text(json.dumps(config))
    eventually(lambda: run("kubectl", "get", "--raw=/readyz"))


def spawn(*command):
    with open(f"{command[0]}.log", "w") as log:
        subprocess.Popen(command, stdout=log, stderr=log)


def get(namespace, kind, name):
    return json.loads(run("kubectl", "get", "-n", namespace, kind, name, "-o", "json"))


def volume_files(namespace, spec):
    """Returns the files of a pod spec's ConfigMap and Secret volumes."""
    files = {}
    for volume in spec["volumes"]:
        if "configMap" in volume:
            files[volume["name"]] = get(namespace, "configmap", volume["configMap"]["name"])["data"]
        elif "secret" in volume:
            data = get(namespace, "secret", volume["secret"]["secretName"])["data"]
            files[volume["name"]] = {name: base64.b64decode(value).decode() for name, value in data.items()}
    return files
