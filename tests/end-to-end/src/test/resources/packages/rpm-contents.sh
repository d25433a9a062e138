#!/bin/sh
# rpm-contents.sh CHECKOUT RPM DEB: installs the RPM on a scratch system, and compares its files with the Debian package's.
# Then runs the installed command as the service's user.
set -eu
checkout=$1
# shellcheck source=tests/end-to-end/src/test/resources/packages/scratch-system.sh
. "${0%/*}/scratch-system.sh"
scratch_system
quiet_rpm --install "$2"

# Prints what the startup cache and systemd depend on, for each of the given paths that is not a directory.
describe() {
    xargs -d '\n' stat -c '%n %F %a %U:%G %s %Y' | grep -v ' directory ' | sort
}

dpkg-deb --extract "$3" debian
(cd debian && rm -r usr/share/lintian usr/share/doc/praetor/copyright usr/share/doc/praetor/changelog.gz && find usr | describe) >expected
rpm --dbpath /var/lib/rpm --query --list praetor | cut -c 2- | (cd / && describe) >actual
diff expected actual
diff -r --no-dereference debian/usr/lib/praetor /usr/lib/praetor
rm -r debian

echo 'bind_addr = "127.0.0.1"' >/etc/praetor/bind.hcl
setpriv --reuid praetor --regid praetor --init-groups env -C / consul validate /etc/praetor
PRAETOR_JAVA_OPTIONS=-Xlog:class+load praetor version >classes
grep -q 'dev.praetor.cli.Main source: shared objects file' classes
quiet_rpm --erase praetor
test ! -e /usr/lib/praetor -a ! -e /usr/share/praetor -a ! -e /usr/share/doc/praetor
