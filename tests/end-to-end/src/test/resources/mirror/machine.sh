#!/bin/sh
# machine.sh DISTRIBUTION: the first process of a machine with its own mounts and processes. It ends with its input.
set -eu
# shellcheck source=tests/end-to-end/src/test/resources/packages/scratch-system.sh
. "${0%/*}/../packages/scratch-system.sh"
scratch_system
ln -s "$1" /usr/lib/praetor
install "${0%/*}/systemctl.sh" /usr/local/bin/systemctl
mkdir -p /etc/systemd/system /etc/praetor-mirror/edge /run/units
# What the programs' packages create when they are installed.
mkdir -p /var/lib/nginx /var/log/nginx /var/lib/haproxy /run/haproxy
install -d -o postgres /run/postgresql /var/log/postgresql
ln -sf /etc/nginx/sites-available/default /etc/nginx/sites-enabled/default
: >ready
# A shell that waits also reaps orphans.
cat || true
