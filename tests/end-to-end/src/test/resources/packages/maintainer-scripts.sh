#!/bin/sh
# maintainer-scripts.sh CHECKOUT SCENARIO: installs, upgrades and removes a package on a scratch system. Exits with 1 at the first failed check.
set -eu
checkout=$1
# shellcheck source=tests/end-to-end/src/test/resources/packages/scratch-system.sh
. "${0%/*}/scratch-system.sh"
scratch_system
case $2 in
    rpm_*) build_rpm 1 && build_rpm 2 ;;
    *) build_package 1 && build_package 2 ;;
esac

# A running systemd, as far as the package can tell.
mkdir -p /run/systemd/system
rm -f /usr/bin/systemctl
cat >/usr/bin/systemctl <<'END'
#!/bin/sh
echo "$*" >>/run/systemctl-calls
case $* in
    *daemon-reload*)
        cat /usr/lib/systemd/system/praetor.service /run/systemd/system/praetor.service.d/*.conf 2>/dev/null |
            sed -n 's/^RestartKillSignal=//p' | tail -n 1 >/run/loaded-signal
        ;;
    *try-restart*) cat /run/loaded-signal >>/run/restart-signals ;;
esac
END
chmod 755 /usr/bin/systemctl
: >/run/systemctl-calls

config=/etc/praetor/praetor.hcl
link=/etc/systemd/system/multi-user.target.wants/praetor.service

need() {
    "$@" || { echo "failed: $*"; exit 1; }
}

not() {
    ! "$@"
}

called() {
    grep -qE -- "(^| )($1) " /run/systemctl-calls
}

# Installs a package laid out like the first releases, whose conffile configures a single server.
install_first_release() {
    mkdir -p first/DEBIAN first/etc/praetor
    printf 'Package: praetor\nVersion: 0.1\nArchitecture: all\nMaintainer: none\nDescription: first release\n' >first/DEBIAN/control
    echo $config >first/DEBIAN/conffiles
    printf 'data_dir = "/var/lib/praetor"\nserver = true\nbootstrap_expect = 1\n' >first$config
    dpkg-deb --build first first.deb >/dev/null
    quiet_dpkg --install first.deb
}

installation_bootstraps_nothing() {
    quiet_dpkg --install praetor_1_all.deb
    need test "$(stat -c %U:%G:%a /etc/praetor $config /var/lib/praetor | xargs)" = 'root:praetor:750 root:praetor:640 praetor:praetor:700'
    need not grep -E '^[^#]*(server|bootstrap)' $config
    need not called 'start|restart|try-restart|enable'
    need test ! -L $link
    need test -s /usr/share/doc/praetor/copyright -a -s /usr/share/doc/praetor/changelog.gz
}

upgrade_keeps_the_original_configuration() {
    install_first_release
    quiet_dpkg --install praetor_1_all.deb
    quiet_dpkg --install praetor_2_all.deb
    need cmp first$config $config
    need called try-restart
}

upgrade_keeps_an_edited_configuration() {
    install_first_release
    echo 'node_name = "s1"' | tee -a first$config >>$config
    quiet_dpkg --install praetor_1_all.deb
    need cmp first$config $config
}

upgrade_keeps_a_deleted_configuration_deleted() {
    install_first_release
    rm $config
    quiet_dpkg --install praetor_1_all.deb
    need test ! -e $config
}

upgrade_is_a_planned_restart() {
    install_first_release
    quiet_dpkg --unpack praetor_1_all.deb
    # Another package does this in the same run of apt.
    systemctl daemon-reload
    quiet_dpkg --configure praetor
    need test "$(cat /run/loaded-signal)" = SIGALRM
    quiet_dpkg --install praetor_2_all.deb
    need test "$(xargs </run/restart-signals)" = 'SIGALRM SIGALRM'
}

policy_can_forbid_the_restart() {
    quiet_dpkg --install praetor_1_all.deb
    printf '#!/bin/sh\nexit 101\n' >/usr/sbin/policy-rc.d
    chmod 755 /usr/sbin/policy-rc.d
    quiet_dpkg --install praetor_2_all.deb
    need not called try-restart
}

only_purge_disables_the_service() {
    quiet_dpkg --install praetor_1_all.deb
    mkdir -p ${link%/*}
    ln -s /usr/lib/systemd/system/praetor.service $link
    quiet_dpkg --remove praetor
    need called stop
    need not called disable
    need test -L $link -a -f $config
    quiet_dpkg --purge praetor
    need test ! -L $link -a ! -e /etc/praetor -a ! -e /var/lib/praetor -a ! -e /var/backups/praetor
}

purge_keeps_backups_and_their_owner() {
    quiet_dpkg --install praetor_1_all.deb
    install -o praetor /dev/null /var/backups/praetor/consul-1.snap
    quiet_dpkg --purge praetor
    need test "$(stat -c %U /var/backups/praetor/consul-1.snap)" = praetor
}

rpm_installation_bootstraps_nothing() {
    quiet_rpm --install praetor-1-1.x86_64.rpm
    need test "$(stat -c %U:%G:%a /etc/praetor $config /var/lib/praetor /var/backups/praetor | xargs)" = \
        'root:praetor:750 root:praetor:640 praetor:praetor:700 praetor:praetor:700'
    need cmp $config "$checkout/packaging/packages/src/main/debian/praetor.hcl"
    need not called 'start|restart|try-restart|enable'
    need test ! -L $link -a /usr/bin/consul -ef /usr/bin/praetor
}

rpm_upgrade_only_restarts_what_runs() {
    quiet_rpm --install praetor-1-1.x86_64.rpm
    mkdir -p ${link%/*} /etc/praetor-mirror
    ln -s /usr/lib/systemd/system/praetor.service $link
    echo 'node_name = "s1"' >$config
    : >/run/systemctl-calls
    quiet_rpm --upgrade praetor-2-1.x86_64.rpm
    need test "$(paste -sd , /run/systemctl-calls)" = \
        '--system daemon-reload,try-restart praetor.service,try-restart praetor-mirror@*.service'
    need test "$(cat $config)" = 'node_name = "s1"' -a "$(ls /etc/praetor)" = praetor.hcl
    need test -L $link -a -x /usr/bin/consul -a -d /var/lib/praetor
}

rpm_upgrade_keeps_a_deleted_configuration_deleted() {
    quiet_rpm --install praetor-1-1.x86_64.rpm
    rm $config
    quiet_rpm --upgrade praetor-2-1.x86_64.rpm
    need test ! -e $config
}

rpm_removal_stops_the_service_and_keeps_its_data() {
    quiet_rpm --install praetor-1-1.x86_64.rpm
    mkdir -p ${link%/*} /usr/lib/praetor/cache
    ln -s /usr/lib/systemd/system/praetor.service $link
    install -o praetor /dev/null /var/lib/praetor/node-id
    touch /usr/lib/praetor/cache/agent.aot
    quiet_rpm --erase praetor
    need called stop
    need test ! -L $link -a ! -L /usr/bin/consul -a ! -e /usr/lib/praetor
    need test -f $config -a "$(stat -c %U /var/lib/praetor/node-id)" = praetor
}

rpm_leaves_another_consul_alone() {
    echo other >/usr/bin/consul
    quiet_rpm --install praetor-1-1.x86_64.rpm
    quiet_rpm --erase praetor
    need test "$(cat /usr/bin/consul)" = other
}

"$2"
