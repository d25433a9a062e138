"""Runs pod specs with runc, in place of a kubelet. The working directory holds the unpacked image; see run.sh."""

import atexit
import json
import os
import re
import subprocess
import sys
import time
from pathlib import Path

WORK = Path.cwd()
IMAGE = json.loads((WORK / "image.json").read_text())["config"]
RUNC = ["runc", "--root", str(WORK / "state")]
HOST_IP = "10.85.0.1"


def run(*command, **options):
    """Returns the output of a command, which must succeed."""
    result = subprocess.run(command, capture_output=True, text=True, timeout=240, **options)
    assert result.returncode == 0, f"{command} exited with {result.returncode}: {result.stdout}{result.stderr}"
    return result.stdout.strip()


def eventually(check):
    """Repeats a function until it stops raising AssertionError, and returns its result."""
    deadline = time.monotonic() + 240
    while True:
        try:
            return check()
        except AssertionError:
            if time.monotonic() > deadline:
                raise
            time.sleep(0.5)


def expect(actual, expected):
    assert actual == expected, f"expected {expected!r}, got {actual!r}"


def print_logs(*error):
    for log in sorted(WORK.glob("*.log")):
        print(f"--- {log.name}\n{log.read_text()[-4000:]}")
    sys.__excepthook__(*error)


def start_node(hosts):
    """Creates the pod network, in which `hosts` maps names to addresses. Exits if containers cannot run here."""
    sys.excepthook = print_logs
    run("ip", "link", "add", "pods", "address", "02:00:00:00:00:01", "up", "type", "bridge")
    run("ip", "address", "add", f"{HOST_IP}/24", "dev", "pods")
    hosts = {"localhost": "127.0.0.1", **hosts}
    (WORK / "root/etc/hosts").write_text("".join(f"{address} {name}\n" for name, address in hosts.items()))
    # BusyBox depends on nothing else in the image, so a failure here is caused by the host.
    container = {"command": ["busybox", "true"], "resources": {"limits": {"memory": "50Mi"}}}
    pod = Pod("trial", "10.85.0.254", {"containers": [container]}, {})
    if pod.process.wait() != 0:
        print("this machine does not let runc run a container:", pod.log.read_text())
        sys.exit()


def project(directory, files):
    """Writes or updates a ConfigMap or Secret volume, with the kubelet's layout of symbolic links."""
    version = directory / f"..{time.monotonic_ns()}"
    version.mkdir()
    for name, text in files.items():
        (version / name).write_text(text)
        if not (directory / name).is_symlink():
            (directory / name).symlink_to(f"..data/{name}")
    (directory / "..new").symlink_to(version.name)
    (directory / "..new").replace(directory / "..data")


class Pod:
    """The running first container of a pod spec. It has no capabilities, and CPU limits do not apply.

    `files` maps the names of read-only volumes to their files. The other volumes are writable, and a later pod with
    the same name keeps their contents.
    """

    def __init__(self, name, address, spec, files):
        self.name, self.address = name, address
        self.container = spec["containers"][0]
        self.security = {**spec.get("securityContext", {}), **self.container.get("securityContext", {})}
        self.directory, self.log = WORK / "pods" / name, WORK / f"{name}.log"
        self.id = f"praetor-{WORK.name}-{address}"
        self.directory.mkdir(parents=True, exist_ok=True)
        limit = self.container["resources"]["limits"]["memory"]
        config = {
            "ociVersion": "1.0.2",
            "hostname": name,
            "root": {"path": str(WORK / "root"), "readonly": self.security.get("readOnlyRootFilesystem", False)},
            "process": self._process(),
            "mounts": [
                {"destination": "/proc", "type": "proc", "source": "proc"},
                {"destination": "/dev", "type": "tmpfs", "source": "tmpfs"},
                {"destination": "/sys/fs/cgroup", "type": "cgroup", "source": "cgroup", "options": ["ro"]},
                *(self._mount(mount, files) for mount in self.container.get("volumeMounts", [])),
            ],
            "linux": {
                "namespaces": [{"type": "pid"}, {"type": "ipc"}, {"type": "uts"}, {"type": "mount"}, self._network()],
                "resources": {"memory": {"limit": int(limit[:-2]) << {"Mi": 20, "Gi": 30}[limit[-2:]]}},
            },
        }
        (self.directory / "config.json").write_text(json.dumps(config))
        with self.log.open("a") as log:
            command = [*RUNC, "run", "--bundle", self.directory, self.id]
            self.process = subprocess.Popen(command, stdin=subprocess.DEVNULL, stdout=log, stderr=log)
        atexit.register(subprocess.run, [*RUNC, "delete", "--force", self.id], capture_output=True)

    def _process(self):
        fields = {"status.podIP": self.address, "status.hostIP": HOST_IP}
        env = {"HOSTNAME": self.name}
        for each in self.container.get("env", []):
            env[each["name"]] = each.get("value") or fields[each["valueFrom"]["fieldRef"]["fieldPath"]]
        words = self.container.get("command", IMAGE["Entrypoint"]) + self.container.get("args", [])
        return {
            "args": [re.sub(r"\$\((\w+)\)", lambda match: env.get(match[1], match[0]), word) for word in words],
            "env": IMAGE["Env"] + [f"{name}={value}" for name, value in env.items()],
            "cwd": self.container.get("workingDir", "/"),
            "user": {"uid": self.security.get("runAsUser", 0), "gid": self.security.get("runAsGroup", 0)},
            "capabilities": {},
            "noNewPrivileges": True,
        }

    def _mount(self, mount, files):
        volume = self.directory / mount["name"]
        volume.mkdir(exist_ok=True)
        os.chown(volume, 0, self.security.get("fsGroup", 0))
        volume.chmod(0o2775)
        options = ["bind"]
        if mount["name"] in files:
            project(volume, files[mount["name"]])
            options.append("ro")
        return {"destination": mount["mountPath"], "type": "bind", "source": str(volume), "options": options}

    def _network(self):
        name = "pod" + self.address.split(".")[-1]
        run("ip", "netns", "add", name)
        run("ip", "link", "add", name, "master", "pods", "up", "type", "veth", "peer", "eth0", "netns", name)
        setup = f"link set lo up\nlink set eth0 up\naddress add {self.address}/24 dev eth0\n"
        run("ip", "-netns", name, "-batch", "-", input=setup)
        return {"type": "network", "path": f"/run/netns/{name}"}

    def exec(self, *command):
        if self.process.poll() is not None:
            raise RuntimeError(f"{self.name} exited with {self.process.returncode}")
        return run(*RUNC, "exec", self.id, *command)

    def shell(self, script):
        return self.exec("/bin/sh", "-ec", script)

    def await_ready(self):
        return eventually(lambda: self.exec(*self.container["readinessProbe"]["exec"]["command"]))

    def await_success(self):
        expect(self.process.wait(240), 0)

    def stop(self):
        run(*RUNC, "kill", self.id, "TERM")
        self.process.wait(240)
