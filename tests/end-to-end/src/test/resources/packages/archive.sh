#!/bin/sh
# Unpacks /praetor.tar.gz on a fresh Debian system, starts an agent and queries it.
set -eu

! command -v java || exit 1
mkdir /praetor
tar -C /praetor --strip-components=1 -xzf /praetor.tar.gz
cd /praetor
grep -q '^ExecStart=/usr/bin/praetor ' praetor.service
test -x mirror/setup -a -x mirror/nginx -a -f mirror/common.sh -a -f mirror/praetor-mirror@.service
./praetor agent -dev >/log 2>&1 &
agent=$!
until ./praetor kv put app/colour blue 2>/dev/null; do kill -0 "$agent"; sleep 0.2; done
# Commands use the archive's startup cache, although it was created at another path.
PRAETOR_JAVA_OPTIONS=-Xlog:class+load ./praetor version >/classes
grep -q 'dev.praetor.cli.Main source: shared objects file' /classes
# The JDK would load this provider while it looks for those that the runtime lacks.
! grep -q BouncyCastleProvider /classes || exit 1
test ! -e "${HOME:-/root}/.cache/praetor"
./praetor kv get app/colour
kill "$agent"
wait "$agent" || true
