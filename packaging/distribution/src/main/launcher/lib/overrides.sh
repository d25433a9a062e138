# Applies a user's JVM options: appends those in PRAETOR_JAVA_OPTIONS to the positional parameters, and drops the defaults
# that are in the way. The launcher sources this file if there are any. Variables that are not set here come from the
# launcher, which also uses the results.
# shellcheck shell=sh disable=SC2034,SC2154

# Sets `size` to the value of an option such as `-Xmx2g` in MiB, or to 0 if it is invalid.
to_mebibytes() {
    value=${1#-Xm[sx]}
    value=${value#*=}
    size=${value%[kKmMgGtT]}
    case $size:$value in
        :* | 0* | *[!0-9]*:*) size=0 ;;
        *[tT]) size=$((size << 20)) ;;
        *[gG]) size=$((size << 10)) ;;
        *[kK]) size=$((size >> 10)) ;;
        *[0-9]) size=$((size >> 20)) ;;
    esac
}

# Drops the defaults that would override a user's option or conflict with it. Unknown options disable the cache.
make_way() {
    # These may set a small heap or the serial collector.
    case $role$1 in client@* | client-XX:VMOptionsFile=* | client-XX:Flags=* | client-XX:MaxRAM=*) with_g1='' ;; esac
    case $1 in
        -D* | -Xss* | -Xlog* | -XX:ActiveProcessorCount=* | -XX:MaxDirectMemorySize=* | -XX:*OutOfMemoryError* | -XX:HeapDumpPath=* | \
            -XX:Tier* | -XX:+Unlock* | -XX:?AOTReplayTraining | -XX:+UseTransparentHugePages | -XX:G1* | -XX:MaxGCPauseMillis=* | \
            -XX:*GCThreads=* | -XX:NativeMemoryTracking=* | -XX:ArchiveRelocationMode=* | -XX:CompileThresholdScaling=*) ;;
        -Xmx* | -XX:MaxHeapSize=*)
            to_mebibytes "$1"
            user_heap=$size heap_flag=''
            ;;
        -XX:MaxRAMPercentage=*)
            to_mebibytes "${1%.*}m"
            heap=${heap:+$((memory * size / 100))} heap_flag=''
            ;;
        -XX:MaxRAM=* | -XX:MinRAMPercentage=*) heap_flag='' with_initial_heap='' ;;
        @* | -XX:VMOptionsFile=*) with_initial_heap='' with_cache='' ;;
        -Xms* | -XX:InitialHeapSize=* | -XX:MinHeapSize=*)
            to_mebibytes "$1"
            with_initial_heap=''
            [ "$size" -ge 96 ] || with_sizes='' with_cache=''
            [ "$size" -le "${heap:-$size}" ] || heap=$size heap_flag=''
            ;;
        -XX:+UseSerialGC | -XX:-UseG1GC) with_g1='' ;;
        -XX:+UseG1GC) collector='' with_sizes='' ;;
        -XX:+Use*GC | -XX:-UseSerialGC) collector='' with_g1='' with_sizes='' with_cache='' ;;
        -Xmn* | -XX:*New* | -XX:SurvivorRatio=* | -XX:*FreeRatio=*) with_sizes='' with_cache='' ;;
        *) with_cache='' ;;
    esac
}

user_heap=''
# The JVM reads these three variables itself.
set -f
for option in ${JAVA_TOOL_OPTIONS-} ${JDK_JAVA_OPTIONS-} ${_JAVA_OPTIONS-}; do
    make_way "$option"
done
set +f

# Split PRAETOR_JAVA_OPTIONS into words. Unlike eval, this runs no commands.
rest="${PRAETOR_JAVA_OPTIONS-} "
word='' begun='' quote=''
while [ -n "$rest" ]; do
    character=${rest%"${rest#?}"}
    rest=${rest#?}
    case $quote$character in
        "''" | '""') quote= ;;
        \' | \") quote=$character begun=yes ;;
        \'* | \"*) word=$word$character ;;
        [[:space:]])
            if [ -n "$begun" ]; then
                make_way "$word"
                set -- "$@" "$word"
            fi
            word='' begun=''
            ;;
        *) word=$word$character begun=yes ;;
    esac
done
if [ -n "$quote" ]; then
    say "PRAETOR_JAVA_OPTIONS has an unmatched $quote: $PRAETOR_JAVA_OPTIONS"
    exit 1
fi

heap=${user_heap:-$heap}
if [ -n "$user_heap" ] && [ "$heap" -lt 96 ]; then
    # The cached objects take room in such a heap, but a small container needs the native memory that the cache saves.
    with_sizes=''
    [ "$heap" -ge 32 ] && [ "$memory" -lt 512 ] || with_cache=''
fi
