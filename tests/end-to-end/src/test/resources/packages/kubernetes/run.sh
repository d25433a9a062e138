#!/bin/sh
# run.sh IMAGE FOLDER SCRIPT ARGUMENT...: unpacks the archive IMAGE, and runs a Python script from this directory in FOLDER.
# Run it in new mount, network and PID namespaces.
set -eu
# shellcheck source=tests/end-to-end/src/test/resources/packages/image-files.sh
. "${0%/*}/../image-files.sh"
cp "$configuration" "$folder/image.json"
cd "$folder"
# `ip netns` keeps its namespaces here.
mount -t tmpfs tmpfs /run
ip link set lo up
script=${0%/*}/$3
shift 3
python3 -uB "$script" "$@"
