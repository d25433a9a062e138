# Sourced by the shell that runs a manual page. That shell is the workstation; s1 to s3 (10.0.0.1 to 10.0.0.3) and c1 (10.0.0.4) are machines on the same
# network with the Debian package installed. Each has its own network stack, host name, /etc, /var/lib, /run and home directory. They share /var/backups.
# Needs $checkout, and new mount, network and PID namespaces.
# shellcheck shell=bash disable=SC2154
set -e
jdk=$("$checkout/praetor" --jdk)
# shellcheck source=tests/end-to-end/src/test/resources/packages/scratch-system.sh
. "${BASH_SOURCE%/*}/scratch-system.sh"
scratch_system
build_package 1
quiet_dpkg --install praetor_1_all.deb

# Complete the installation with the program under test.
cp "$checkout/praetor" /usr/lib/praetor/praetor
mount --bind "$jdk" /usr/lib/praetor/runtime
for part in lib cache; do
    mkdir -p /usr/lib/praetor/$part
    [ ! -d "$checkout/packaging/distribution/target/praetor/$part" ] || mount --bind "$checkout/packaging/distribution/target/praetor/$part" /usr/lib/praetor/$part
done
install "${BASH_SOURCE%/*}/systemctl.sh" /usr/bin/systemctl
[ ! -e bin/envoy ] || ln -sf "$PWD/bin/envoy" /usr/bin/envoy
[ -z "${CONSUL_BINARY-}" ] || ln -sf "$CONSUL_BINARY" /usr/bin/consul
unset http_proxy https_proxy HTTP_PROXY HTTPS_PROXY

homes=$PWD/scratch/homes
declare -A machines
# The machine that virtual-machine/guest.sh has replaced, if any.
guest=
ip link set lo up
ip link add name lan type bridge
ip address add 10.0.0.100/24 dev lan
ip link set lan up

# on MACHINE: runs the commands from standard input as root on that machine. Exported variables and functions last until the next call.
on() {
    if [ "$1" = "$guest" ]; then
        on_guest
        return
    fi
    nsenter --target "${machines[$1]}" --mount --net --uts env HOME="$homes/$1" bash -c "
        umask 022 && cd && . ./.session
        trap '{ export -p; declare -f; } >~/.session' EXIT
        $(cat)" </dev/null
}

# scp FILE... root@MACHINE:
scp() {
    local target=${*: -1}
    target=${target#root@}
    if [ "$target" = "$guest:" ]; then
        copy_to_guest "${@:1:$#-1}"
        return
    fi
    cp "${@:1:$#-1}" "$homes/${target%:}"
}

add_machine() {
    mkdir -p "$homes/$1"
    : >"$homes/$1/.session"
    unshare --mount --net --uts sleep infinity &
    machines[$1]=$!
    until [ "$(cat /proc/$!/comm)" = sleep ]; do sleep 0.01; done
    ip link add name "to-$1" type veth peer name eth0 netns $!
    ip link set "to-$1" master lan up
    on "$1" <<END
        set -e
        hostname $1
        ip link set lo up
        ip address add $2/24 dev eth0
        ip link set eth0 up
        for directory in /etc /var/lib /run; do
            mkdir -p .root\$directory && cp -a \$directory/. .root\$directory && mount --bind .root\$directory \$directory
        done
END
}

add_machine s1 10.0.0.1
add_machine s2 10.0.0.2
add_machine s3 10.0.0.3
add_machine c1 10.0.0.4
machines[workstation]=$$
ln -s "$PWD" "$homes/workstation"
: >.session
# shellcheck source=tests/end-to-end/src/test/resources/packages/cluster.sh
. "${BASH_SOURCE%/*}/cluster.sh"
export HOME=$PWD
set +e
