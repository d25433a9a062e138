#!/bin/sh
# Runs throwaway PostgreSQL servers 1 to 3 on 127.0.0.11 to 127.0.0.13. ./data links to their temporary directory.
set -eu

link=$(cd "$(dirname "$0")" && pwd)/data

# Debian keeps the server's programs off the PATH.
for directory in /usr/lib/postgresql/*/bin; do
    PATH=$directory:$PATH
done

# PostgreSQL refuses to run as root.
run() {
    if [ "$(id -u)" = 0 ]; then
        setpriv --reuid=postgres --regid=postgres --clear-groups "$@"
    else
        "$@"
    fi
}

create() {
    run initdb -D db1 -U postgres --auth=reject --locale=C --encoding=UTF8 --no-sync >/dev/null
    echo 'host all,replication all 127.0.0.0/8 scram-sha-256' >db1/pg_hba.conf
    cat >>db1/postgresql.conf <<END
port = 5440
unix_socket_directories = ''
shared_buffers = 16MB
fsync = off
wal_retrieve_retry_interval = 500ms
# A standby follows whichever server is the primary.
primary_conninfo = 'host=127.0.0.11,127.0.0.12,127.0.0.13 port=5440 user=standby password=standby-secret target_session_attrs=primary connect_timeout=2'
END
    run postgres --single -D db1 -c log_checkpoints=off postgres >/dev/null <<END
CREATE USER monitor PASSWORD 'monitor-secret'
CREATE USER standby REPLICATION PASSWORD 'standby-secret'
CREATE USER app PASSWORD 'app-secret'
CREATE DATABASE app OWNER app
END
    for number in 2 3; do
        cp -a db1 "db$number"
        run touch "db$number/standby.signal"
    done
}

case "$*" in
start)
    if [ -e "$link" ]; then
        echo "The databases already exist. To delete them, run: $0 remove" >&2
        exit 1
    fi
    ln -sf "$(run mktemp -d /tmp/postgresql-example.XXXXXX)" "$link"
    cd -P "$link"
    create
    for number in 1 2 3; do
        run pg_ctl start -s -D "db$number" -l "db$number.log" -o "-h 127.0.0.1$number"
    done
    ;;
"stop "[123] | "promote "[123])
    cd -P "$link"
    run pg_ctl "$1" -s -D "db$2"
    ;;
remove)
    cd -P "$link"
    for number in 1 2 3; do
        if run pg_ctl status -D "db$number" >/dev/null 2>&1; then
            run pg_ctl stop -s -D "db$number" -m immediate
        fi
    done
    rm -r "$PWD" "$link"
    ;;
*)
    echo "Usage: $0 start | stop NUMBER | promote NUMBER | remove" >&2
    exit 2
    ;;
esac
