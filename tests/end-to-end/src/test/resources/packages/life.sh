#!/bin/sh
# Tests /package.deb on a fresh Debian system: install, serve, reload, remove, purge. Exits with 1 at the first failed check.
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
