#!/bin/bash
# Transparent calls between two IPv6-only network namespaces. Usage: transparent-ipv6.sh PRAETOR ENVOY
# Run it as root in new network, mount and PID namespaces, so that its rules and processes end with it.
#
# This namespace (fd00::a) has the agent and web, whose sidecar has only defaults and whose application listens on ::1.
# The second (fd00::b) has api, whose application listens on 127.0.0.1. Envoy runs as root, and the callers as nobody.
set -euo pipefail
praetor=$1
envoy=$2
if [ $$ != 1 ]; then
    echo 'run this script under "unshare -npf --mount-proc"' >&2
    exit 2
fi
trap 'tail -n 10 ./*.log' ERR

retry() {
    local deadline=$((SECONDS + 120))
    until "$@"; do
        if [ "$SECONDS" -ge "$deadline" ]; then
            echo "failed: $*"
            tail -n 10 ./*.log
            exit 1
        fi
        sleep 0.3
    done
}

mount -t tmpfs none /run
ip netns add api
in_api() { nsenter --net=/run/netns/api -- "$@"; }
ip link add name eth0 type veth peer name eth0 netns api
ip link set lo up
ip link set eth0 up
ip addr add fd00::a/64 dev eth0 nodad
in_api ip link set lo up
in_api ip link set eth0 up
in_api ip addr add fd00::b/64 dev eth0 nodad
# An application needs a route to a virtual IP, although no packet takes it.
ip -6 route add default via fd00::b
in_api ip -6 route add default via fd00::a

echo 'nameserver fd00::a' >/run/resolv.conf
echo 'hosts: files dns' >/run/nsswitch.conf
chmod 644 /run/*.conf
# With systemd-resolved, the file is a link into the directory that was just hidden.
linked=$(readlink -m /etc/resolv.conf)
if [[ $linked == /run/*/* ]]; then
    install -D -m 644 /run/resolv.conf "$linked"
fi
mount --bind /run/resolv.conf /etc/resolv.conf
mount --bind /run/nsswitch.conf /etc/nsswitch.conf

cat >agent.hcl <<'END'
services {
  name = "web"
  port = 8080
  connect { sidecar_service { proxy { mode = "transparent" } } }
}
connect { virtual_ip_cidr_v4 = "198.18.0.0/24" }
END
"$praetor" agent -dev -bind=:: -advertise=fd00::a -client=:: -config-file=agent.hcl >agent.log 2>&1 &
export CONSUL_HTTP_ADDR='[fd00::a]:8500'
api() { curl -gsf --noproxy '*' "http://$CONSUL_HTTP_ADDR/v1/$1" "${@:2}"; }
has() { [[ $(api "$1") == *"$2"* ]]; }
# The first service already gets its address from the configured range.
retry has catalog/service/web-sidecar-proxy '"consul-virtual"'
has catalog/service/web-sidecar-proxy 198.18.0.1
has agent/service/web-sidecar-proxy '"::1"'

# From now on, new services get an address from this range. web keeps its address in the default one.
sed -i 's#virtual_ip_cidr_v4#virtual_ip_cidr_v6 = "fd99::/64", &#' agent.hcl
api agent/reload -X PUT
retry grep -q "Changed the cluster's settings.*virtual_ip_cidr_v6" agent.log
api agent/service/register -X PUT -d '{"Name": "api", "Address": "fd00::b", "Port": 8080, "Connect": {"SidecarService": {
    "Checks": [{"TTL": "1h", "Status": "passing"}], "Proxy": {"Mode": "transparent"}}}}'

cat >application.py <<'END'
import socket, sys
name, host = sys.argv[1:]
server = socket.create_server((host, 8080), family=socket.AF_INET6 if ":" in host else socket.AF_INET)
while True:
    with server.accept()[0] as connection:
        if connection.recv(4096):
            connection.sendall(b"HTTP/1.0 200 OK\r\nContent-Length: 3\r\n\r\n" + name.encode())
END
python3 application.py web ::1 >web.log 2>&1 &
in_api python3 application.py api 127.0.0.1 >api.log 2>&1 &

"$praetor" connect envoy -sidecar-for web -bootstrap >web.json
"$praetor" connect envoy -sidecar-for api -grpc-addr '[fd00::a]:8502' -bootstrap >api.json

redirect() { "$praetor" connect redirect-traffic -proxy-uid 0 -consul-dns-ip fd00::a -consul-dns-port 8600 "$@"; }
redirect_api() { redirect -proxy-id api-sidecar-proxy -netns /run/netns/api; }
# calls WRAPPER SERVICE ADDRESS: the service responds at that virtual IP.
calls() {
    [ "$("$1" setpriv --reuid 65534 curl -q -s -6 -m 5 --noproxy '*' -w ' %{remote_ip}' "http://$2.virtual.consul")" = "$2 $3" ]
}

redirect -proxy-id web-sidecar-proxy -exclude-inbound-port 8500:8502
mkdir without-nft
cp /bin/false without-nft/nft
PATH=$PWD/without-nft:$PATH redirect_api
rules=$(in_api ip6tables -t nat -S)
PATH=$PWD/without-nft:$PATH redirect_api
[[ $rules == *CONSUL_PROXY_OUTPUT* && $(in_api ip6tables -t nat -S) == "$rules" ]]

# The first rules break open connections, so Envoy starts after them.
"$envoy" -c web.json --disable-hot-restart --concurrency 1 -l warn >web-envoy.log 2>&1 &
in_api "$envoy" -c api.json --disable-hot-restart --concurrency 1 -l warn >api-envoy.log 2>&1 &
retry calls env api fd99::2
retry calls in_api web 2000::ffff:3612:1

# nftables replaces iptables, and then its own rules.
redirect_api
[[ $(in_api ip6tables -t nat -S && in_api iptables -t nat -S) != *CONSUL* ]]
rules=$(in_api nft list table inet consul_tproxy)
redirect_api
[ "$(in_api nft list table inet consul_tproxy)" = "$rules" ]
retry calls env api fd99::2
retry calls in_api web 2000::ffff:3612:1

# Without ::1, Envoy's admin interface stays on IPv4.
in_api ip addr del ::1/128 dev lo
in_api "$praetor" connect envoy -sidecar-for api -grpc-addr '[fd00::a]:8502' -bootstrap >without-loopback.json
grep -qF '"::1"' api.json
[[ $(<without-loopback.json) == *'"127.0.0.1"'* && $(<without-loopback.json) != *'"::1"'* ]]

# IPv6 cannot bypass the proxy in a dual-stack namespace either.
in_api ip addr add 192.0.2.2/24 dev eth0
in_api "$praetor" connect redirect-traffic -proxy-uid 0 -proxy-inbound-port 1
[[ $(in_api nft list table inet consul_tproxy) != *'nfproto ipv6 return'* ]]
echo PASSED
