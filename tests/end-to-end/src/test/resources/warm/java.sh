#!/bin/sh
# Stands in for a JDK's `java`. Runs the real one with the launcher's options, but with another main class. See WarmJvm.
previous=
for argument; do
    shift
    case $previous:$argument in
        -cp:*) set -- "$@" "$argument:$WARM_CLASSES" ;;
        *:dev.praetor.cli.Main) set -- "$@" "$WARM_MAIN" ;;
        *) set -- "$@" "$argument" ;;
    esac
    previous=$argument
done
export JAVA_HOME="$WARM_JDK"
exec "$JAVA_HOME/bin/java" "$@"
