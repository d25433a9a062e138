#!/bin/sh
# arm64-jdk.sh DIRECTORY: unpacks Debian's JDK 25 for arm64 into DIRECTORY. To build the arm64 packages with it, set
# PRAETOR_JDK_ARM64=DIRECTORY/usr/lib/jvm/java-25-openjdk-arm64. They then require glibc 2.38 or newer (Debian 13,
# Ubuntu 24.04).
set -e
exec "${0%/*}/debian-files.sh" arm64 "$1" openjdk-25-jdk-headless openjdk-25-jre-headless
