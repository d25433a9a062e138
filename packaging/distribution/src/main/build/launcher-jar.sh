#!/bin/sh
# launcher-jar.sh DIRECTORY: creates DIRECTORY/praetor.jar, which starts Praetor with `java -jar` where there is no shell.
set -e
home=$1
parts=$(mktemp -d)
trap 'rm -r "$parts"' EXIT
cat >"$parts/manifest" <<END
Main-Class: dev.praetor.cli.JarMain
Enable-Native-Access: ALL-UNNAMED
Class-Path: $(tr : '\n' <"$home/lib/classpath" | sed '2,$s/^/  /')
END
read -r version commit date <"$home/lib/release"
cat >"$parts/launcher.properties" <<END
praetor.version=$version
praetor.commit=$commit
praetor.date=$date
io.netty.jfr.enabled=false
io.netty.leakDetection.level=disabled
slf4j.provider=dev.praetor.base.log.LogProvider
slf4j.internal.verbosity=WARN
END
"$("$home/praetor" --jdk)/bin/jar" --create --file "$home/praetor.jar" --date 2026-01-01T00:00:00Z \
    --manifest "$parts/manifest" -C "$parts" launcher.properties
