#!/bin/sh
# scripts.sh PROGRAM: calls a program's script as a mirror would. Needs a machine with its own network, and exits with 1 at the first failure.
set -eu
program=$1
directory=/etc/praetor-mirror/edge
current=$directory/current
umask 022
ip link set lo up

# expect STATUS ACTION [MESSAGE]
expect() {
    status=0
    output=$("/usr/lib/praetor/mirror/$program" "$2" $directory 2>&1) || status=$?
    case $status:$output in
        "$1":*"${3-}"*) ;;
        *) echo "expected $*, but got $status for \"$change\": $output" && exit 1 ;;
    esac
}

# stage CHANGE: writes a version. Its main file refers to another one by its live path.
stage() {
    change=$1
    PRAETOR_STAGED=$(mktemp -d $directory/version-XXXXXX)
    export PRAETOR_STAGED
    chmod 755 "$PRAETOR_STAGED"
    (cd "$PRAETOR_STAGED" && "write_$program")
}

# invalid CHANGE MESSAGE
invalid() {
    stage "$1"
    expect 1 check "$2"
}

# reloads STATUS CHANGE [MESSAGE]
reloads() {
    stage "$2"
    expect 0 check
    ln -sfn "$PRAETOR_STAGED" $current
    expect "$1" reload "${3-}"
}

write_nginx() {
    echo "${main-user www-data;} events {} http { include $current/included; }" >nginx.conf
    echo "$change" >included
}

reloads_during_upgrade() {
    old=$(cat /run/nginx.pid)
    kill -s USR2 "$old"
    until [ "$(pgrep -cfx 'nginx: worker process *')" = 2 ]; do sleep 0.1; done
    expect 1 reload 'finish the binary upgrade'
    kill -s WINCH "$old"
    while pgrep -P "$old" -f 'nginx: worker' >/dev/null; do sleep 0.1; done
    reloads 0 'server { listen 127.0.0.1:80; return 200 upgraded; }'
    [ "$(curl -s --noproxy '*' 127.0.0.1)" = upgraded ]
}

# The second request is incomplete, so it keeps its worker from exiting.
reloads_during_stop() {
    reloads 0 'server { listen 127.0.0.1:81; return 200 last; }'
    perl -MIO::Socket::INET -e '
        my $nginx = IO::Socket::INET->new("127.0.0.1:81");
        print $nginx "GET / HTTP/1.1\r\nHost: a\r\n\r\nGET / HTTP/1.1\r\n";
        <$nginx>;
        mkdir "/run/connected";
        sleep' >/dev/null 2>&1 &
    until [ -e /run/connected ]; do sleep 0.1; done
    kill -s QUIT "$(cat /run/nginx.pid)"
    while pgrep -fx 'nginx: worker process *' >/dev/null; do sleep 0.1; done
    expect 199 reload
    kill $!
}

test_nginx() {
    reloads 199 'limit_req_zone a zone=z:1m rate=9r/s;'
    # Holds a start open while it reads its configuration.
    mkfifo /run/slow
    nginx -c $current/nginx.conf -g 'include /run/slow;' &
    until grep -q /run/slow /proc/$!/cmdline; do sleep 0.1; done
    expect 199 reload
    kill $!
    # A binary upgrade needs the full path.
    "$(command -v nginx)" -c $current/nginx.conf
    # The command returns before the master has its title, and until then a reload finds no program.
    until pgrep -f '^nginx: worker' >/dev/null; do sleep 0.1; done
    invalid 'gzip onn;' 'invalid value'
    reloads 1 'limit_req_zone b zone=z:1m rate=9r/s;' 'no new workers'
    reloads 0 'server { listen 127.0.0.1:80; return 200 new; }'
    [ "$(curl -s --noproxy '*' 127.0.0.1)" = new ]
    reloads_during_upgrade
    main='user www-data; pid /run/other.pid;'
    reloads 1 '' 'moves /run/nginx.pid'
    main=
    invalid '' 'must name the user'
    [ "$(stat -c %U /var/lib/nginx/body)" = www-data ]
    main='user www-data;'
    reloads_during_stop
}

write_haproxy() {
    printf '%s\n' 'frontend edge' 'mode http' 'timeout client 5s' 'bind 127.0.0.1:80' \
        "http-request return content-type text/plain file $current/body" "$change" >haproxy.cfg
    echo "$change" >body
}

test_haproxy() {
    reloads 199 ''
    haproxy -W -D -S /run/master.sock -f $current/haproxy.cfg
    invalid nonsense 'unknown keyword'
    reloads 1 'bind /run/missing/socket' 'the reload failed'
    reloads 0 '# new'
    [ "$(curl -s --noproxy '*' 127.0.0.1)" = '# new' ]
    reloads 1 "$(printf 'global\nchroot /run/missing')"
}

write_pgbouncer() {
    printf '%s\n' '[pgbouncer]' 'unix_socket_dir = /run/postgresql' 'pidfile = /run/postgresql/pid' \
        'logfile = /run/postgresql/log' 'listen_addr = 127.0.0.1' "%include $current/included" >pgbouncer.ini
    echo "$change" >included
}

as_postgres() {
    (cd / && setpriv --reuid postgres --regid postgres --init-groups "$@")
}

test_pgbouncer() {
    reloads 199 ''
    as_postgres pgbouncer -d $current/pgbouncer.ini
    invalid 'pool_mode = transactoin' pool_mode
    invalid "auth_file = $current/missing" auth_file
    invalid 'logfile = /run/missing/log' 'cannot write to /run/missing'
    reloads 1 'listen_addr = 127.0.0.2' 'need a restart: listen_addr'
    reloads 1 'pkt_buf = 8192' 'need a restart: pkt_buf'
    reloads 1 'listen_port = 6433' 'needs a restart'
    reloads 0 'pool_mode = transaction'
    as_postgres psql -XAt -h /run/postgresql -p 6432 -U pgbouncer -c 'SHOW CONFIG' | grep '^pool_mode|transaction|'
}

"test_$program"
