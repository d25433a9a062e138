# rpm.sh defines the macros that start with "praetor_".

# The bundle is packed as it is. Stripping a library or repacking a jar would invalidate the startup cache.
%global __os_install_post %{nil}
%global debug_package %{nil}
%global _build_id_links none

Name: praetor
Version: %{praetor_version}
Release: 1
Summary: Service discovery, health checks, locks and a key/value store
# Praetor and its Java runtime. THIRD-PARTY.md lists the libraries.
License: Apache-2.0 AND GPL-2.0-only WITH Classpath-exception-2.0
# Otherwise the package would offer the runtime's private libraries to other packages.
AutoReqProv: no
Requires: libc.so.6(GLIBC_%{praetor_glibc})(64bit), libstdc++.so.6()(64bit), libz.so.1()(64bit)
Requires(post): coreutils, /usr/bin/getent, /usr/sbin/useradd
Recommends: ca-certificates

%description
Praetor implements the HTTP API, DNS interface, CLI and configuration format
of HashiCorp Consul 1.21. One binary is the server, the client agent and the
CLI. The package includes its own Java runtime.

%install
"%{praetor_scripts}/system-files.sh" "%{praetor_bundle}" "%{praetor_cache}" "%{buildroot}"

%files
/usr/bin/praetor
/usr/lib/praetor
/usr/lib/systemd/system/*
/usr/share/bash-completion/completions/praetor
/usr/share/doc/praetor
/usr/share/man/man1/*
/usr/share/praetor

# A script's argument is the number of versions that remain installed after the transaction's current step.
%post
set -e
. /usr/share/praetor/maintainer.sh
[ "$1" -gt 1 ] && upgrade=yes || upgrade=
set_up "$upgrade"
# Scripts can keep calling `consul`, unless another program has that name.
[ -e /usr/bin/consul ] || [ -L /usr/bin/consul ] || ln -s praetor /usr/bin/consul
load_units "$upgrade"

%preun
[ "$1" = 0 ] || exit 0
. /usr/share/praetor/maintainer.sh
stop_services
# RPM has no purge that could disable the units later.
rm -f /etc/systemd/system/multi-user.target.wants/praetor.service /etc/systemd/system/multi-user.target.wants/praetor-mirror@*.service
[ "$(readlink /usr/bin/consul)" != praetor ] || rm /usr/bin/consul

%postun
[ "$1" = 0 ] || exit 0
# "praetor --make-cache" writes files that the package does not own.
rm -rf /usr/lib/praetor/cache /usr/lib/praetor/cache.new
rmdir /usr/lib/praetor 2>/dev/null || true
[ ! -d /run/systemd/system ] || systemctl --system daemon-reload >/dev/null || true
