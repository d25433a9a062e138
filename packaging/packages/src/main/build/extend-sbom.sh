#!/bin/sh
# extend-sbom.sh SBOM RUNTIME [SYSTEM]: adds a Java runtime to the SBOM that Notices.java wrote, replacing an earlier
# one, and the Debian packages that debian-files.sh recorded under the directory SYSTEM.
set -e
sbom=$1 runtime=$2 system=${3-}

components() {
    version=$(sed -n 's/^JAVA_VERSION="\(.*\)"/\1/p' "$runtime/release")
    printf '    {"type": "platform", "name": "openjdk", "version": "%s", "purl": "pkg:generic/openjdk@%s", ' "$version" "$version"
    printf '"cpe": "cpe:2.3:a:oracle:openjdk:%s:*:*:*:*:*:*:*", ' "$version"
    printf '"licenses": [{"expression": "GPL-2.0-only WITH Classpath-exception-2.0"}]},\n'
    [ -z "$system" ] || for record in "$system"/var/lib/dpkg/status.d/*; do
        # Advisories name source packages, so scanners need the `upstream` qualifier.
        awk '{ field[$1] = $2 } END {
            name = field["Package:"]; encoded = version = field["Version:"]
            gsub(/\+/, "%2B", encoded)
            printf "    {\"type\": \"library\", \"name\": \"%s\", \"version\": \"%s\", ", name, version
            upstream = field["Source:"] ? field["Source:"] : name
            gsub(/\+/, "%2B", name)
            printf "\"purl\": \"pkg:deb/debian/%s@%s?arch=%s&distro=debian-13&upstream=%s\"},\n", name, encoded, field["Architecture:"], upstream
        }' "$record"
    done
}

components | sed -i -e '/"name": "openjdk"/d' -e '/"components": \[$/r /dev/stdin' "$sbom"
