#!/bin/sh
# A fake systemctl for test machines. Runs the installed praetor.service with the user, directories and commands that the unit names.
set -e

setting() {
    sed -n "s/^$1=//p" /usr/lib/systemd/system/praetor.service
}

running() {
    [ -f /run/praetor.pid ] && kill -0 "$(cat /run/praetor.pid)" 2>/dev/null
}

start() {
    ! running || return 0
    user=$(setting User) group=$(setting Group)
    for name in $(setting RuntimeDirectory); do
        install -d -o "$user" -g "$group" "/run/$name"
    done
    cd /
    # shellcheck disable=SC2046
    env -i PATH="$PATH" PRAETOR_JAVA_OPTIONS="${PRAETOR_JAVA_OPTIONS-}" \
        setpriv --reuid "$user" --regid "$group" --init-groups $(setting ExecStart) >>/run/praetor.log 2>&1 &
    echo $! >/run/praetor.pid
    # Starting curl ten times a second would take a sixth of a core.
    until bash -c ': </dev/tcp/127.0.0.1/8500' 2>/dev/null && curl -s --noproxy '*' -o /dev/null http://127.0.0.1:8500/v1/status/leader; do
        running || { cat /run/praetor.log; exit 1; }
        sleep 0.1
    done
}

# stop SETTING: sends the signal that the setting names.
stop() {
    ! running || kill -s "$(setting "$1" | sed s/^SIG//)" "$(cat /run/praetor.pid)"
    while running; do sleep 0.1; done
    for name in $(setting RuntimeDirectory); do
        rm -rf "/run/${name:?}"
    done
}

case $* in
    'enable praetor') ;;
    'start praetor' | 'enable --now praetor') start ;;
    'stop praetor' | 'disable --now praetor') stop KillSignal ;;
    'restart praetor') stop RestartKillSignal; start ;;
    'reload praetor') MAINPID=$(cat /run/praetor.pid) sh -c "$(setting ExecReload)" ;;
    *) echo "systemctl $*: not supported on a test machine" >&2; exit 1 ;;
esac
