# Functions for tests that install the Debian package or the RPM with the real dpkg or rpm, without changing the machine. Source this file in a mount namespace of its own,
# from an empty directory, with $checkout set to the root of the source tree.
# shellcheck shell=sh disable=SC2154

# Redirects writes to /usr, /etc, /var and /run into memory, and starts with an empty dpkg database. Exits if it cannot.
scratch_system() {
    mkdir scratch && mount -t tmpfs scratch scratch && mkdir scratch/etc scratch/usr scratch/work &&
        cp -a /etc/. scratch/etc && mount --bind scratch/etc /etc &&
        mount -t overlay -o "lowerdir=/usr,upperdir=$PWD/scratch/usr,workdir=$PWD/scratch/work" overlay /usr || exit 1
    for directory in /var/backups /var/lib /var/log /run; do
        mount -t tmpfs -o mode=755 scratch $directory || exit 1
    done
    # The machine may have Praetor installed, or forbid starting services.
    rm -rf /etc/praetor /usr/lib/praetor /usr/bin/consul /etc/alternatives/consul /usr/sbin/policy-rc.d /etc/dpkg/dpkg.cfg.d
    mkdir -p /var/lib/dpkg/alternatives /var/lib/dpkg/info /var/lib/dpkg/updates
    : >/var/lib/dpkg/status
    export PATH=/usr/sbin:/usr/bin:/sbin:/bin
}

# Creates a bundle whose launcher does nothing, which saves packing a Java runtime and creating the startup cache.
create_bundle() {
    mkdir -p bundle/runtime bundle/lib/native bundle/docs/monitoring
    printf '\177ELF GLIBC_2.17' >bundle/runtime/libjava.so
    cp "$checkout/tools/notices/THIRD-PARTY.md" bundle
    printf '#!/bin/sh\n' >bundle/praetor
    chmod 755 bundle/praetor
}

# Builds praetor_VERSION_all.deb with the project's script.
build_package() {
    create_bundle
    "$checkout/packaging/packages/src/main/build/debian.sh" "$PWD/bundle" "$PWD" "$1" all >/dev/null
}

# Builds praetor-VERSION-1.x86_64.rpm with the project's script.
build_rpm() {
    create_bundle
    "$checkout/packaging/packages/src/main/build/rpm.sh" bundle . "$1" amd64 >/dev/null
}

# Runs rpm, whose database knows none of the system's libraries. rpm only warns if a script fails, so a warning is an error.
quiet_rpm() {
    rpm --dbpath /var/lib/rpm --nodeps "$@" >rpm.log 2>&1 </dev/null && ! grep -E '^(warning|error):' rpm.log && return
    cat rpm.log
    return 1
}

# Runs dpkg without a terminal, so that a prompt is an error. Prints its output only if it fails.
quiet_dpkg() {
    dpkg --force-depends "$@" >dpkg.log 2>&1 </dev/null || { cat dpkg.log; return 1; }
}
