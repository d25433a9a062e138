#!/bin/sh
# Tests /package.deb on a fresh Debian system: install, serve, reload, remove, purge. If the file /with-upgrade exists, also tests an upgrade
# while a client writes. Exits with 1 at the first failed check.
set -eu

export PATH=/usr/sbin:/usr/bin:/sbin:/bin DEBIAN_FRONTEND=noninteractive

# Start, reload and stop the agent with the commands from the systemd unit.
unit=/usr/lib/systemd/system/praetor.service
start() {
    # shellcheck disable=SC2046 # Splits the command line of the unit into words.
    setpriv --reuid praetor --regid praetor --init-groups $(sed -n s/^ExecStart=//p $unit) >>/tmp/log 2>&1 &
    agent=$!
}
reload() {
    MAINPID=$agent sh -c "exec $(sed -n s/^ExecReload=//p $unit)"
}
stop() {
    kill "$agent"
    wait "$agent" || [ $? = 1 ]
}
# Called between retries. Fails if the agent has exited, or after five minutes of waiting in total.
pauses=0
pause() {
    kill -0 "$agent"
    pauses=$((pauses + 1))
    if [ "$pauses" -gt 1500 ]; then
        echo 'timed out waiting for the agent; its log ends with:'
        tail -n 30 /tmp/log
        exit 1
    fi
    sleep 0.2
}
need() {
    echo "checks: $*"
    "$@"
}

! command -v java || exit 1
dpkg --install /package.deb
need test -s /usr/lib/praetor/cache/agent.aot -a -s /usr/lib/praetor/cache/client.aot -a -s /usr/lib/praetor/cache/dev.aot
need sh -c 'PRAETOR_JAVA_OPTIONS=-Xlog:class+load praetor version | grep -q "dev.praetor.cli.Main source: shared objects file"'
need test "$(stat -c %U:%a /var/lib/praetor)" = praetor:700
need test "$(stat -c %G:%a /etc/praetor/praetor.hcl)" = praetor:640
need praetor validate /etc/praetor
printf 'server = true\nbootstrap_expect = 1\n' >/etc/praetor/single-server.hcl
start
until consul kv put first written 2>/dev/null; do pause; done

echo 'service { name = "reloaded" }' >/etc/praetor/reloaded.hcl
need reload
until consul catalog services | grep -q reloaded; do pause; done
rm /etc/praetor/reloaded.hcl

upgrade_while_writing() {
    # Repackage the same build with a higher version, so that dpkg upgrades instead of reinstalling.
    dpkg-deb --raw-extract /package.deb /tmp/newer
    sed -i 's/^Version: .*/Version: 999/' /tmp/newer/DEBIAN/control
    dpkg-deb -Znone --build /tmp/newer /tmp/newer.deb

    # Write keys in sequence and record each acknowledged write.
    (number=0
    while [ ! -e /tmp/enough ]; do
        number=$((number + 1))
        if praetor kv put "number/$number" "$number" >/dev/null 2>&1; then echo "$number" >>/tmp/acknowledged; fi
        sleep 0.5
    done) &
    writer=$!
    until [ -s /tmp/acknowledged ]; do pause; done
    echo "# ours" >>/etc/praetor/praetor.hcl
    dpkg --install /tmp/newer.deb
    need test "$(dpkg-query --show praetor | cut -f 2)" = 999
    before=$(wc -l </tmp/acknowledged)
    stop
    start
    until [ "$(wc -l </tmp/acknowledged)" -gt "$((before + 1))" ]; do pause; done
    touch /tmp/enough
    wait "$writer"
    need test -s /usr/lib/praetor/cache/agent.aot -a -s /usr/lib/praetor/cache/client.aot -a -s /usr/lib/praetor/cache/dev.aot
    need grep -q "# ours" /etc/praetor/praetor.hcl
    need test "$(praetor kv get first)" = written
    while read -r number; do
        [ "$(praetor kv get "number/$number")" = "$number" ] || { echo "lost: $number"; exit 1; }
    done </tmp/acknowledged
    echo "kept all keys: $(wc -l </tmp/acknowledged)"
}
[ ! -e /with-upgrade ] || upgrade_while_writing
stop

dpkg --remove praetor
need test ! -e /usr/lib/praetor
need test ! -e /usr/bin/consul
need test -d /var/lib/praetor/raft
need test -f /etc/praetor/praetor.hcl
dpkg --purge praetor
need test ! -e /var/lib/praetor
need test ! -e /etc/praetor
! getent passwd praetor || exit 1
echo "the system is as it was"
