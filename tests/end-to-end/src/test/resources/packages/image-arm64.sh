#!/bin/sh
# image-arm64.sh IMAGE FOLDER: starts the programs of the arm64 archive IMAGE under an emulator, with only the image's libraries.
set -eu
. "${0%/*}/image-files.sh"
mount -t proc proc "$root/proc"
cp /usr/bin/qemu-aarch64-static "$root/emulator"
for program in bin/curl bin/dumb-init bin/setpriv lib/praetor/runtime/bin/java; do
    chroot "$root" /emulator -cpu cortex-a72 "/usr/$program" --version
done
chroot "$root" /emulator /usr/bin/mkfifo /tmp/pipe
for package in "$root"/var/lib/dpkg/status.d/*; do
    ls "$root/usr/share/doc/${package##*/}/copyright"
done
