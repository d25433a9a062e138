#!/bin/sh
# debian-files.sh ARCHITECTURE DIRECTORY PACKAGE...: downloads Debian 13 packages from the system's configured mirror
# and unpacks them into DIRECTORY. Works on any Debian release, installs nothing and does not need root.
set -e
architecture=$1 folder=$2
shift 2
# shellcheck disable=SC2016 # apt-get expands the format.
mirror=$(apt-get indextargets --format '$(REPO_URI) $(SUITE)' 'Created-By: Packages' | sed -n '/security/d; s/ .*//; /debian\/$/p' | head -n 1)
if [ -z "$mirror" ]; then
    echo 'debian-files: no Debian mirror found in the apt sources' >&2
    exit 1
fi

work=$(mktemp -d)
trap 'rm -rf "$work"' EXIT
mkdir -p "$work/lists/partial" "$work/archives/partial" "$work/sources" "$folder/var/lib/dpkg/status.d"
: >"$work/status"
echo "deb [signed-by=/usr/share/keyrings/debian-archive-keyring.gpg] $mirror trixie main" >"$work/sources/trixie.list"
cat >"$work/apt.conf" <<END
APT::Architecture "$architecture";
APT::Architectures { "$architecture"; };
APT::Sandbox::User "root";
Dir::State "$work";
Dir::State::status "$work/status";
Dir::Cache "$work";
Dir::Etc::sourcelist "/dev/null";
Dir::Etc::sourceparts "$work/sources";
END
export APT_CONFIG="$work/apt.conf"
apt-get -qq update
(cd "$work" && apt-get -qq download "$@")
for package in "$work"/*.deb; do
    dpkg-deb --extract "$package" "$folder"
    # Records the version and source package where distroless images do.
    name=${package##*/}
    dpkg-deb --field "$package" >"$folder/var/lib/dpkg/status.d/${name%%_*}"
done
