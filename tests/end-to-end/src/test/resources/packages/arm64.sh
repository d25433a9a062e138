#!/bin/sh
# arm64.sh ROOT PROGRAM: runs an arm64 server under an emulator, then writes a key and prints it. ROOT holds the unpacked arm64 system
# libraries. Run it in a new network namespace.
set -eu
root=$1 program=$2
ip link set lo up
# Executables look for the dynamic linker in /lib.
ln -s usr/lib "$root/lib"
classpath=$(sed "s#lib/#$program/lib/#g" "$program/lib/classpath")
# Bypass the launcher, because the kernel cannot execute arm64 binaries directly. The emulator's default processor has pointer
# authentication, which Debian's binaries use on every call and which is very slow to emulate.
qemu-aarch64-static -cpu cortex-a72 -L "$root" "$program/runtime/bin/java" -XX:TieredStopAtLevel=1 -XX:+UseSerialGC \
    --enable-native-access=ALL-UNNAMED --sun-misc-unsafe-memory-access=allow \
    -Djava.library.path="$program/lib/native" -cp "$classpath" dev.praetor.cli.Main agent -server -bootstrap-expect 1 -data-dir "$root/data" -bind 127.0.0.1 \
    >"$root/log" 2>&1 &
agent=$!
until curl -sf -X PUT -d blue http://127.0.0.1:8500/v1/kv/colour; do
    kill -0 "$agent" || { cat "$root/log"; exit 1; }
    sleep 0.2
done
curl -s http://127.0.0.1:8500/v1/kv/colour?raw
kill "$agent"
wait "$agent" || true
