#!/bin/bash
# run.sh INSTALLATION TEST_CLASSPATH TEST_CLASS: runs in new network, mount and process namespaces. See PortabilityTest.
set -Eeuo pipefail
home=$1
trap 'echo "failed at line $LINENO"; tail -n 40 agent.log' ERR

ip link set lo up
ip address flush dev lo
ip address add 127.0.0.1/32 dev lo
mount -t tmpfs none /proc
mount -t tmpfs none /sys

# Without /proc, the dynamic linker cannot find the JDK's own libraries. With another system's name, Netty finds no
# native code; without "Linux" in that name, it would pass a constant of macOS to glibc and crash. -Xrs makes signal
# handlers fail.
options="-Xrs -Dos.name=MacOSX-on-Linux -XX:TieredStopAtLevel=1 -XX:+UseSerialGC --patch-module=java.base=$PWD/patch"
options+=" -Xlog:library:file=$PWD/libraries-%p.log"
restricted() {
    env -i PATH=/nowhere JAVA_HOME="$JAVA_HOME" LD_LIBRARY_PATH="$JAVA_HOME/lib" PRAETOR_JAVA_OPTIONS="$options" "$@"
}
java() {
    # shellcheck disable=SC2086
    restricted "$JAVA_HOME/bin/java" $options "$@"
}
praetor() { java -jar "$home/praetor.jar" "$@"; }
api() { curl -sSf "127.0.0.1:8500/$1" "${@:2}"; }
contains() { [[ $1 == *"$2"* ]] || { echo "expected $2 in: $1" && false; }; }
await() {
    until [[ $(api "$1" 2>&1 || true) == *"$2"* ]]; do
        kill -0 "$agent"
        sleep 0.2
    done
}

praetor agent -dev -data-dir=data -log-file="$PWD/file.log" -enable-script-checks -encrypt=AAAAAAAAAAAAAAAAAAAAAA== \
    -hcl='telemetry { prometheus_retention_time = "1m" enable_host_metrics = true }' >agent.log 2>&1 &
agent=$!
await v1/catalog/service/consul ServiceID
api v1/agent/service/register -X PUT -d '{"Name": "web", "Check": {"Args": ["/bin/sh", "-c", "echo well"], "Interval": "1s"}}'
await 'v1/health/service/web?passing' well
contains "$(dig +short +time=30 -p 8600 @127.0.0.1 web.service.consul)" 127.0.0.1
contains "$(api 'v1/agent/metrics?format=prometheus')" process_start_time_seconds
contains "$(api v1/agent/host)" kernelArch
contains "$(api v1/agent/connect/ca/leaf/web)" CERTIFICATE
contains "$(api ui/)" '<html'

praetor kv put colour blue
praetor snapshot save backup.snap
api v1/kv/colour -X DELETE
api v1/snapshot -T backup.snap
contains "$(api 'v1/kv/colour?raw')" blue
contains "$(praetor lock job 'echo locked')" locked
praetor tls ca create
restricted "$home/praetor" leave
wait "$agent"
if grep -E '^[[:space:]]+at |^WARNING|SLF4J' agent.log; then false; fi

restricted "$home/praetor" agent -dev >agent.log 2>&1 &
agent=$!
await v1/catalog/service/consul ServiceID
api v1/agent/leave -X PUT
wait "$agent"

contains "$(praetor agent -server -bind=127.0.0.1 -data-dir=durable 2>&1 || true)" 'runs only on Linux'
java -cp "$2" "$3"
grep -h 'Loaded library' libraries-*.log >loaded.txt
if grep -E 'rocksdb|netty' loaded.txt; then false; fi
