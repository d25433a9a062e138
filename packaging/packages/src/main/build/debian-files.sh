#!/bin/sh
# debian-files.sh ARCHITECTURE DIRECTORY PACKAGE...: downloads Debian 13 packages, with their security updates, from the
# system's configured mirrors and unpacks them into DIRECTORY. Works on any Debian release, installs nothing and does not
# need root. Calls that name the same directory in PRAETOR_APT_LISTS download the package lists only once, so use a new one
# for each build.
set -e
architecture=$1 folder=$2
shift 2

# Prints the first configured mirror of a Debian archive.
mirror_of() {
    # shellcheck disable=SC2016 # apt-get expands the format.
    apt-get indextargets --format '$(REPO_URI)' 'Created-By: Packages' | grep -m 1 "/$1/$" && return
    echo "debian-files: no $1 mirror found in the apt sources; add one and run apt-get update" >&2
    return 1
}

mirror=$(mirror_of debian)
security=$(mirror_of debian-security)

work=$(mktemp -d)
trap 'rm -rf "$work"' EXIT
state=${PRAETOR_APT_LISTS:-$work}/$architecture
mkdir -p "$state/lists/partial" "$state/archives/partial" "$state/sources" "$folder/var/lib/dpkg/status.d"
cat >"$work/apt.conf" <<END
APT::Architecture "$architecture";
APT::Architectures { "$architecture"; };
APT::Sandbox::User "root";
Dir::State "$state";
Dir::State::status "$state/status";
Dir::Cache "$state";
Dir::Etc::sourcelist "/dev/null";
Dir::Etc::sourceparts "$state/sources";
END
export APT_CONFIG="$work/apt.conf"
if [ ! -e "$state/updated" ]; then
    : >"$state/status"
    printf 'deb [signed-by=/usr/share/keyrings/debian-archive-keyring.gpg] %s %s main\n' \
        "$mirror" trixie "$security" trixie-security >"$state/sources/trixie.list"
    # By default, apt only warns about an unreachable mirror, and would then choose unpatched versions.
    apt-get -qq --error-on=any update
    : >"$state/updated"
fi
(cd "$work" && apt-get -qq download "$@")
for package in "$work"/*.deb; do
    dpkg-deb --extract "$package" "$folder"
    # Records the version and source package where distroless images do.
    name=${package##*/}
    dpkg-deb --field "$package" >"$folder/var/lib/dpkg/status.d/${name%%_*}"
done
