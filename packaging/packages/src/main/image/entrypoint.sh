#!/bin/sh
# The container's entry point. The arguments are agent flags, a Praetor command, or any other program with its
# arguments. Supports the same environment variables as Consul's image.
set -e
data=${CONSUL_DATA_DIR:-/consul/data}
config=${CONSUL_CONFIG_DIR:-/consul/config}

# flag NAME VALUE INTERFACE: prints the agent flag `-NAME=ADDRESS`. VALUE is an address or the whole flag. If it is
# empty, the interface's first IPv4 address is used.
flag() {
    address=${2#-"$1"=}
    if [ -z "$address" ] && [ -n "$3" ]; then
        address=$(ip -o -4 address show dev "$3" 2>/dev/null | sed -n '1s/.* inet \([0-9.]*\).*/\1/p')
        if [ -z "$address" ]; then
            echo "The interface '$3' has no IPv4 address, so the agent cannot use it for -$1" >&2
            return 1
        fi
    fi
    [ -z "$address" ] || printf '%s\n' "-$1=$address"
}

case ${1-} in
    -h | -help | --help | -v | -version | --version) set -- praetor "$@" ;;
    '' | -*) set -- agent "$@" ;;
esac
# A reload must not kill a starting agent, which handles the signal later. Other programs keep the default action.
case "$* " in
    'agent '* | 'praetor agent '* | 'consul agent '* | 'init '*'-run '* | 'join '*'-run '*) trap '' HUP ;;
esac
# `init` and `join -run` set up the agent, so they get the same directories and addresses.
case "$* " in
    'agent '* | 'init '* | 'join '*'-run '*) command=$1 ;;
    *) command= ;;
esac
if [ -n "$command" ]; then
    shift
    bind=$(flag bind "${CONSUL_BIND-}" "${CONSUL_BIND_INTERFACE-}")
    client=$(flag client "${CONSUL_CLIENT-}" "${CONSUL_CLIENT_INTERFACE-}")
    if [ -n "${CONSUL_LOCAL_CONFIG-}" ]; then
        printf '%s\n' "$CONSUL_LOCAL_CONFIG" >"$config/local.json"
    fi
    set -- praetor "$command" -data-dir="$data" -config-dir="$config" ${bind:+"$bind"} ${client:+"$client"} "$@"
elif [ -z "$(which "$1")" ]; then
    set -- praetor "$@"
fi

case $1 in
    praetor | consul) ;;
    *) exec "$@" ;;
esac
if [ "$(id -u)" != 0 ] || [ -n "${CONSUL_DISABLE_PERM_MGMT+set}" ]; then
    exec "$@"
fi

user=${CONSUL_UID:-100} group=${CONSUL_GID:-1000}
# chown fails on read-only mounts. The agent reports any directory that it cannot use.
chown "$user:$group" "$data" "$config" 2>/dev/null || true
if [ -n "${CONSUL_ALLOW_PRIVILEGED_PORTS+set}" ]; then
    set -- --inh-caps=+net_bind_service --ambient-caps=+net_bind_service "$@"
fi
# Use the full path, because BusyBox's shell has a more limited built-in setpriv.
exec /usr/bin/setpriv --reuid="$user" --regid="$group" --clear-groups "$@"
