#!/bin/sh
# A fake systemctl that runs the commands of the mirror's unit and of the drop-ins from its setup script.
set -eu
for unit; do :; done
unit=${unit%.service}
state=/run/units/$unit
file=/etc/systemd/system/$unit.service.d/praetor-mirror.conf
user=root
case $unit in
    praetor-mirror@*) file=/etc/systemd/system/praetor-mirror@.service ;;
    pgbouncer) user=postgres ;;
esac

# Replaces this shell with the command of a setting.
run() {
    exec env -i PATH="$PATH" PORT="$PORT" PRAETOR_JAVA_OPTIONS="${PRAETOR_JAVA_OPTIONS-}" EXTRAOPTS='-S /run/haproxy-master.sock' \
        setpriv --reuid $user --regid $user --init-groups \
        sh -c "exec $(sed -n "s/%i/${unit#*@}/g; s/^$1=-*//p" "$file" | tail -n 1)" >>"$state.log" 2>&1
}

start() {
    cd /
    (run ExecStartPre) || true
    if [ "$unit" = nginx ]; then
        ln -sf /run/nginx.pid "$state.pid"
        (run ExecStart)
    else
        run ExecStart &
        echo $! >"$state.pid"
    fi
}

stop() {
    pid=$(cat "$state.pid" 2>/dev/null) && kill "$pid" 2>/dev/null || return 0
    while kill -0 "$pid" 2>/dev/null; do sleep 0.1; done
}

case $* in
    daemon-reload) ;;
    '-q is-enabled '*) [ -e "$state.pid" ] ;;
    'start '* | 'enable --now '*) start ;;
    'stop '*) stop ;;
    'restart '*) stop; start ;;
    'reload '*) run ExecReload ;;
    *) echo "systemctl $*: not supported on a test machine" >&2; exit 1 ;;
esac
