# Sourced by scripts that take the arguments IMAGE FOLDER. Verifies the digests in the archive IMAGE and unpacks it into FOLDER/root.
# shellcheck shell=sh
image=$1 folder=$2
root=$folder/root
mkdir "$folder/image" "$root"
tar -C "$folder/image" -xf "$image"
cd "$folder/image" || exit 1

# Prints the digests in a file, in order.
digests() {
    grep -o 'sha256:[0-9a-f]*' "$1" | cut -d : -f 2
}
for blob in blobs/sha256/*; do
    echo "${blob##*/}  $blob"
done | sha256sum --check --quiet
manifest=blobs/sha256/$(digests index.json)
# The configuration comes first, then the layers.
configuration=blobs/sha256/$(digests "$manifest" | head -n 1)
digests "$configuration" >../expected
digests "$manifest" | tail -n +2 | while read -r layer; do
    gzip -dc "blobs/sha256/$layer" >../layer
    tar -C "$root" --numeric-owner -xpf ../layer
    sha256sum <../layer | cut -d ' ' -f 1
done >../unpacked
cmp ../expected ../unpacked
echo 'the digests are right'

# Prints the items of a list in the image configuration.
list() {
    sed -n "s/.*\"$1\":\[\([^]]*\)\].*/\1/p" "$configuration" | tr -d '"' | tr , ' '
}
