#!/bin/sh
# image-runc.sh IMAGE FOLDER: runs the archive IMAGE under runc, with Docker's default capabilities, a volume and a loopback-only network.
# Exits with 1 at the first failed check.
set -eu
# runc looks for its processes in /proc.
mount -t proc proc /proc
. "${0%/*}/image-files.sh"
mkdir "$folder/volume" "$folder/state"
name=praetor-${folder##*/}

runtime() {
    runc --root "$folder/state" "$@"
}
# Prints the arguments as the items of a JSON array.
items() {
    printf '"%s",' "$@" | sed 's/,$//'
}
# container COMMAND...: runs the command in a container and waits for it to exit.
container() {
    capabilities=$(items CAP_CHOWN CAP_DAC_OVERRIDE CAP_FOWNER CAP_KILL CAP_NET_BIND_SERVICE CAP_SETGID CAP_SETUID)
    # shellcheck disable=SC2046
    cat >"$folder/config.json" <<END
{"ociVersion": "1.0.2", "root": {"path": "root"}, "hostname": "first",
 "process": {"args": [$(items "$@")], "cwd": "/", "user": {"uid": 0, "gid": 0},
  "env": [$(items $(list Env) CONSUL_BIND_INTERFACE=lo 'CONSUL_LOCAL_CONFIG={\"server\": true, \"bootstrap_expect\": 1}')],
  "capabilities": {"bounding": [$capabilities], "effective": [$capabilities], "permitted": [$capabilities]}},
 "mounts": [{"destination": "/proc", "type": "proc", "source": "proc"}, {"destination": "/dev", "type": "tmpfs", "source": "tmpfs"},
  {"destination": "/consul/data", "type": "bind", "source": "$folder/volume", "options": ["bind"]}],
 "linux": {"namespaces": [{"type": "pid"}, {"type": "network"}, {"type": "ipc"}, {"type": "uts"}, {"type": "mount"}]}}
END
    runtime run --bundle "$folder" "$name" </dev/null
}
start() {
    # shellcheck disable=SC2046
    container $(list Entrypoint) agent >>../log 2>&1 &
    agent=$!
}
# Like Consul, a server exits with 1 on SIGTERM.
stop() {
    runtime kill "$name" TERM
    wait "$agent" || [ $? = 1 ]
}
# Retries a Praetor command in the agent's container until it succeeds. Fails if the agent exits.
until_done() {
    until runtime exec "$name" consul "$@" 2>../error; do
        kill -0 "$agent" || { cat ../log ../error; exit 1; }
    done
}
trap 'runtime delete --force "$name" 2>/dev/null || true' EXIT

# BusyBox depends on nothing else in the image, so a failure here is caused by the host.
if ! container /usr/bin/busybox true 2>../error; then
    echo "this machine does not let runc run a container: $(cat ../error)"
    exit
fi
start
until_done kv put colour blue
until_done members
stop
echo "the volume's data belongs to user $(stat -c %u:%g "$folder/volume/raft")"
start
echo "in a new container the key is $(until_done kv get colour)"
stop
