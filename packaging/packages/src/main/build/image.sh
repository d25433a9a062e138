#!/bin/sh
# image.sh BUNDLE TARGET VERSION ARCHITECTURE JDK: builds the container image from a bundle (see bundle.sh), as an OCI
# archive. Needs neither a container daemon nor root. The Java runtime is Debian's, like the rest of the image, so it has
# the latest security fixes whatever the bundle's runtime is.
set -e
umask 022
bundle=$1 target=$2 version=$3 architecture=$4 jdk=$5
here=${0%/*}
date=2026-01-01T00:00:00Z
image=$target/praetor-$version-image-$architecture.tar

for needed in apt-get dpkg-deb; do
    if ! command -v $needed >/dev/null 2>&1; then
        echo "packages: skipping the $architecture image: $needed is not installed"
        exit
    fi
done

# --- Collect the files, one directory per layer -----------------------------------------------------------------------
work=$target/image-$architecture
system=$work/system program=$work/program
rm -rf "$work"
mkdir -p "$system/usr/lib/praetor" "$program/usr/lib/praetor" "$program/usr/bin" "$program/usr/local/bin" "$work/image/blobs/sha256"
if ! "$here/image-system.sh" "$system" "$architecture" ||
    ! "$here/debian-files.sh" "$architecture" "$work/jdk" openjdk-25-jdk-headless openjdk-25-jre-headless; then
    echo "packages: skipping the $architecture image: could not download its Debian packages"
    rm -rf "$work"
    exit
fi

runtime=$system/usr/lib/praetor/runtime
"$here/runtime.sh" "$jdk" "$work/jdk/usr/lib/jvm/java-25-openjdk-$architecture/jmods" "$runtime"
(cd "$work/jdk" && cp --parents var/lib/dpkg/status.d/openjdk-25-jre-headless usr/share/doc/openjdk-25-jre-headless/copyright "$system")

# copy DIRECTORY FILE...: copies files from the bundle, keeping their relative paths.
copy() {
    to=$1
    shift
    (cd "$bundle" && tar -cf - "$@") | tar -C "$to/usr/lib/praetor" -xf -
}

# The runtime and libraries rarely change, so they go in a different layer from Praetor's own files.
# shellcheck disable=SC2046
copy "$system" lib/native $(cd "$bundle" && find lib -name '*.jar' ! -name 'praetor-*')
# shellcheck disable=SC2046
copy "$program" praetor lib/jvm $(cd "$bundle" && find lib -maxdepth 1 -type f \( -name 'praetor-*' -o ! -name '*.jar' \)) LICENSE NOTICE THIRD-PARTY.md sbom.cdx.json licenses
"$here/extend-sbom.sh" "$program/usr/lib/praetor/sbom.cdx.json" "$runtime" "$system"
cp "$program/usr/lib/praetor/sbom.cdx.json" "${image%.tar}.cdx.json"
ln -s ../lib/praetor/praetor "$program/usr/bin/praetor"
ln -s praetor "$program/usr/bin/consul"
install -m 755 "$here/../image/entrypoint.sh" "$program/usr/local/bin/docker-entrypoint.sh"
# Set the timestamps before creating the startup cache, which records those of the jars.
find "$system" "$program" -exec touch -h -d "$date" {} +
"$here/image-cache.sh" "$work" "$architecture" "$bundle/runtime"

# --- Assemble the image -----------------------------------------------------------------------------------------------
# The archive is reproducible, except for the cache layer.
pack() {
    tar --sort=name --mtime="$date" --numeric-owner "$@"
}

digest_of() {
    sha256sum <"$1" | cut -d ' ' -f 1
}

# Moves a file into the image's blob store and sets `described` to its descriptor: media type, digest and size.
add() {
    blob=blobs/sha256/$(digest_of "$2")
    described="{\"mediaType\":\"application/vnd.oci.image.$1\",\"digest\":\"sha256:${blob##*/}\",\"size\":$(stat -c %s "$2")}"
    mv "$2" "$work/image/$blob"
}

layers='' contents='' blobs=''
for layer in system program cache; do
    [ -d "$work/$layer" ] || continue
    pack --owner=0 --group=0 --exclude=./consul -C "$work/$layer" -cf "$work/layer" .
    # These directories belong to the `consul` user.
    [ ! -d "$work/$layer/consul" ] || pack --owner=100 --group=1000 -C "$work/$layer" -rf "$work/layer" ./consul
    contents=$contents${contents:+,}\"sha256:$(digest_of "$work/layer")\"
    gzip -n "-${PRAETOR_COMPRESSION:-6}" "$work/layer"
    add layer.v1.tar+gzip "$work/layer.gz"
    layers=$layers${layers:+,}$described blobs=$blobs${blobs:+,}\"$blob\"
done

cat >"$work/config" <<END
{"created":"$date","architecture":"$architecture","os":"linux","config":{
"Env":["PATH=/usr/local/bin:/usr/bin"],
"Entrypoint":["dumb-init","--single-child","docker-entrypoint.sh"],
"Cmd":["agent","-dev","-client","0.0.0.0"],
"Volumes":{"/consul/data":{}},
"ExposedPorts":{"8300/tcp":{},"8301/tcp":{},"8301/udp":{},"8302/tcp":{},"8302/udp":{},"8500/tcp":{},"8502/tcp":{},"8600/tcp":{},"8600/udp":{}},
"Labels":{"org.opencontainers.image.title":"Praetor","org.opencontainers.image.version":"$version"}},
"rootfs":{"type":"layers","diff_ids":[$contents]}}
END
add config.v1+json "$work/config"
config=$described
# Older versions of `docker load` need this manifest.
printf '[{"Config":"%s","RepoTags":["localhost/praetor:%s"],"Layers":[%s]}]\n' "$blob" "$version" "$blobs" >"$work/image/manifest.json"

printf '{"schemaVersion":2,"mediaType":"application/vnd.oci.image.manifest.v1+json","config":%s,"layers":[%s]}\n' "$config" "$layers" >"$work/manifest"
add manifest.v1+json "$work/manifest"
names="\"annotations\":{\"org.opencontainers.image.ref.name\":\"localhost/praetor:$version\"}"
platform="\"platform\":{\"architecture\":\"$architecture\",\"os\":\"linux\"}"
printf '{"schemaVersion":2,"manifests":[%s,%s,%s}]}\n' "${described%\}}" "$names" "$platform" >"$work/image/index.json"
printf '{"imageLayoutVersion":"1.0.0"}\n' >"$work/image/oci-layout"
pack --owner=0 --group=0 -C "$work/image" -cf "$image" blobs index.json manifest.json oci-layout
rm -rf "$work"
echo "packages: $image"
