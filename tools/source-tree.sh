# Builds Praetor when the launcher runs in a source tree. The launcher sources this file; packages do not contain it.
# Variables that are not set here come from the launcher.
# shellcheck shell=sh disable=SC2154

output=$top/packaging/distribution/target
home=$output/praetor

# Succeeds if there is a build that may be run as it is.
fresh() {
    [ -f "$home/built" ] || return 1
    [ -n "${PRAETOR_SKIP_BUILD-}" ] && return 0
    # Check directories too: deleting a file updates its directory's modification time.
    newer=$(cd "$top" && find pom.xml praetor cli/pom.xml cli/src/main agent/ui/dist tools/notices core/*/pom.xml core/*/src/main \
        cluster/*/pom.xml cluster/*/src/main server/*/pom.xml server/*/src/main mesh/*/pom.xml mesh/*/src/main agent/*/pom.xml \
        agent/*/src/main packaging/*/pom.xml packaging/*/src/main tools/*/pom.xml tools/*/src/main \
        -newer "$home/built" -print 2>/dev/null | head -n 1)
    [ -z "$newer" ]
}

build() {
    # The POM has the same rule, but Maven 3.8 cannot load the plugin that enforces it.
    case $(JAVA_HOME=$jdk mvn -B --version 2>/dev/null) in
        '' | *'Apache Maven 3.'[0-9].*)
            say 'building Praetor requires Maven 3.10 or newer. Download it from https://maven.apache.org/download.cgi, and add its bin directory to PATH.'
            exit 1
            ;;
    esac
    if ! [ -x "$jdk/bin/javac" ]; then
        say "$jdk has no Java compiler, so building Praetor requires a full JDK."
        advise
        exit 1
    fi
    mkdir -p "$output" || exit 1
    (
        # If two launchers start at once, the second waits and reuses the first one's build.
        if command -v flock >/dev/null 2>&1; then
            flock 9 || exit 1
            fresh && exit 0
        fi
        if [ -f "$home/built" ]; then
            say 'sources have changed; rebuilding ...'
        else
            say 'building for the first time; this takes a few minutes, including library downloads ...'
        fi
        begun=$output/build-begun
        log=$output/build.log
        : >"$begun"
        options='--enable-native-access=ALL-UNNAMED --sun-misc-unsafe-memory-access=allow -XX:+UseSerialGC -Xmn256m'
        (cd "$top" && JAVA_HOME=$jdk MAVEN_OPTS="$options ${MAVEN_OPTS-}" mvn -B -Plauncher -pl packaging/distribution -am package) 2>&1 </dev/null |
            tee "$log" | while read -r level word module rest; do
                case "$level $word $rest" in
                    '[INFO] Building '*\[*/*\]) say "[${rest##*\[} $module ${rest%%[0-9].[0-9]*}" ;;
                esac
            done
        if ! grep -q 'BUILD SUCCESS' "$log"; then
            cat "$log" >&2
            say "the build failed; its output is also in $log"
            exit 1
        fi
        # Backdate the stamp to the start of the build, so that files saved during the build count as newer.
        touch -r "$begun" "$home/built"
        say 'built.'
    ) 9>"$output/build.lock" || exit 1
}
