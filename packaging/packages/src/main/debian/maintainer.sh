# The steps that the Debian package and the RPM share. Their maintainer scripts source this file.
# A parameter named UPGRADE is empty for a first installation.
# shellcheck shell=sh

# Restarts and stops units. Debian replaces it with a wrapper that obeys policy-rc.d.
service_tool=systemctl

has_systemd() {
    [ -d /run/systemd/system ]
}

# set_up UPGRADE: creates the user, the directories and the first configuration.
set_up() {
    if ! getent passwd praetor >/dev/null; then
        useradd --system --user-group --home-dir /var/lib/praetor --no-create-home --shell /usr/sbin/nologin praetor
    fi
    install -d -o praetor -g praetor -m 0700 /var/lib/praetor
    # For scheduled snapshots. An existing directory may be a shared mount, so it is left alone.
    [ -e /var/backups/praetor ] || install -d -o praetor -g praetor -m 0700 /var/backups/praetor || true
    # The configuration holds tokens and keys, so only root and the service may read it.
    install -d -o root -g praetor -m 0750 /etc/praetor

    # The package deliberately does not own praetor.hcl. A package manager replaces an unmodified configuration file, and
    # the one of earlier versions is what makes their agent a server.
    if [ -z "$1" ] && ! [ -e /etc/praetor/praetor.hcl ]; then
        install -o root -g praetor -m 0640 /usr/share/praetor/praetor.hcl /etc/praetor/praetor.hcl
    fi

    # A package that was built on another architecture has no startup cache.
    [ -s /usr/lib/praetor/cache/jdk ] || echo 'praetor: to start faster and use less memory, run "praetor --make-cache" as root'
}

# load_units UPGRADE: reloads systemd and, in an upgrade, restarts the services that are running. It starts nothing.
load_units() {
    has_systemd || return 0
    systemctl --system daemon-reload >/dev/null || true
    [ -n "$1" ] || return 0
    "$service_tool" try-restart praetor.service || echo 'praetor: the service did not restart; see journalctl -u praetor' >&2
    # A running mirror still has the old release's jars open. Restarting it does not restart its program.
    [ ! -d /etc/praetor-mirror ] || "$service_tool" try-restart 'praetor-mirror@*.service' || true
}

stop_services() {
    has_systemd || return 0
    [ ! -d /etc/praetor-mirror ] || "$service_tool" stop 'praetor-mirror@*.service' || true
    "$service_tool" stop praetor.service || true
}
