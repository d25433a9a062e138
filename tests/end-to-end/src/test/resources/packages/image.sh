#!/bin/sh
# image.sh IMAGE FOLDER MANIFEST: runs the archive IMAGE in a chroot, without a container runtime. Run it in new namespaces.
# MANIFEST is the Kubernetes example. Exits with 1 at the first failed check.
set -eu
readiness_probe=$(sed -n "s/^ *command: \[sh, -c, '\(.*\)'\]$/\1/p" "$3")
. "${0%/*}/image-files.sh"
ip link set lo up
mount -t proc proc "$root/proc"
mount --rbind /dev "$root/dev"

# container VARIABLE ARGUMENT...: runs the image's entry point with these arguments and one extra environment variable.
container() {
    variable=$1
    shift
    # shellcheck disable=SC2046
    exec chroot "$root" /usr/bin/env -i $(list Env) CONSUL_BIND_INTERFACE=lo "$variable" $(list Entrypoint) "$@"
}
start() {
    container 'CONSUL_LOCAL_CONFIG={"server": true, "bootstrap_expect": 1, "node_name": "first", "disable_update_check": true}' agent >>../log 2>&1 &
    agent=$!
}
# Like Consul, a server exits with 1 on SIGTERM.
stop() {
    kill "$agent"
    wait "$agent" || [ $? = 1 ]
}
# Retries a Praetor command until it succeeds. Fails if the agent exits.
until_done() {
    until (container A=B "$@") 2>../error; do
        kill -0 "$agent" || { cat ../log ../error; exit 1; }
        sleep 0.2
    done
}

# A host directory that is mounted as the volume is owned by root.
chown 0:0 "$root/consul/data"
start
until_done kv put colour blue
echo "the data belongs to user $(stat -c %u:%g "$root/consul/data/raft")"
(container A=B members)
(container A=B sh -c "$readiness_probe") && echo 'a server with a leader is ready'
(container LANG=en_US.UTF-8 kv put greeting grüße)
echo "under a missing locale the value is $(container A=B kv get greeting)"
stop
container A=B agent -server -bootstrap-expect 3 -data-dir /tmp/waiting >>../log 2>&1 &
agent=$!
until_done members >/dev/null
(container A=B sh -c "$readiness_probe") || echo 'a server without a leader is not ready'
stop
start
echo "after a restart the key is $(until_done kv get colour)"
stop
# The image has no startup cache for development agents, so they use the server cache.
container PRAETOR_JAVA_OPTIONS=-Xlog:class+load agent -dev >../dev.log 2>&1 &
agent=$!
until_done kv put colour green
echo "in a development agent the key is $(until_done kv get colour)"
stop
echo "a development agent has$(grep -F ' dev.praetor.agent.http.HttpServer ' ../dev.log | sed 's/.*HttpServer//')"
# shellcheck disable=SC2016 # The shell in the container expands it.
(container A=B sh -c 'echo "a shell runs as user $(id -u)"')
! (container CONSUL_BIND_INTERFACE=eth7 agent) || exit 1
(container PRAETOR_JAVA_OPTIONS=-Xlog:class+load version) | grep -F ' dev.praetor.cli.Main '

# The image must run on an older CPU than the one that built it, so the startup cache must not contain CPU-specific machine code.
emulator=/usr/bin/qemu-x86_64-static
if [ -x "$emulator" ]; then
    cp "$emulator" "$root/tmp/emulator"
    java=/usr/lib/praetor/runtime/bin/java
    mv "$root$java" "$root$java-itself"
    printf '#!/bin/sh\nexec /tmp/emulator -cpu Nehalem %s-itself "$@"\n' "$java" >"$root$java"
    chmod 755 "$root$java"
    (container A=B version)
fi
echo 'an older processor runs it, or there is no emulator'
