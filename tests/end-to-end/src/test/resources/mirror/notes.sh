#!/bin/sh
# notes.sh PROGRAM: checks what a program's script tells the mirror about changes to its package's configuration. Needs a machine
# with its own network and the guide's commands in /run/copy.sh, and exits with 1 at the first failure.
set -eu
program=$1
directory=/etc/praetor-mirror/edge
current=$directory/current
export PRAETOR_NOTES=/run/notes PRAETOR_STAGED
umask 022
ip link set lo up

# stage [DIRECTORY]: starts a version as a copy of the directory, or of the live version, and enters it.
stage() {
    PRAETOR_STAGED=$(mktemp -d $directory/version-XXXXXX)
    cp -RL "${1-$current}/." "$PRAETOR_STAGED"
    cd "$PRAETOR_STAGED"
}

make_live() {
    ln -sfn "$PRAETOR_STAGED" $current
}

# expect STATUS [NOTE]...: runs the check. After a success, the notes are all but the files that match $unused. After a failure, the
# mirror uses the first that names a file.
expect() {
    chmod -R a+rX .
    rm -rf "$PRAETOR_STAGED".*
    : >$PRAETOR_NOTES
    status=0
    output=$("/usr/lib/praetor/mirror/$program" check $directory 2>&1) || status=$?
    if [ $status = 0 ]; then
        notes=$(grep -vxE "unread ($unused)" $PRAETOR_NOTES | LC_ALL=C sort)
    else
        notes=$(grep -v -e '^unread ' -e '^error missing' $PRAETOR_NOTES | head -n 1)
    fi
    [ "$(printf '%s\n' $status "$notes")" = "$(printf '%s\n' "$@")" ] && return
    echo "expected $*, but got $status $notes: $output"
    exit 1
}

# line_of TEXT FILE
line_of() {
    echo "$2:$(grep -nF "$1" "$2" | tail -n 1 | cut -d : -f 1)"
}

certificate() {
    mkdir -p "$(dirname "$1")"
    openssl req -x509 -newkey ec -pkeyopt ec_paramgen_curve:P-256 -nodes -subj /CN=edge -out "$1" -keyout "$1.key" 2>/dev/null
}

# HAProxy does not start without one.
add_listener() {
    [ ! -e haproxy.cfg ] || printf '%s\n' 'listen edge' 'bind :80' >>haproxy.cfg
}

# with_stock_paths MAIN_FILE FILE PATH: the main file reads the old copy of FILE through PATH.
with_stock_paths() {
    stage "/etc/$program"
    add_listener
    saved=$unused unused='.*'
    expect 0
    case $output in
        *"warning: $(line_of "$3" "$1") refers to /etc/$program/$2 instead"*) ;;
        *) echo "no warning about $2: $output" && exit 1 ;;
    esac
    echo >>"$2"
    expect 1 "error $(line_of "$3" "$1")"

    # An earlier release has accepted that version, and other changes must remain possible.
    make_live
    stage
    echo >>"$1"
    expect 0
    echo >>"$2"
    expect 1 "error $(line_of "$3" "$1")"
    rm "$2"
    expect 0
    grep -qxF "unread $2" $PRAETOR_NOTES
    unused=$saved
}

follow_the_guide() {
    (cd /run && sh -e copy.sh)
    stage /run/config/edge
    add_listener
    expect 0
    [ "${output#*refers to}" = "$output" ]
    make_live
    stage
}

test_nginx() {
    unused='[a-z]+_params|fastcgi.conf|koi-.*|win-utf|snippets/.*'
    with_stock_paths nginx.conf sites-enabled/default '/etc/nginx/sites-enabled/*'

    # A link makes the old path lead to the mirrored files.
    stage /etc/nginx
    make_live
    mv /etc/nginx/sites-enabled /run && ln -s $current/sites-enabled /etc/nginx
    stage
    echo >>sites-enabled/default
    expect 0 'unread mime.types' 'unread sites-available/default'
    rm /etc/nginx/sites-enabled && mv /run/sites-enabled /etc/nginx

    follow_the_guide
    mkdir -p api html/errors maps
    certificate tls/site.pem
    certificate hosts/a.pem
    touch README api/site.conf example.com htpasswd html/errors/503.html maps/redirects 'conf.d/empty file.conf' conf.d/site.conf.bak tls/old.pem
    cat >conf.d/site.conf <<END
upstream api { server 127.0.0.1:8080; }
map \$uri \$target { include maps/redirects; }
server {
    listen 443 ssl; server_name example.com; # include api/site.conf; secret-word
    ssl_certificate
        "tls/site.pem";
    ssl_certificate_key $current/tls/site.pem.key;
    auth_basic_user_file htpasswd;
    location / { root $current/html; }
}
server { listen 444 ssl; ssl_certificate hosts/\$ssl_server_name.pem; ssl_certificate_key \$key; }
map \$uri \$key { default none; }
END
    expect 0 'unread README' 'unread api/site.conf' 'unread conf.d/site.conf.bak' 'unread example.com' 'unread tls/old.pem'
    [ -z "$output" ]

    stage
    rm sites-enabled/default
    expect 0
    # A warning with a location comes first.
    printf '%s\n' 'server {' 'listen 81; gzip_types text/html;' 'gzip onn;' '}' >'sites-enabled/a site'
    expect 1 'error sites-enabled/a site:3'
    echo 'include missing.conf;' >'sites-enabled/a site'
    expect 1 'error sites-enabled/a site:1'
}

test_haproxy() {
    unused=
    with_stock_paths haproxy.cfg errors/503.http /etc/haproxy/errors/503.http

    follow_the_guide
    for name in site.pem listed.pem directory/a.pem old.pem; do certificate tls/$name; done
    echo "$current/tls/listed.pem" >tls/list
    touch README hosts.map blocked.txt
    cat >>haproxy.cfg <<END
bind :443 ssl crt $current/tls/site.pem crt $current/tls/directory/ crt-list $current/tls/list
acl blocked src -f $current/blocked.txt # -f $current/README
http-request set-header target %[req.hdr(host),map($current/hosts.map,none)]
END
    expect 0 'unread README' 'unread tls/old.pem' 'unread tls/old.pem.key'

    stage
    touch blocked.txt edge
    sed -i 's/^global/&\ndefault-path config/' haproxy.cfg
    echo 'acl blocked src -f blocked.txt' >>haproxy.cfg
    expect 0 'unread edge'
    echo nonsense >>haproxy.cfg
    expect 1 "error $(line_of nonsense haproxy.cfg)"
}

test_pgbouncer() {
    unused=
    with_stock_paths pgbouncer.ini userlist.txt 'auth_file = /etc/pgbouncer/userlist.txt'

    follow_the_guide
    touch README hba.conf other.ini
    printf '%s\n' "%include $current/pools.ini" ";%include $current/other.ini" >>pgbouncer.ini
    echo "auth_hba_file=$current/hba.conf" >pools.ini
    expect 0 'unread README' 'unread other.ini'
    echo 'pool_mode = transactoin' >>pools.ini
    expect 1 'error pools.ini:2'
}

"test_$program"
