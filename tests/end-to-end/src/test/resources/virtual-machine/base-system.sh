#!/bin/sh
# Prints the directory that holds the guest's Debian system, and first builds it if necessary. This is the only step that downloads anything.
# Delete the directory to get newer packages.
set -eu
release=trixie
packages=linux-image-cloud-amd64,systemd-sysv,systemd-resolved,udev,dbus,dbus-user-session,libpam-systemd,openssh-server,iproute2,procps,curl,jq
packages=$packages,ca-certificates,docker.io,docker-cli,docker-compose,iptables,apparmor,podman,crun,uidmap,passt,nginx
system=${XDG_CACHE_HOME:-$HOME/.cache}/praetor-tools/guest-$release-$(echo "$packages" | sha256sum | cut -c 1-12)

if [ ! -d "$system" ]; then
    mkdir -p "${system%/*}"
    rm -rf --one-file-system "$system.partial"
    # The namespace takes mmdebstrap's mounts with it, even if the build is killed.
    unshare --mount mmdebstrap --mode=root --variant=minbase --include="$packages" --dpkgopt=force-unsafe-io "$release" "$system.partial" >&2
    rm "$system.partial/etc/dpkg/dpkg.cfg.d/99mmdebstrap"
    mv "$system.partial" "$system"
fi
echo "$system"
